import { InvalidError, type Storage } from '../../contracts/index.ts';

async function* nothing(): AsyncIterableIterator<Uint8Array> {}

/** Returns false for a result of `noStorage`. */
export const hasStorage = (storage: Storage): boolean => storage.read !== nothing;

export function missingStorage(id: string): InvalidError {
  const problem = 'is missing, so a restart of all nodes would lose the state and repeat fencing tokens';
  const remedy = `add storage: 'data/${id}', or with createNode, storage: fsStorage({ directory: 'data/${id}' }). For memory only, add storage: false`;
  return new InvalidError('storage', undefined, remedy, problem);
}

/** Creates a storage that stores nothing. A node that uses it cannot vote after a restart until it has rejoined its cluster. */
export function noStorage(): Storage {
  return {
    retainedFrom: Number.MAX_SAFE_INTEGER,
    open: () => Promise.resolve({ records: nothing() }),
    append: () => Promise.resolve(),
    saveSnapshot: () => Promise.resolve(),
    openSnapshot: () => Promise.resolve(undefined),
    read: nothing,
    close: () => Promise.resolve(),
  };
}
