// What the processes that share one member, and the command line, need to know about its directory. Applications use `startReplica`.
import { DirectorySetting } from './directory-setting.ts';
import { refuseEarlyFormat } from './early-format.ts';
import type * as calls from './file-calls.ts';
import { chmod, lstat, mkdir, readdir, readText, rename, stat, unlink, writeFile } from './file-calls.ts';
import { makeDirectories } from './make-directories.ts';
import { nodeFileSystem } from './node-file-system.ts';
import type { Located } from './stable-storage.ts';

export { holderOf } from './directory-lock.ts';
export { isLifeSocket, type LifeSocket, lifeStateOf, openLifeSocket } from './life-socket.ts';
export { placedBackup } from './placed-backup.ts';
export { isOfGroup, shareFile } from './share-file.ts';
export { listenIn, type SocketServer, stateOf, watchSocket } from './socket-file.ts';
export { withShortPath } from './with-short-path.ts';

/** The calls of `node:fs` that do not wait for libuv's pool once a storage has opened. */
export const files: Pick<
  typeof calls,
  'chmod' | 'lstat' | 'mkdir' | 'readdir' | 'readText' | 'rename' | 'stat' | 'unlink' | 'writeFile'
> = { chmod, lstat, mkdir, readdir, readText, rename, stat, unlink, writeFile };

/** Creates a directory and its parents, as a storage does. */
export const makeDirectory = (directory: string): Promise<void> => makeDirectories(nodeFileSystem, directory);

/** Returns a function that finds the directory for the option `directory`. A relative path begins at the directory that is current now. */
export function directoryLocator(option: string): { readonly expected: string; locate(this: void): Promise<Located> } {
  const setting = new DirectorySetting(option);
  const locate = async (): Promise<Located> => {
    const located = await setting.locate();
    await refuseEarlyFormat(nodeFileSystem, located.directory);
    return located;
  };
  return { expected: setting.expected, locate };
}
