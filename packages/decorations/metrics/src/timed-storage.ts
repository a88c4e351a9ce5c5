import type { Storage } from '@paxakos/core/contracts';
import { realTime } from '@paxakos/core/plugin-kit';
import { Durations } from './durations.ts';

/** The histogram of write times for each storage that `timedStorage` has returned. */
export const writeTimes: WeakMap<Storage, Durations> = new WeakMap();

/** Returns a storage that times its writes. Pass it both to `createNode` and to `metrics`. */
export function timedStorage(storage: Storage): Storage {
  const durations = new Durations();
  const append: Storage['append'] = (records) => {
    const startedAt = realTime.now();
    const written = storage.append(records);
    // Ignore a failure here, because the node receives it through `written`.
    written.then(() => durations.add(realTime.now() - startedAt), ignore);
    return written;
  };
  // Use a proxy, so that the result has exactly the optional methods and properties that `storage` has.
  const timed = new Proxy({} as Storage, {
    has: (_, name) => name in storage,
    get: (_, name) => {
      if (name === 'append') return append;
      const value: unknown = Reflect.get(storage, name);
      return typeof value === 'function' ? value.bind(storage) : value;
    },
  });
  writeTimes.set(timed, durations);
  return timed;
}

function ignore(): void {}
