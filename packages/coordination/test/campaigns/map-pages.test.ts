// Goal: a table of format 4 keeps each key, and all members divide it into the same pages, whenever they have restored it. Method: random
// changes go to a table, to a copy that is restored again and again, and to a `Map`.
import { jsonCodec } from '@paxakos/core';
import { seeded } from '@paxakos/testing';
import test from 'ava';
import { VersionTimes } from '../../src/maps/expiry/version-times.ts';
import { decodeOutcomes } from '../../src/state/entries/map-batch.ts';
import type { CallOperation, MapCall } from '../../src/state/entries/map-entry.ts';
import type { FrozenMaps } from '../../src/state/table/frozen-maps.ts';
import { MapTable } from '../../src/state/table/map-table.ts';
import { batchOf } from '../stored-batch.ts';

const none = { conditions: [], operations: [] };
const value = Uint8Array.of(49);
const limits = (keysMax: number, bytesMax = 0): MapCall => ({ ...none, step: { kind: 'limits', keysMax, bytesMax } });
const apply = (table: MapTable, entry: { readonly type: string; readonly [field: string]: unknown }): unknown =>
  table.handlers[entry.type as 'map/batch'](entry as never, {} as never);
const call = (table: MapTable, one: MapCall, version = 9): string | undefined =>
  decodeOutcomes(apply(table, { type: 'map/batch', bytes: batchOf(version, [one]) }))[0]?.type;
const change = (table: MapTable, ...operations: CallOperation[]) => call(table, { conditions: [], operations });
const textOf = (frozen: FrozenMaps): string => new TextDecoder().decode(jsonCodec.encode(frozen));
const restored = (table: MapTable): MapTable =>
  new MapTable(jsonCodec.decode(jsonCodec.encode(table.freeze())) as FrozenMaps);

test('pages: a restored table has the same pages as one that never stopped, and a frozen table never changes', (t) => {
  const random = seeded(5);
  const below = (count: number): number => Math.floor(random() * count);
  const table = new MapTable();
  let copy = new MapTable();
  const model = new Map<string, Uint8Array>();
  let earlier = { frozen: table.freeze(), text: textOf(table.freeze()) };
  for (let step = 1; step <= 4_000; step += 1) {
    const key = `${['k', 'é', '\ud800', 'k'.repeat(130)][below(4)]}${below(200)}`;
    const bytes = new Uint8Array(below(100) === 0 ? 5_000 : below(90)).fill(step);
    // The map grows and shrinks in turn.
    const isDeletion = below(10) < (step % 2_000 < 1_200 ? 2 : 9);
    const timed = { ...(below(2) === 0 && { ttlMs: 1 + below(1e12) }), keepTtl: step > 800 && below(3) === 0 };
    for (const each of [table, copy]) {
      const operations = [isDeletion ? { map: 'm', key } : { map: 'm', key, value: bytes, ...timed }];
      // The copy is restored before the log enters format 4, which begins to store the division into pages.
      call(each, { conditions: [], operations }, step > 800 ? 9 : 2);
      if (step % 70 === 0) apply(each, { type: 'map/tick', version: 2, from: step - 70, to: step });
    }
    if (isDeletion) model.delete(key);
    else model.set(key, bytes);
    if (step % 400 !== 0) continue;
    t.true(textOf(earlier.frozen) === earlier.text, 'the frozen table is unchanged');
    earlier = { frozen: table.freeze(), text: textOf(table.freeze()) };
    t.true(textOf(copy.freeze()) === earlier.text, `the tables are equal after ${step} changes`);
    copy = restored(copy);
    const items = [...copy.range({ map: 'm', prefix: '', after: '', limit: 1_000 })];
    t.deepEqual(
      items.map((item) => [item.key, item.value]),
      [...model].sort(([one], [other]) => (one < other ? -1 : 1)),
    );
    t.deepEqual([copy.limits, copy.lifetimes.size], [table.limits, table.lifetimes.size]);
    const inOrder = items.map(({ version }) => version).sort((one, other) => one - other);
    const some = table.selectAfter({ map: 'm', key: '', isPrefix: true }, inOrder[4] as number, 7);
    t.deepEqual(
      Array.from(some, ({ version }) => version),
      inOrder.slice(5, 12),
    );
  }
  t.true((table.freeze().pages?.[0]?.[1].length as number) > 3);
});

test('limits: the maps of the library have room of their own only from format 4 on, and the limits outlast a snapshot', (t) => {
  let table = new MapTable();
  const large = new Uint8Array(2 ** 20 - 40);
  const put = (map: string, key: number) =>
    call(table, { conditions: [], operations: [{ map, key: `${key}`, value: large }] }, 2);
  for (let key = 0; key < 64; key += 1) put('m', key);
  t.deepEqual([put('m', 64), put('paxakos/s', 0)], ['full', 'full']);
  t.is(call(table, limits(0)), 'committed');
  t.deepEqual([put('m', 64), put('paxakos/s', 0)], ['full', 'committed']);
  t.deepEqual([call(table, limits(5)), call(table, limits(0, 65 * 2 ** 20))], ['void', 'committed']);
  table = new MapTable(table.freeze());
  t.deepEqual([put('m', 64), put('m', 65)], ['committed', 'full']);
  t.like(table.room.usage, { keysMax: 65_536, bytesMax: 65 * 2 ** 20, keyCount: 65 });
  call(table, limits(0, 64 * 2 ** 20));
  t.deepEqual([put('m', 0), change(table, { map: 'm', key: '0', value })], ['committed', 'committed']);
});

test('delete: an entry of 0.10 for a prefix keeps the keys that were set after its version', (t) => {
  const table = new MapTable();
  for (const key of ['p1', 'p2', 'p0']) change(table, { map: 'm', key, value });
  call(table, { ...none, step: { kind: 'prefix', map: 'm', key: 'p', upTo: 2 } });
  t.like([...table.range({ map: 'm', prefix: '', after: '', limit: 3 })], [{ key: 'p0' }]);
  t.is(table.version, 5);
});

test('keepTtl: an entry of an older format cannot use it, because older members would disagree', (t) => {
  const table = new MapTable();
  const kept = { map: 'm', key: 'k', value, keepTtl: true };
  call(table, { conditions: [], operations: [{ map: 'm', key: 'k', value, ttlMs: 5 }] }, 2);
  apply(table, { type: 'map/batch', bytes: batchOf(3, [{ conditions: [], operations: [kept] }]) });
  t.is(table.version, 1);
  apply(table, { type: 'map/transact', conditions: [], operations: [kept] });
  t.deepEqual([table.get('m', 'k'), table.format], [{ map: 'm', key: 'k', version: 2, value }, 3]);
});

test('VersionTimes: a time is never early, and late by at most 1/8,000 of its age', (t) => {
  const times = new VersionTimes();
  const count = 200_000;
  for (let version = 1; version <= count; version += 1) times.note(version, version * 200);
  const shares = Array.from({ length: count - 1 }, (_, at) => (times.timeOf(at + 1) / 200 - at - 1) / (count - at - 1));
  t.true(shares.every((share) => share >= 0 && share <= 1 / 8_000));
  t.true(shares.filter((share) => share === 0).length < count / 3, 'most old notes are gone');
});
