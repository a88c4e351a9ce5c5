// The options `storage` and `storageWaitMs` of `startNode`.
import { InvalidError, isPaxakosError, type Storage, StorageError, systemClock } from '@paxakos/core';
import { checkedMs } from '@paxakos/core/plugin-kit';
import type { LoggerOption } from '@paxakos/logging';
import { ProblemLog } from '@paxakos/logging/internal';
import { isUrl } from '@paxakos/settings/internal';
import { type DirectoryWait, fsStorage } from '@paxakos/storage-fs';
import { prepareFileThread } from '@paxakos/storage-fs/internal';

type StorageOption = string | URL | Storage | false | undefined;

export const isDirectory = (storage: unknown): storage is string | URL => typeof storage === 'string' || isUrl(storage);

export function storageOf(option: StorageOption, wait: DirectoryWait | undefined): Storage | false | undefined {
  if (!isDirectory(option)) return option;
  const storage = fsStorage({ directory: option, ...(wait && { wait }) });
  prepareFileThread();
  return storage;
}

/** Converts `storageWaitMs` to the storage's `wait` option. Even with 0, a start waits for a `paxakos` command that is changing the directory. */
export function storageWait(
  given: number | undefined,
  { id, logger, storage }: { readonly id: string; readonly logger?: LoggerOption; readonly storage?: StorageOption },
  signal: AbortSignal | undefined,
): DirectoryWait | undefined {
  const msMax = given === undefined ? 0 : given;
  if (msMax === 0 && !isDirectory(storage)) return undefined;
  if (msMax !== Number.POSITIVE_INFINITY) checkedMs('storageWaitMs', msMax, 0);
  if (!isDirectory(storage))
    throw new InvalidError('storageWaitMs', msMax, 'pass a directory as storage, or use the option wait of fsStorage');
  const log = new ProblemLog(logger, systemClock, String(id));
  const onWait = ({ code, message }: StorageError): void =>
    void log.limited('warn', `this node waits for its directory: ${message}`, { code });
  return { msMax, signal, onWait };
}

/** Rethrows a startup error. If the directory is locked, adds the two remedies to the message. */
export function withRemedies(error: unknown): never {
  if (!isPaxakosError(error, 'PAXAKOS_STORAGE_LOCKED')) throw error;
  const remedies = 'If copies of one program share the directory, use startReplica. To wait for it, set storageWaitMs';
  throw new StorageError(error.code, `${error.message}. ${remedies}`, { cause: error, reason: error.reason });
}
