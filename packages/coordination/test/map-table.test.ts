// Goal: the table of maps follows its rules for every sequence of entries. Method: compare it with a simple model, and restore it from
// its frozen form at random moments.
import { jsonCodec } from '@paxakos/core';
import test from 'ava';
import * as fc from 'fast-check';
import { decodeOutcomes, encodeBatch } from '../src/state/entries/map-batch.ts';
import type { MapChange, MapEntry, MapOutcome } from '../src/state/entries/map-entry.ts';
import type { FrozenMaps } from '../src/state/table/frozen-maps.ts';
import { MapTable } from '../src/state/table/map-table.ts';

const maps = ['m', 'n'];
const keys = ['k', 'l', 'o'];

/** Applies an entry, and returns its outcome. */
function apply(table: MapTable, entry: object): unknown {
  const { type } = entry as MapEntry;
  return table.handlers[type](entry as never, {} as never);
}

function restored(table: MapTable): MapTable {
  return new MapTable(jsonCodec.decode(jsonCodec.encode(table.freeze())) as FrozenMaps);
}

/** Remembers all changes. Every answer is derived from them. */
class Model {
  readonly changes: MapChange[] = [];

  versionOf(map: string, key: string): number {
    const last = this.changes.findLast((change) => change.map === map && change.key === key);
    return last?.value === undefined ? 0 : last.version;
  }

  change(map: string, key: string, value?: Uint8Array): void {
    if (value === undefined && this.versionOf(map, key) === 0) return;
    this.changes.push({ map, key, version: this.changes.length + 1, ...(value && { value }) });
  }

  apply(entry: MapEntry): unknown {
    if (entry.type === 'map/expire') {
      const before = this.changes.length;
      for (const { map, key, version } of entry.keys) if (this.versionOf(map, key) === version) this.change(map, key);
      return this.changes.length - before;
    }
    const { conditions, operations } = entry;
    const condition = conditions.findIndex(({ map, key, version }) => this.versionOf(map, key) !== version);
    if (condition < 0) for (const { map, key, value } of operations) this.change(map, key, value);
    const failed = conditions[condition];
    return failed === undefined
      ? { type: 'committed', version: this.changes.length }
      : { type: 'conflict', condition, version: this.versionOf(failed.map, failed.key) };
  }
}

const address = { map: fc.constantFrom(...maps), key: fc.constantFrom(...keys) };
const version = fc.nat(12);
const transaction = fc.record({
  type: fc.constant('map/transact' as const),
  conditions: fc.array(fc.record({ ...address, version }), { maxLength: 2 }),
  operations: fc.uniqueArray(
    fc.record({ ...address, value: fc.uint8Array({ maxLength: 3 }) }, { requiredKeys: ['map', 'key'] }),
    { maxLength: 3, selector: ({ map, key }) => `${map}/${key}` },
  ),
});
const expiry = fc.record({
  type: fc.constant('map/expire' as const),
  keys: fc.array(fc.record({ ...address, version }), { maxLength: 3 }),
});
const many = (length: number): readonly object[] => Array.from({ length }, (_, key) => ({ map: 'm', key: `${key}` }));
const malformed = fc.oneof(
  fc.record({ type: fc.constantFrom('map/transact', 'map/expire') }),
  transaction.map((entry) => ({ ...entry, conditions: [null] })),
  transaction.map((entry) => ({ ...entry, conditions: [{ map: 'm', key: 'k', version: 1.5 }] })),
  transaction.map((entry) => ({ ...entry, operations: [{ map: 'm', key: 'k', value: 'text' }] })),
  transaction.map((entry) => ({ ...entry, operations: [{ map: 'm', key: '', value: new Uint8Array(1) }] })),
  transaction.map((entry) => ({ ...entry, operations: [...many(2), ...many(1)] })),
  transaction.map((entry) => ({ ...entry, operations: many(1_025) })),
  expiry.map((entry) => ({ ...entry, keys: [...entry.keys, null] })),
  fc.constant({ type: 'map/expire', keys: Array(1_025).fill({ map: 'm', key: 'k', version: 1 }) }),
);

