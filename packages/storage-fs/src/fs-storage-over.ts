import type { Storage } from '@paxakos/core/contracts';
import type { FileSystem } from './files/file-system.ts';
import { StableStorage } from './stable-storage.ts';
import { checkedOptions, type FsStorageOptions } from './storage-options.ts';

export type { FileSystem, OpenFile } from './files/file-system.ts';
export type { FsStorageOptions } from './storage-options.ts';

/**
 * Creates a storage like `fsStorage`, but on the given file system. Simulations use this function to test disk faults. The storage takes
 * `directory` literally.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is invalid.
 */
export function fsStorageOver(files: FileSystem, options: FsStorageOptions): Storage {
  return new StableStorage(files, checkedOptions(options));
}
