import type { Storage } from '@paxakos/core/contracts';
import { hideFromGit } from './directory/git-ignore.ts';
import { fileThreads } from './files/file-threads.ts';
import { nodeFileSystem } from './files/node-file-system.ts';
import { checkWait, type DirectoryWait } from './lock/directory-wait.ts';
import { directoryLocator } from './shared-directory.ts';
import { StableStorage } from './stable-storage.ts';
import { checkedOptions, type FsStorageOptions } from './storage-options.ts';

/** Creates a durable storage in the directory that a path or a `file:` URL names. With `wait`, it waits while the directory is in use. */
export function fsStorage(
  options: Omit<FsStorageOptions, 'directory'> & { readonly directory: string | URL; readonly wait?: DirectoryWait },
): Storage;
/**
 * Creates a durable storage that keeps its data in files. Once `append` or `saveSnapshot` has resolved, the data survives a crash
 * of the process or the machine, and a power cut. The storage does not access any file before `open` is called.
 *
 * If the storage fails, its methods reject with a `StorageError`, whose `code` shows the reason:
 *
 * - `open`: `PAXAKOS_STORAGE_LOCKED`, `PAXAKOS_STORAGE_CORRUPT`, `PAXAKOS_STORAGE_VERSION`, `PAXAKOS_STORAGE_FULL`,
 *   `PAXAKOS_STORAGE_FAILED`, or `PAXAKOS_STORAGE_CLOSED` after `close`. If `directory` is ambiguous, `open` rejects with an
 *   `InvalidError`.
 * - `append` and `saveSnapshot`: `PAXAKOS_STORAGE_POISONED`, `PAXAKOS_STORAGE_FULL` or `PAXAKOS_STORAGE_CLOSED`.
 * - `read`: the same codes as `append`, and also `PAXAKOS_STORAGE_CORRUPT` and `PAXAKOS_STORAGE_FAILED`.
 *
 * While file descriptors or memory are short, `append` may wait, and `saveSnapshot` and `read` reject with `PAXAKOS_STORAGE_FAILED` and
 * `isTransient`. On a full disk, `append` waits too, and `saveSnapshot` rejects with `PAXAKOS_STORAGE_FULL`. The storage still works after such an error.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is invalid.
 * @example
 * ```ts
 * const storage = fsStorage({ directory: 'data/a' });
 * ```
 */
export function fsStorage(options: FsStorageOptions): Storage;
export function fsStorage(
  options: Omit<FsStorageOptions, 'directory'> & { readonly directory: string | URL; readonly wait?: DirectoryWait },
): Storage {
  const { directory, wait } = options;
  const checked = checkedOptions({ ...options, directory: directory instanceof URL ? directory.href : directory });
  if (wait !== undefined) checkWait(wait);
  const { expected, locate: find } = directoryLocator(checked.directory);
  const locate: typeof find = () => {
    fileThreads.prefersPool = false;
    return find();
  };
  return new StableStorage(nodeFileSystem, {
    ...checked,
    directory: expected,
    locate,
    prepare: hideFromGit,
    wait,
    pool: fileThreads.pool,
  });
}
