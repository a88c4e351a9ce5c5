import { StorageError, type StorageErrorCode } from '@paxakos/core/contracts';

const repair =
  'stop the node, move the directory away, and start the node with an empty one; the node votes again once it has rejoined the cluster';

/** Returns the error for damage that a crash cannot have caused. */
function corrupt(path: string, offset: number, what: string): StorageError {
  return new StorageError('PAXAKOS_STORAGE_CORRUPT', `${path}, byte ${offset}: ${what}. To recover, ${repair}.`);
}

/** Returns the error for a file of an unknown version. */
function unknownVersion(path: string, version: number, known: number): StorageError {
  const message = `${path} has format version ${version}, but this release reads version ${known}: start the release that wrote it`;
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
  const isFull = codeOf(cause) === 'ENOSPC' || codeOf(cause) === 'EDQUOT';
  const code: StorageErrorCode = isFull ? 'PAXAKOS_STORAGE_FULL' : 'PAXAKOS_STORAGE_POISONED';
  const what = isFull
    ? 'the disk is full: free some space'
    : `a write or sync failed (${reasonOf(cause)}): check the disk`;
  return new StorageError(code, `${directory}: ${what}, then restart the node; until then nothing is acknowledged`, {
    cause,
  });
}

/** Returns the error for a directory that the storage no longer holds. From then on, nothing is acknowledged. */
function lost(directory: string, what: string, cause?: unknown): StorageError {
  const remedy = 'make sure that nothing else uses or deletes it, then restart the node';
  const message = `${directory}: ${what} while the node was running: ${remedy}; until then nothing is acknowledged`;
  return new StorageError('PAXAKOS_STORAGE_POISONED', message, cause === undefined ? undefined : { cause });
}

/** Returns the error for a directory or a file that cannot be opened or read. */
function failed(directory: string, cause: unknown): StorageError {
  if (cause instanceof StorageError) return cause;
  const code = codeOf(cause);
  if (code === 'ENOSPC' || code === 'EDQUOT') return poisoned(directory, cause);
  const message = `${directory} cannot be used (${reasonOf(cause)}): ${remedies.get(code ?? '') ?? 'check the directory and its disk'}`;
  return new StorageError('PAXAKOS_STORAGE_FAILED', message, { cause });
}

/** Returns the code of an error from Node.js. */
export function codeOf(error: unknown): string | undefined {
  return (error as { code?: string } | undefined)?.code;
}

const remedies = new Map([
  ['EACCES', 'give the user of this process read and write access'],
  ['EPERM', 'give the user of this process read and write access'],
  ['EROFS', 'its file system is read-only: mount it for writing, or choose another directory'],
  ['EEXIST', 'it is a file: choose a directory'],
  ['ENOTDIR', 'a part of its path is a file: choose another directory'],
  ['EMFILE', 'raise the limit on open files'],
  ['ENFILE', 'raise the limit on open files'],
]);

function reasonOf(cause: unknown): string {
  return cause instanceof Error ? cause.message : String(cause);
}

/** The errors of this storage. Each message says what to do. */
export const storageErrors: {
  readonly corrupt: typeof corrupt;
  readonly unknownVersion: typeof unknownVersion;
  readonly notOpen: typeof notOpen;
  readonly poisoned: typeof poisoned;
  readonly lost: typeof lost;
  readonly failed: typeof failed;
} = { corrupt, unknownVersion, notOpen, poisoned, lost, failed };
