// Goal: a `DueQueue` returns items in the order of their times, and soon removes items that are no longer wanted. Method: make
// random calls, and compare the results with those of a simple list.
import test from 'ava';
import * as fc from 'fast-check';
import { DueQueue } from '../src/due-queue.ts';

const time = fc.integer({ min: 0, max: 30 });
const step = fc.oneof(
  { weight: 5, arbitrary: fc.record({ type: fc.constant('add' as const), at: time }) },
  { weight: 3, arbitrary: fc.record({ type: fc.constant('take' as const), at: time }) },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('drop' as const), at: time }) },
);

test('DueQueue: take returns the earliest item that is still wanted, if it is due', async (t) => {
  const alike = fc.property(fc.array(step, { minLength: 10, maxLength: 100 }), (steps) => {
    let wanted: { readonly at: number }[] = [];
    const queue = new DueQueue<{ readonly at: number }>((item) => wanted.includes(item));
    for (const { type, at } of steps) {
      if (type === 'add') {
        const item = { at };
        wanted.push(item);
        queue.add(at, item);
      } else if (type === 'drop') {
        wanted = wanted.filter((item) => item.at % 7 !== at % 7);
      } else {
        const least = Math.min(...wanted.map((item) => item.at));
        const taken = queue.take(at);
        if (taken?.at !== (least <= at ? least : undefined)) throw new Error(`${taken?.at}, not ${least}`);
        wanted = wanted.filter((item) => item !== taken);
      }
    }
  });
  await t.notThrowsAsync(() => fc.assert(alike, { numRuns: 1_000 }));
});

test('DueQueue: removes unwanted items early if they make up most of the queue', (t) => {
  let looks = 0;
  const queue = new DueQueue<number>((item) => {
    looks += 1;
    return item % 1_000 === 0;
  });
  for (let item = 1; item <= 100_000; item += 1) queue.add(1_000_000 - item, item);
  t.true(looks < 200_000, `${looks} items checked`);
  looks = 0;
  for (let count = 100; count > 0; count -= 1) t.is(queue.take(1_000_000), count * 1_000);
  t.true(looks < 2_000, `${looks} items checked`);
  queue.add(1, 1_000);
  queue.clear();
  t.is(queue.take(5), undefined);
});
