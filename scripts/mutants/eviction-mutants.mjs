// Bugs that let a store delete live values without need, or in silence, or keep values that it must delete.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, changes) => mutantsOf(`packages/stores/src/${file}.ts`, changes, ['stores', 'eviction']);

export const evictionMutants = [
  ...of('expiry-sweep', [
    ['H24 a sweep deletes a value before its date', 'expiresAt <= Date.now());', 'expiresAt !== undefined);'],
    ['H24 a store evicts live values after a downtime', '- leftMs > lagMsMin', '- leftMs < -lagMsMin'],
    ['H24 a value that expires between two scans outlives live ones', 'Date.now() + scanIntervalMs', 'Date.now()'],
    ['H24 a scan uses up the timeout of a write', 'this.#onProgress();\n    this.#note(', 'this.#note('],
    ['H24 a write waits for the end of a scan', ' || Date.now() >= deadline', ''],
  ]),
  ...mutantsOf(
    'packages/stores/src/empty-prefix.ts',
    [
      ['H122 a clear spares a session that is touched meanwhile', 'count >= batchKeys;', 'count < 0;'],
      ['H122 a clear does not end under a flood of logins', 'passes === passesMax &&', 'passes < 0 &&'],
      ['H122 a clear succeeds although it may not list the remaining keys', 'return false;', 'return true;'],
    ],
    ['stores', 'traffic'],
  ),
  ...of('eviction', [
    ['H24 nothing shows an eviction', 'if (length > 0) onEvicted(length);', ''],
    [
      'H24 a store empties its map for a value that other maps leave no bytes for',
      'Math.min(bytesMax, batch.sharedBytesMax)',
      'bytesMax',
    ],
    ['H24 a store empties its map although other maps leave no key', 'free.keys + own.keys < 1 ? 0 : ', ''],
  ]),
];