test('MapTable: behaves like the model, no matter when it is frozen and restored', async (t) => {
  const step = fc.record({ entry: fc.oneof({ weight: 5, arbitrary: transaction }, expiry), isRestored: fc.boolean() });
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
      const model = new Model();
      let table = new MapTable();
      const entries = steps.map(({ entry }) => ({ id: 'x', ...entry }));
      for (const [at, entry] of entries.entries()) {
        t.deepEqual(apply(table, entry), model.apply(entry as MapEntry));
        if (steps[at]?.isRestored) {
          const copy = restored(table);
          t.deepEqual(jsonCodec.encode(copy.freeze()), jsonCodec.encode(table.freeze()));
          table = copy;
        }
        t.is(table.version, model.changes.length);
        for (let after = 0; after <= table.version; after += 1)
          t.deepEqual(table.changesAfter(after), model.changes.slice(after));
        for (const map of maps)
          for (const key of keys) t.is(table.get(map, key)?.version ?? 0, model.versionOf(map, key));
      }
    }),
    { numRuns: 200 },
  );
});

test('MapTable: malformed entries change nothing', async (t) => {
  await fc.assert(
    fc.property(fc.array(transaction, { maxLength: 10 }), malformed, (transactions, entry) => {
      const table = new MapTable();
      for (const each of transactions) apply(table, each);
      const before = table.freeze();
      const outcome = apply(table, { id: 'x', ...entry });
      t.true(outcome === 0 || (outcome as MapOutcome).type === 'void');
      t.deepEqual(table.freeze(), before);
    }),
  );
});

/** Returns a function that applies a transaction without conditions. */
function setterOf(table: MapTable): (operations: readonly object[]) => MapOutcome {
  return (operations) => apply(table, { id: 'x', type: 'map/transact', conditions: [], operations }) as MapOutcome;
}

const bytes = (length: number): Uint8Array => new Uint8Array(length);

test('MapTable: refuses a new key at the key limit, but still updates and deletes existing keys', (t) => {
  const table = new MapTable();
  const set = setterOf(table);
  const put = (key: number, length = 1): string => set([{ map: 'm', key: `${key}`, value: bytes(length) }]).type;
  for (let key = 0; key < 65_536; key += 1) put(key);
  t.is(put(65_536), 'full');
  t.is(put(0, 2), 'committed');
  t.is(
    set([
      { map: 'm', key: '0' },
      { map: 'm', key: '65536', value: bytes(1) },
    ]).type,
    'committed',
  );
});

test('MapTable: refuses values beyond 64 MiB, and remembers at most 4 MiB of changes', (t) => {
  const table = new MapTable();
  const set = setterOf(table);
  const put = (key: number, length: number): string => set([{ map: 'm', key: `${key}`, value: bytes(length) }]).type;
  for (let key = 0; key < 63; key += 1) t.is(put(key, 2 ** 20), 'committed');
  t.is(put(63, 2 ** 20), 'full');
  t.is(put(0, 1), 'committed');
  t.is(put(63, 2 ** 20), 'committed');
  t.is(put(64, 2 ** 20 + 1), 'void');
  t.is(table.changesAfter(table.version - 3)?.length, 3);
  t.is(table.changesAfter(table.version - 6), undefined);
});

test('MapTable: remembers 4,096 changes', (t) => {
  const table = new MapTable();
  const set = setterOf(table);
  for (let count = 0; count < 5_000; count += 1) set([{ map: 'm', key: 'k', value: bytes(1) }]);
  t.is(table.changesAfter(904)?.[0]?.version, 905);
  t.is(table.changesAfter(903), undefined);
  t.is(restored(table).changesAfter(903), undefined);
});

test('MapTable: refuses to restore an unknown format', (t) => {
  t.throws(() => new MapTable({ ...new MapTable().freeze(), format: 99 as never }), { code: 'PAXAKOS_INVALID' });
});

test('MapTable: a batch has the effect and the outcomes of its transactions, and no bytes make it throw', async (t) => {
  await fc.assert(
    fc.property(
      fc.array(transaction, { maxLength: 20 }),
      fc.array(fc.nat(5), { maxLength: 12 }),
      (transactions, junk) => {
        const [table, model] = [new MapTable(), new Model()];
        const outcomes = decodeOutcomes(apply(table, { type: 'map/batch', bytes: encodeBatch(transactions) }));
        t.deepEqual(outcomes, transactions.map((each) => model.apply({ id: 'x', ...each })) as never);
        t.deepEqual(table.changesAfter(0), model.changes);
        apply(table, { type: 'map/batch', bytes: Uint8Array.of(2, ...junk) });
      },
    ),
  );
  t.throws(() => apply(new MapTable(), { type: 'map/batch', bytes: Uint8Array.of(99) }), {
    code: 'PAXAKOS_UNKNOWN_ENTRY',
  });
});

