// Goal: the rows of the index stay sorted across the bounds of their blocks. Method: seeded changes, compared with a sorted array.
import { seeded } from '@paxakos/testing';
import test from 'ava';
import { SortedRows } from '../src/jobs/sorted-rows.ts';

type Item = readonly [name: string, date: number, version: number];

test('SortedRows: agrees with a sorted array while it grows and shrinks', (t) => {
  const random = seeded(1);
  const below = (limit: number): number => Math.floor(random() * limit);
  const rows = new SortedRows<Item>();
  const model: Item[] = [];
  for (let step = 0; step < 8_000; step += 1) {
    if (model.length > 0 && random() < (step < 3_000 ? 0.2 : 0.8)) {
      const [[name, date]] = model.splice(below(model.length), 1) as [Item];
      if (!rows.delete([name, date]) || rows.delete([name, date])) t.fail(`step ${step}`);
    } else {
      model.push([`${step}`, below(4), step]);
      rows.add(model.at(-1) as Item);
    }
    if (step % 250 !== 0) continue;
    const start = below(5);
    const expected = model
      .filter(([, date]) => date >= start)
      .sort((one, other) => one[1] - other[1] || one[2] - other[2]);
    t.deepEqual([...rows.from(start)], expected);
    t.deepEqual(rows.first(start), expected[0]);
  }
});
