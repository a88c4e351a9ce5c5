// Helpers for the replicas that share one member's directory, and for the command line. Applications use `startReplica` instead.
import type { Storage } from '@paxakos/core/contracts';
import { DirectorySetting } from './directory/directory-setting.ts';
import type * as calls from './files/file-calls.ts';
import { chmod, lstat, mkdir, readdir, readText, rename, stat, unlink, writeFile } from './files/file-calls.ts';
import { fileThreads } from './files/file-threads.ts';
import { makeDirectories } from './files/make-directories.ts';
import { nodeFileSystem } from './files/node-file-system.ts';
import { segmentNumber } from './log/segment.ts';
import { refuseEarlyFormat } from './old-formats/early-format.ts';
import type { Located } from './stable-storage.ts';
import { isShortage, storageErrors } from './storage-errors.ts';

export { gitIgnoreName, hideFromGit } from './directory/git-ignore.ts';
export { isTestRun } from './directory/test-run.ts';
export { hasAddressRoom, threadAddressMb } from './files/address-room.ts';
export { syncDirectory } from './files/node-file-system.ts';
export { giveToOwner, isOfGroup, shareFile } from './files/share-file.ts';
export { type ClaimIdentity, deleteClaims, localClaimOf, touchClaims } from './lock/claim-file.ts';
export { holderOf } from './lock/directory-lock.ts';
export { isLifeSocket, type LifeSocket, lifeStateOf, openLifeSocket } from './lock/life-socket.ts';
export { exists as processExists } from './lock/liveness-of.ts';
export { listenIn, type SocketServer, stateOf, watchSocket } from './lock/socket-file.ts';
export { withShortPath } from './lock/with-short-path.ts';
export { type PlacedFile, placedBackup, placedFence } from './snapshots/placed-backup.ts';
export { openStopped, type StoppedDirectory } from './stopped-directory.ts';
export { isShortage, lackOf, remedyOf, unlessShortage } from './storage-errors.ts';

/**
 * The folder through which the replicas of a directory find each other, and the files in it that the command line uses. All releases must agree
 * on these names.
 */
export const replicaNames = { folder: 'replicas', operatorSocket: 'admin.sock', starter: 'starting.pid' } as const;

/** Replacements for functions of `node:fs`. Once a storage has opened, they run on the storage's own threads, and do not wait for libuv's pool. */
export const files: Pick<
  typeof calls,
  'chmod' | 'lstat' | 'mkdir' | 'readdir' | 'readText' | 'rename' | 'stat' | 'unlink' | 'writeFile'
> = { chmod, lstat, mkdir, readdir, readText, rename, stat, unlink, writeFile };

/** Starts the thread that a storage needs when it opens. The caller can load its code meanwhile. */
export const prepareFileThread = (): void => fileThreads.prepare();

/** Creates a directory and its parents, as a storage does. */
export const makeDirectory = (directory: string): Promise<void> => makeDirectories(nodeFileSystem, directory);

/** Resolves to true if the directory contains a file of a log. */
export const hasLog = async (directory: string): Promise<boolean> =>
  (await readdir(directory)).some((name) => segmentNumber(name) !== undefined);

/** Returns a function that finds the directory for the option `directory`. A relative path begins at the directory that is current now. */
export function directoryLocator(option: string): { readonly expected: string; locate(this: void): Promise<Located> } {
  const setting = new DirectorySetting(option);
  const locate = async (): Promise<Located> => {
    try {
      const located = await setting.locate();
      await refuseEarlyFormat(nodeFileSystem, located.directory);
      return located;
    } catch (error) {
      throw isShortage(error) ? storageErrors.failed(setting.expected, error) : error;
    }
  };
  return { expected: setting.expected, locate };
}

/** Returns true for a result of `fsStorage`. Once it is open, its `name` is its directory. */
export const isFsStorage = (storage: unknown): storage is Storage => Object(storage).isOnDisk === true;