test('MapTable: refuses to continue a watch exactly if it has forgotten a selected change', async (t) => {
  const operation = fc.record({
    key: fc.constantFrom('a/1', 'a/2', 'b'),
    length: fc.constantFrom(undefined, 1, 2 ** 20, 2 ** 20),
  });
  const large = bytes(2 ** 20);
  await fc.assert(
    fc.property(fc.array(operation, { minLength: 20, maxLength: 40 }), (operations) => {
      let table = new MapTable();
      const model = new Model();
      apply(table, { type: 'map/batch', bytes: encodeBatch([]) });
      for (const { key, length } of operations) {
        const value = length === undefined ? undefined : large.subarray(0, length);
        setterOf(table)([{ map: 'm', key, value }]);
        model.change('m', key, value);
        table = new MapTable(table.freeze());
      }
      for (const [key, isPrefix] of [
        ['a/', true],
        ['a/1', false],
        ['c', true],
      ] as const)
        for (let after = 0; after <= table.version; after += 1) {
          const selection = { map: 'm', key, isPrefix };
          const selected = model.changes.slice(after).filter((change) => change.key.startsWith(key));
          t.is(
            table.refusalOf(selection, after) === undefined,
            table.changesIn(selection, after).length === selected.length,
          );
        }
    }),
    { numRuns: 30 },
  );
});

test('MapTable: keeps a limited number of forgotten keys, and then refuses the watches that may need others', (t) => {
  const table = new MapTable();
  apply(table, { type: 'map/batch', bytes: encodeBatch([]) });
  for (let key = 0; key < 11_000; key += 1)
    for (const value of [bytes(1), undefined]) setterOf(table)([{ map: 'm', key: `${key}`, value }]);
  t.true((table.freeze().forgotten?.keys.length as number) <= 8_192);
  t.truthy(table.refusalOf({ map: 'm', key: '0', isPrefix: false }, 1));
  t.is(table.refusalOf({ map: 'n', key: '', isPrefix: true }, 8_000), undefined);
});

test('MapTable: selects the keys with a prefix among thousands, in the order of their versions', (t) => {
  const table = new MapTable();
  const all = Array.from({ length: 3_000 }, (_, at) => `${(at * 7_919) % 3_000}`);
  for (const key of all) setterOf(table)([{ map: 'm', key, value: bytes(1) }]);
  for (const key of all.filter((each) => each < '2')) setterOf(table)([{ map: 'm', key }]);
  for (const key of ['', '1', '2', '29', '999', 'x'])
    t.deepEqual(
      table.select({ map: 'm', key, isPrefix: true }).map((item) => item.key),
      all.filter((each) => each >= '2' && each.startsWith(key)),
    );
});

test('MapTable: a key gets its deadline with the next tick, and only one tick counts each period', (t) => {
  let table = new MapTable();
  const tick = (from: number, to: number): void => {
    apply(table, { type: 'map/tick', version: 2, from, to });
    table = restored(table);
  };
  tick(0, 100);
  setterOf(table)([{ map: 'm', key: 'k', value: bytes(1), ttlMs: 5_000 }]);
  tick(100, 1_100);
  tick(100, 1_200);
  t.deepEqual([table.lifetimes.elapsedMs, table.freeze().deadlines], [1_100, [[1, 6_100]]]);
});

test('MapTable: the history keeps views of a batch only if its changes fill half of that batch', (t) => {
  const table = new MapTable();
  const set = (key: string, bytes: number, version: number) => ({
    conditions: [{ map: 'm', key, version }],
    operations: [{ map: 'm', key, value: new Uint8Array(bytes).fill(1) }],
  });
  const heldBytesAfter = (calls: Parameters<typeof encodeBatch>[0]): readonly number[] => {
    const { version } = table;
    apply(table, { type: 'map/batch', bytes: encodeBatch(calls).slice() });
    return table.rememberedAfter(version).map(({ value }) => value?.buffer.byteLength ?? 0);
  };
  const held = heldBytesAfter([set('a', 1_000, 0), set('b', 1_000, 0), set('c', 1_000, 0)]);
  t.deepEqual(
    held.map((bytes) => Math.floor(bytes / 1_000)),
    [3, 3, 3],
  );
  t.deepEqual(heldBytesAfter([set('d', 1_000, 0), set('e', 100_000, 77)]), [1_000]);
});
