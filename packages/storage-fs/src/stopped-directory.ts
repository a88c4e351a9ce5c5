// Opens the directory of a stopped service for the command line.
import { type Storage, StorageError, type StoredLog } from '@paxakos/core/contracts';
import type { FileSystem } from './files/file-system.ts';
import { nodeFileSystem } from './files/node-file-system.ts';
import { claimsIn } from './lock/claim-file.ts';
import { formatsIn } from './lock/claimed-formats.ts';
import { probeSocket } from './lock/holder-socket.ts';
import { refuseEarlyFormat } from './old-formats/early-format.ts';
import { StableStorage } from './stable-storage.ts';
import { checkedOptions } from './storage-options.ts';

export interface StoppedDirectory {
  /** The open storage. It changes no file before its first `append`. */
  readonly storage: Storage;
  readonly log: StoredLog;
  /** What the service passed to `declareFormats` at its last start; `undefined` if the claim files state nothing, or do not agree. */
  readonly formats: Readonly<Record<string, number>> | undefined;
}

const existingOnly: FileSystem = { ...nodeFileSystem, makeDirectory: async () => false };

/** A file system for reading only. The storage checks its lock before each change, and this lock fails every check. */
const readOnly: FileSystem = {
  ...existingOnly,
  async lock(directory) {
    // The files of a running node change while they are read, and would look damaged.
    if ((await probeSocket(directory)) === 'answers')
      throw new StorageError('PAXAKOS_STORAGE_LOCKED', `${directory} is in use by a running node`);
    const refuse = (): Promise<void> =>
      Promise.reject(new StorageError('PAXAKOS_STORAGE_FAILED', `${directory} is open only for reading`));
    return { check: refuse, checkIfDue: refuse, release: async () => {} };
  },
};

/**
 * Opens the storage of a stopped service. Rejects with the same errors as `Storage.open`, but never creates the directory, and never waits for its
 * lock. Only the purpose `'change'` takes the lock.
 */
export async function openStopped(directory: string, purpose: 'read' | 'change'): Promise<StoppedDirectory> {
  await refuseEarlyFormat(nodeFileSystem, directory);
  const files = purpose === 'read' ? readOnly : existingOnly;
  const storage = new StableStorage(files, { ...checkedOptions({ directory }), isCommand: true });
  storage.deferChanges();
  const log = await storage.open();
  try {
    return { storage, log, formats: formatsIn(await claimsIn(directory)) };
  } catch (error) {
    await storage.close();
    throw error;
  }
}
