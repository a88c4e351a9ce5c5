// Bugs that break a guarantee of counters, of ranges, or of the turns of transactions.
import { mutantsOf } from './mutants-of.mjs';

const maps = 'packages/coordination/src/maps';
const counters = ['coordination', 'map-counters'];
const ranges = ['coordination', 'map-ranges'];

const ofCounters = [
  [
    'packages/coordination/src/state/table/map-table.ts',
    'P12 an increment makes an expiring key permanent',
    'newTtlMs ?? item?.ttlMs',
    'newTtlMs',
  ],
  [
    'packages/coordination/src/state/table/map-table.ts',
    'P12 an increment overwrites a value that is no number',
    'numberOfBytes(item.value)',
    'numberOfBytes(item.value) ?? 0',
  ],
  [
    'packages/coordination/src/state/entries/counter-bytes.ts',
    'P16 an increment overflows',
    ' && isCountable(current + by)',
    '',
  ],
  [`${maps}/calls/map-format.ts`, 'P12 an increment ignores the schema', 'this.#schema === undefined && ', ''],
  [
    `${maps}/transactions/increment.ts`,
    'P12 concurrent increments overwrite each other',
    '[{ map, key, version: item?.version ?? 0 }]',
    '[]',
  ],
  [
    'packages/coordination/src/state/table/transaction-queue.ts',
    'P11 a transaction ignores the turns of others',
    'this.#firstOf(key) < Math.min(place, rank)',
    'false',
  ],
  [
    'packages/coordination/src/state/table/transaction-queue.ts',
    'P11 a transaction in a loop loses its turn with each commit',
    "wish === 'stay'",
    'false',
  ],
  [
    'packages/coordination/src/state/table/transaction-queue.ts',
    'P11 a transaction waits for the turn of a dead process for ever',
    'this.#remove(skip);',
    '',
  ],
  [
    `${maps}/transactions/waiting-transactions.ts`,
    'P11 a transaction that throws keeps its turn',
    'if (!isCommitted) this.#place.leave();',
    'if (!isCommitted) this.#place.note({});',
  ],
];

const ofRanges = [
  [
    'packages/coordination/src/state/entries/key-span.ts',
    'P12 a range repeats the last key of the previous page',
    '{after}\\0',
    '{after}',
  ],
  [
    'packages/coordination/src/state/table/map-table.ts',
    'H37 a range deletion is hidden from watches',
    'for (const key of keys) this.#change({ map, key });',
    'for (const key of keys) this.#maps.get(map)?.delete(key);',
  ],
  [
    `${maps}/calls/delete-prefix.ts`,
    'P12 a range deletion ends after its first entry',
    'while (count === entryChangesMax)',
    'while (false)',
  ],
  [
    `${maps}/remote/read-pages.ts`,
    'P12 a range mixes the pages of two moments',
    '[...page.changes, ...pageItems]',
    'pageItems',
  ],
  [
    `${maps}/member/map-guard.ts`,
    'P13 a range deletion or an increment passes without authorize',
    'demandCall(caller, call))',
    'demandChange(caller, call))',
  ],
];

export const counterMutants = [
  ...ofCounters.flatMap(([file, ...change]) => mutantsOf(file, [change], counters)),
  ...ofRanges.flatMap(([file, ...change]) => mutantsOf(file, [change], ranges)),
];
