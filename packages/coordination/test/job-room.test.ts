// Goal: jobs have room of their own, and accepted work can end when it is full. Method: a table whose count is raised by hand.
import test from 'ava';
import { decodeOutcomes, encodeBatch } from '../src/state/entries/map-batch.ts';
import { jobsMap, type MapOperation, schedulesMap } from '../src/state/entries/map-entry.ts';
import { MapTable } from '../src/state/table/map-table.ts';

function change(table: MapTable, ...operations: MapOperation[]): string | undefined {
  const entry = { id: 'x', type: 'map/batch', bytes: encodeBatch([{ conditions: [], operations }]) } as const;
  return decodeOutcomes(table.handlers['map/batch'](entry, {} as never))[0]?.type;
}
const set = (map: string, key: string, bytes = 1): MapOperation => ({ map, key, value: new Uint8Array(bytes) });

for (const [unit, keys, bytes] of [
  ['keys', 262_143, 0],
  ['bytes', 0, 256 * 2 ** 20],
] as const)
  test(`H111 jobs that have used up their ${unit} refuse only new jobs`, (t) => {
    const table = new MapTable();
    change(table, set(jobsMap, 'old'));
    table.room.add('jobs', keys, bytes);
    t.true(table.room.isFullOfJobs);
    t.is(change(table, set('m', 'a'), set(jobsMap, 'new')), 'full');
    t.is(table.get('m', 'a'), undefined);
    const date = set(schedulesMap, 'date');
    for (const operation of [
      set('m', 'a'),
      date,
      { ...date, ttlMs: 5 },
      set(jobsMap, 'old', 2_000),
      { map: jobsMap, key: 'old' },
    ])
      t.is(change(table, operation), 'committed');
  });

test('a snapshot restores the use of each room', (t) => {
  const table = new MapTable();
  change(table, set('m', 'a'), set(schedulesMap, 'cron'), { ...set(schedulesMap, 'date'), ttlMs: 5 });
  table.changeJobs([set(jobsMap, 'a')], 1, 6);
  t.like(table.room.usage, { keyCount: 1, schedules: { keyCount: 1 }, jobs: { keyCount: 2 } });
  t.deepEqual(new MapTable(table.freeze()).room.usage, table.room.usage);
});
