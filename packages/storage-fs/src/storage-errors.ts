import { constants } from 'node:os';
import { PaxakosError, StorageError, type StorageErrorCode } from '@paxakos/core/contracts';
import { recoveryAdvice } from '@paxakos/core/internal';

/** Returns the error for damage that a crash cannot have caused. The node adds the remedy, which depends on the number of its members. */
function corrupt(path: string, offset: number, what: string): StorageError {
  const message = `${path}, byte ${offset}: ${what}. Delete nothing, because the directory may hold the only copy of the data`;
  return new StorageError('PAXAKOS_STORAGE_CORRUPT', message);
}

/** Returns the error for a file of an unknown version. */
function unknownVersion(path: string, version: number, known: readonly number[]): StorageError {
  const message = `${path} has format version ${version}, but this release reads version ${known.join(' or ')}: start the release that wrote it`;
  return new StorageError('PAXAKOS_STORAGE_VERSION', message);
}

/** Returns the error for a directory that the first release has written. */
function earlyFormat(directory: string): StorageError {
  const remedy =
    'stop all nodes, keep all their directories, and convert them with paxakos-migrate, of the package @paxakos/migrate';
  const message = `${directory} has the early format, which this release cannot open. The directory is unchanged: ${remedy}`;
  return new StorageError('PAXAKOS_STORAGE_VERSION', message);
}

/** Returns the error for a storage that was never opened, or that has been closed. */
function notOpen(directory: string): StorageError {
  return new StorageError(
    'PAXAKOS_STORAGE_CLOSED',
    `the storage in ${directory} is not open: call open() first, or create a new storage after close()`,
  );
}

/** Returns the error for a failed write or sync. From then on, nothing is acknowledged. */
function poisoned(directory: string, cause: unknown): StorageError {
  if (cause instanceof StorageError) return cause;
  const code: StorageErrorCode = isFull(cause) ? 'PAXAKOS_STORAGE_FULL' : 'PAXAKOS_STORAGE_POISONED';
  const what = isFull(cause) ? remedyOf(cause) : `a write or sync failed (${reasonOf(cause)}): ${remedyOf(cause)}`;
  return new StorageError(code, `${directory}: ${what}, then restart the node; until then nothing is acknowledged`, {
    cause,
  });
}

/** Returns the error for work that has failed for a lack of file descriptors, memory or space. The storage still works. */
function transient(directory: string, work: string, cause: unknown): StorageError {
  const code: StorageErrorCode = isFull(cause) ? 'PAXAKOS_STORAGE_FULL' : 'PAXAKOS_STORAGE_FAILED';
  const message = `${directory}: could not ${work} (${reasonOf(cause)}): ${remedyOf(cause)}`;
  return new StorageError(code, message, { cause, isTransient: true });
}

/** Returns the error for a directory that the storage no longer holds. From then on, nothing is acknowledged. */
function lost(directory: string, what: string, cause?: unknown): StorageError {
  const remedy = 'make sure that nothing else uses or deletes it, then restart the node';
  const ifGone = `If the log is gone, a restart may create an empty cluster, so recover first. ${recoveryAdvice()}`;
  const message = `${directory}: ${what} while the node was running: ${remedy}; until then nothing is acknowledged. ${ifGone}`;
  return new StorageError('PAXAKOS_STORAGE_POISONED', message, cause === undefined ? undefined : { cause });
}

/** Returns the error for a directory or a file that cannot be opened or read. */
function failed(directory: string, cause: unknown): PaxakosError {
  if (cause instanceof PaxakosError) return cause;
  if (isFull(cause)) return poisoned(directory, cause);
  const message = `${directory} cannot be used (${reasonOf(cause)}): ${remedies.get(codeOf(cause) ?? '') ?? 'check the directory and its disk'}`;
  return new StorageError('PAXAKOS_STORAGE_FAILED', message, { cause });
}

