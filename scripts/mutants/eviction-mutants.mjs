// Bugs that let a store delete live values without need, or keep values that it must delete.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, changes) => mutantsOf(`packages/stores/src/${file}.ts`, changes, ['stores', 'eviction']);

export const evictionMutants = [
  ...of('eviction', [
    [
      'H24 a store empties its map for a value that other maps leave no bytes for',
      'Math.min(bytesMax, batch.sharedBytesMax)',
      'bytesMax',
    ],
    ['H24 a store empties its map although other maps leave no key', 'free.keys + own.keys < 1 ? 0 : ', ''],
  ]),
];
