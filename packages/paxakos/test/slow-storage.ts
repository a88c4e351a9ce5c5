import type { Clock, Storage } from '@paxakos/core';

/** A disk that makes one sync at a time, for all records that have arrived before it. */
export function slowStorage(storage: Storage, clock: Clock, syncMs: () => number, onSync?: () => void): Storage {
  const append = storage.append.bind(storage);
  let last: Promise<void> = Promise.resolve();
  let isOpen = false;
  storage.append = async (records) => {
    if (records.length > 0 && !isOpen && syncMs() > 0) {
      isOpen = true;
      last = last.then(() => {
        isOpen = false;
        onSync?.();
        return new Promise((resolve) => clock.after(syncMs(), resolve));
      });
    }
    await Promise.all([append(records), last]);
  };
  return storage;
}