/** Returns the code of an error from Node.js. An exceeded disk quota has the code `UNKNOWN` there, so only its number identifies it. */
export function codeOf(error: unknown): string | undefined {
  const { code, errno } = (error ?? {}) as NodeJS.ErrnoException;
  return errno === -constants.errno.EDQUOT ? 'EDQUOT' : code;
}

export function isFull(error: unknown): boolean {
  return codeOf(error) === 'ENOSPC' || codeOf(error) === 'EDQUOT';
}

/** Returns true if the process or the machine has run out of file descriptors or memory. Such an error says nothing about the file. */
export function isShortage(error: unknown): boolean {
  return ['EMFILE', 'ENFILE', 'ENOMEM'].includes(codeOf(error) ?? '');
}

/** Names what is short. `error` must be a shortage, or come from a full disk. */
export function lackOf(error: unknown): string {
  if (isFull(error)) return `disk space (${codeOf(error)})`;
  return `${codeOf(error) === 'ENOMEM' ? 'memory' : 'file descriptors'} (${codeOf(error)})`;
}

export const isShortageOrFull = (error: unknown): boolean => isShortage(error) || isFull(error);

/** Returns a handler that replaces an error by `fallback`, but rethrows a shortage. A file that was not looked at must not count as missing. */
export function unlessShortage<Fallback>(fallback: Fallback): (error: unknown) => Fallback {
  return (error) => {
    if (isShortage(error)) throw error;
    return fallback;
  };
}

const lacking: readonly string[] = ['ENOTSUP', 'EOPNOTSUPP', 'ENOSYS', 'EINVAL'];

/**
 * Returns true if an error may mean that the file system does not support hard links or sockets. Many file systems report that as a permission error.
 * If a permission is really missing, the caller's attempt to work without the link or the socket fails too.
 */
export function isUnsupported(error: unknown): boolean {
  return [...lacking, 'EPERM', 'EACCES', 'EMLINK', 'EXDEV'].includes(codeOf(error) ?? '');
}

/** The errors that come from a limit of the process, and not from the disk. */
const limitRemedies = new Map([
  ['EMFILE', 'raise the limit on open files (ulimit -n)'],
  ['ENFILE', 'raise the limit on open files of the system'],
  ['ENOMEM', 'free some memory, or raise the limit on memory'],
  ['EFBIG', 'raise the limit on the size of files (ulimit -f)'],
  ['ERR_ACCESS_DENIED', 'start node without --permission, which forbids the syncs that make data durable'],
]);

const remedies = new Map<string, string>([
  ...lacking.map((code) => [code, 'its file system lacks this operation: use a local disk or a block volume'] as const),
  ['EACCES', 'give the user of this process read and write access'],
  ['EPERM', 'the user of this process lacks access, or the file system lacks this operation: check both'],
  ['EROFS', 'its file system is read-only: mount it for writing, or choose another directory'],
  ['EEXIST', 'it is a file: choose a directory'],
  ['ENOTDIR', 'a part of its path is a file: choose another directory'],
  ...limitRemedies,
]);

/** Returns what an operator can do about a failed call to the file system of an open storage. */
export function remedyOf(cause: unknown): string {
  if (codeOf(cause) === 'EDQUOT')
    return 'the disk quota is used up: raise it, or free some space outside this directory';
  if (isFull(cause)) return 'the disk is full: free some space outside this directory';
  return limitRemedies.get(codeOf(cause) ?? '') ?? 'check the disk';
}

export function reasonOf(cause: unknown): string {
  if (codeOf(cause) === 'EDQUOT') return 'EDQUOT: disk quota exceeded';
  return Error.isError(cause) ? cause.message : String(cause);
}

/** The errors of this storage. Each message says what to do. */
export const storageErrors: {
  readonly corrupt: typeof corrupt;
  readonly unknownVersion: typeof unknownVersion;
  readonly earlyFormat: typeof earlyFormat;
  readonly notOpen: typeof notOpen;
  readonly poisoned: typeof poisoned;
  readonly transient: typeof transient;
  readonly lost: typeof lost;
  readonly failed: typeof failed;
} = { corrupt, unknownVersion, earlyFormat, notOpen, poisoned, transient, lost, failed };
