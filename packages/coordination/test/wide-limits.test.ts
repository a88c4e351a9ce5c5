// Goal: format 10 widens the default limits once, keeps those of the application, and survives a snapshot. Method: entries applied to a table.
import test from 'ava';
import { encodeBatch } from '../src/state/entries/map-batch.ts';
import type { LimitsChange } from '../src/state/entries/map-entry.ts';
import { MapTable } from '../src/state/table/map-table.ts';
import { batchOf } from './stored-batch.ts';

function apply(table: MapTable, bytes: Uint8Array): void {
  table.handlers['map/batch']({ id: 'x', type: 'map/batch', bytes }, { round: 1 } as never);
}

function setLimits(table: MapTable, limits: Partial<LimitsChange>): void {
  const step = { kind: 'limits', keysMax: 0, bytesMax: 0, ...limits } as const;
  apply(table, batchOf(9, [{ conditions: [], operations: [], step }]));
}

test('format 10 widens the default of all maps, but neither the limit of one map nor the quota of jobs', (t) => {
  const table = new MapTable();
  setLimits(table, { map: 'sessions', keysMax: 16_384, bytesMax: 2 ** 24 });
  t.like(table.usage, { keysMax: 65_536, maps: { sessions: { keysMax: 16_384 } } });
  apply(table, encodeBatch([]));
  for (const each of [table, new MapTable(table.freeze())]) {
    const maps = { sessions: { keysMax: 16_384 } };
    t.like(each.usage, { keysMax: 1_048_576, bytesMax: 2 ** 26, maps });
    t.like(each.limits, { jobs: { max: 262_144 }, library_map_keys: { max: 65_536 } });
  }
});

test('a number of keys that the application has set stays, before and after format 10', (t) => {
  const before = new MapTable();
  setLimits(before, { keysMax: 100_000 });
  apply(before, encodeBatch([]));
  t.is(before.usage.keysMax, 100_000);

  const after = new MapTable();
  apply(after, encodeBatch([]));
  setLimits(after, { keysMax: 65_536 });
  const restored = new MapTable(after.freeze());
  apply(restored, encodeBatch([]));
  t.is(restored.usage.keysMax, 65_536);
});
