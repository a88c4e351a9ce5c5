import { randomBytes } from 'node:crypto';
import { realTime } from '@paxakos/core/plugin-kit';
import { lockDirectory } from '../lock/directory-lock.ts';
import {
  close,
  fdatasync,
  fstat,
  fsync,
  lstat,
  mkdir,
  open,
  read,
  readdir,
  rename,
  stat,
  statfs,
  unlink,
  write,
} from './file-calls.ts';
import type { FileSystem, OpenFile } from './file-system.ts';
import { shareDirectory, shareOrRethrowShortage } from './share-file.ts';

const flags = { read: 'r', write: 'r+', create: 'w+' };

class NodeFile implements OpenFile {
  readonly #descriptor: number;

  constructor(descriptor: number) {
    this.#descriptor = descriptor;
  }

  read(target: Uint8Array, position: number): Promise<number> {
    return read(this.#descriptor, target, position);
  }

  write(buffers: readonly Uint8Array[], position: number): Promise<number> {
    return write(this.#descriptor, buffers, position);
  }

  writeAndSync(buffers: readonly Uint8Array[], position: number): Promise<number> {
    return write(this.#descriptor, buffers, position, true);
  }

  sync(): Promise<void> {
    return fdatasync(this.#descriptor);
  }

  async length(): Promise<number> {
    return Number((await fstat(this.#descriptor)).size);
  }

  async isAt(path: string): Promise<boolean> {
    const named = await stat(path);
    const own = await fstat(this.#descriptor);
    return named.ino === own.ino && named.dev === own.dev;
  }

  close(): Promise<void> {
    return close(this.#descriptor);
  }
}

export async function syncDirectory(path: string): Promise<void> {
  // On Windows, a directory cannot be synced. The file system journals directory changes instead.
  if (process.platform === 'win32') return;
  const descriptor = await open(path, 'r');
  try {
    await fsync(descriptor);
  } finally {
    await close(descriptor);
  }
}

/** The file system of this machine. */
export const nodeFileSystem: FileSystem = {
  async makeDirectory(path) {
    try {
      await mkdir(path);
      await shareDirectory(path);
      return true;
    } catch (error) {
      if ((error as { code?: string }).code !== 'EEXIST') throw error;
      return false;
    }
  },
  list: readdir,
  async open(path, how) {
    const file = new NodeFile(await open(path, flags[how]));
    if (how !== 'create') return file;
    try {
      await shareOrRethrowShortage(path);
      return file;
    } catch (error) {
      await file.close().catch(() => {});
      throw error;
    }
  },
  rename,
  remove: unlink,
  syncDirectory,
  lock: lockDirectory,
  identify: (path) => lstat(path).then(({ dev, ino, birthtimeNs }) => `${dev}:${ino}:${birthtimeNs}`),
  async space(path) {
    // The counts are in units of `frsize`, and on virtiofs, `bsize` is far larger.
    const { bavail, bfree, blocks, bsize, frsize = bsize } = await statfs(path);
    // A file system can set blocks aside for root.
    const free = process.geteuid?.() === 0 ? bfree : bavail;
    return { freeBytes: free * frsize, totalBytes: blocks * frsize };
  },
  uniqueId: () => randomBytes(16),
  atEndOfTurn: (callback) => realTime.setImmediate(callback),
  after(delayMs, callback, keepsAlive) {
    const timer = realTime.setTimeout(callback, delayMs);
    if (keepsAlive !== true) timer.unref();
    return () => realTime.clearTimeout(timer);
  },
};
