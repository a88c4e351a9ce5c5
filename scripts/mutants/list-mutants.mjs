// Bugs in ranges, in live lists, and in the limits of one map.
import { mutantsOf } from './mutants-of.mjs';

const tested = (test, file, ...changes) =>
  mutantsOf(`packages/coordination/src/${file}.ts`, changes, test && ['coordination', test]);

export const listMutants = [
  // The simulator must find these.
  ...tested(
    undefined,
    'state/table/range-condition',
    [
      'H122 a key that appears in an empty range is a phantom',
      '++found > count || ',
      'count > 0 && ++found > count || count > 0 && ',
    ],
    ['H122 a key that replaces another one is a phantom', 'page.versionMax > version && ', 'false && '],
    ['H122 a deletion goes unnoticed', 'found === count', 'found <= count'],
  ),
  ...tested(
    'map-lists',
    'state/entries/key-span',
    ['H122 the last key of a limited range is no part of it', '{last}\\0', '{last}'],
    ['H122 a reversed range ends at the wrong side', 'range.reverse ? { ...span, from: last } : ', ''],
  ),
  ...tested('map-lists', 'maps/transactions/map-transaction', [
    'H122 an own deletion shortens a limited range',
    'widened(range.limit, deletions)',
    'widened(range.limit, 0 * deletions)',
  ]),
  ...tested('map-lists', 'maps/member/screen-maps', [
    'H122 a bound among denied keys tells their names',
    'bounds.length === 0 || ',
    'bounds.length >= 0 || ',
  ]),
  ...tested('map-lists', 'maps/member/serve-keys', [
    'H122 a transaction counts a range without its denied key',
    'shown.length === result.items.length',
    'shown.length <= result.items.length',
  ]),
  ...tested('map-lists', 'state/entries/map-batch'),
  ...tested('list-watch', 'maps/watches/range-watch', [
    'H122 a live list overlooks a key behind its former end',
    '      changes.span = spanOf(range);\n',
    '',
  ]),
  ...tested('own-limits', 'state/table/own-limits', [
    'H122 a map grows beyond its own limit',
    'keys > limits.keysMax',
    'keys > limits.keysMax + 1',
  ]),
];
