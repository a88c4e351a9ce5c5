// The `node:fs` functions that the storage needs. They run on the storage's own threads, so they do not wait for libuv's thread pool. No other
// module may call `node:fs`.
import fs, { type BigIntStats, type StatsFs } from 'node:fs';
import { getEnvironmentData, isMainThread } from 'node:worker_threads';
import { fileThreads } from './file-threads.ts';

/** The fields of a `stat` result that a file thread sends back. */
export type FileStats = Pick<
  BigIntStats,
  'dev' | 'ino' | 'mode' | 'uid' | 'gid' | 'size' | 'birthtimeNs' | 'ctimeNs' | 'mtimeNs'
>;

/** The maximum number of bytes to read or write in one call. Node.js accepts at most 2^31 - 1. */
const onceBytesMax = 1_073_741_824;
/** Makes `stat` return bigints, because inode numbers can exceed 2^53. */
const exact = { bigint: true };

function pooled<T>(name: keyof typeof fs, ...args: unknown[]): Promise<T> {
  return new Promise((resolve, reject) => {
    const end = (error: Error | null, value: T): void => (error ? reject(error) : resolve(value));
    (fs[name] as (...all: unknown[]) => void)(...args, end);
  });
}

function withDescriptor<T>(name: keyof typeof fs, ...args: unknown[]): Promise<T> {
  return fileThreads.run({ name, args }, () => pooled(name, ...args));
}

function withPath<T>(name: keyof typeof fs.promises, ...args: unknown[]): Promise<T> {
  return fileThreads.run({ name, args }, () => (fs.promises[name] as (...all: unknown[]) => Promise<T>)(...args));
}

export const chmod = (path: string, mode: number): Promise<void> => withPath('chmod', path, mode);
export const lchown = (path: string, uid: number, gid: number): Promise<void> => withPath('lchown', path, uid, gid);
export const link = (from: string, to: string): Promise<void> => withPath('link', from, to);
export const lstat = (path: string): Promise<FileStats> => withPath('lstat', path, exact);
export const mkdir = (path: string, mode?: number): Promise<void> => withPath('mkdir', path, mode);
export const mkdtemp = (prefix: string): Promise<string> => withPath('mkdtemp', prefix);
export const readdir = (path: string): Promise<string[]> => withPath('readdir', path);
export const readText = (path: string): Promise<string> => withPath('readFile', path, 'utf8');
export const readlink = (path: string): Promise<string> => withPath('readlink', path);
export const realpath = (path: string): Promise<string> => withPath('realpath', path);
export const removeTree = (path: string): Promise<void> => withPath('rm', path, { recursive: true, force: true });
export const rename = (from: string, to: string): Promise<void> => withPath('rename', from, to);
export const stat = (path: string): Promise<FileStats> => withPath('stat', path, exact);
/** Node.js 26.0 does not report `frsize` yet. */
export const statfs = (path: string): Promise<Omit<StatsFs, 'frsize'> & { readonly frsize?: number }> =>
  withPath('statfs', path);
export const symlink = (target: string, path: string): Promise<void> => withPath('symlink', target, path);
export const unlink = (path: string): Promise<void> => withPath('unlink', path);
export const writeFile = (path: string, text: string, options?: { readonly flag: string }): Promise<void> =>
  withPath('writeFile', path, text, options);

/**
 * Chooses where `open` and `close` run: normally on a file thread, but in libuv's pool if the storage itself runs in a worker. A file thread inherits
 * `trackUnmanagedFds` from its parent worker. When such a file thread ends, it closes every descriptor that it has opened, even if the log still uses
 * that descriptor or another file has reused the number. A worker that does not track descriptors sets `paxakos.untracked`, and can use the file
 * threads.
 */
const openOrClose = isMainThread || getEnvironmentData('paxakos.untracked') === true ? withDescriptor : pooled;

export const open = (path: string, flags: string | number): Promise<number> => openOrClose('open', path, flags, 0o600);
export const close = (descriptor: number): Promise<void> => openOrClose('close', descriptor);
export const fdatasync = (descriptor: number): Promise<void> => withDescriptor('fdatasync', descriptor);
export const fstat = (descriptor: number): Promise<FileStats> => withDescriptor('fstat', descriptor, exact);
export const fsync = (descriptor: number): Promise<void> => withDescriptor('fsync', descriptor);
export const ftruncate = (descriptor: number): Promise<void> => withDescriptor('ftruncate', descriptor, 0);

export const isFile = ({ mode }: FileStats): boolean => (Number(mode) & fs.constants.S_IFMT) === fs.constants.S_IFREG;

export function read(descriptor: number, target: Uint8Array, position: number): Promise<number> {
  return fileThreads.run({ name: 'read', args: [descriptor, position], target }, () =>
    pooled('read', descriptor, target, 0, Math.min(target.length, onceBytesMax), position),
  );
}

/** Resolves to the number of bytes written. With `syncs`, also syncs the file if the write was complete. */
export function write(
  descriptor: number,
  source: readonly Uint8Array[],
  position: number,
  syncs = false,
): Promise<number> {
  return fileThreads.run({ name: 'write', args: [descriptor, position], source, syncs }, async () => {
    const length = source.reduce((sum, buffer) => sum + buffer.length, 0);
    const written = await (source.length === 1
      ? pooled<number>('write', descriptor, source[0], 0, Math.min(length, onceBytesMax), position)
      : pooled<number>('writev', descriptor, source, position));
    if (syncs && written === length) await fdatasync(descriptor);
    return written;
  });
}
