// Goal: a time limit counts only the time in which its process runs, and still ends if the event loop stays blocked. Method: a virtual clock.
import test from 'ava';
import { endWithin, QueueClock, TimeLimit } from '../../src/plugin-kit/index.ts';
import { TestClock } from '../node/test-clock.ts';

function limited(ms: number) {
  const clock = new TestClock();
  const view = clock.view();
  const ends: number[] = [];
  return { clock, view, ends, limit: new TimeLimit(view, ms, () => ends.push(clock.now)) };
}

test('TimeLimit: ends once and on time if nothing blocks', async (t) => {
  for (const ms of [0, 1, 333.5, 5_000, 3_600_000]) {
    const { clock, ends, limit } = limited(ms);
    await clock.pass(ms * 2 + 1_000);
    t.deepEqual([ends, limit.leftMs], [[ms], 0]);
  }
});

test('TimeLimit: a block takes at most an eighth of the time, whenever it begins and ends', async (t) => {
  for (const beforeMs of [0, 1_000, 4_400, 4_990])
    for (const blockMs of [600, 4_990, 6_000, 100_000]) {
      const { clock, ends } = limited(5_000);
      await clock.pass(beforeMs);
      await clock.jump(blockMs);
      await clock.until(() => ends.length > 0);
      const ranMs = clock.now - blockMs;
      t.true(ranMs >= 4_375 && ranMs <= 5_250, `${ranMs} ms with a block of ${blockMs} ms after ${beforeMs} ms`);
    }
});

test('TimeLimit: waits for the answers after a block that outlasts even a long limit', async (t) => {
  for (const ms of [0, 50, 3_600_000]) {
    const { clock, ends } = limited(ms);
    await clock.jump(ms + 6_000);
    await clock.pass(10_000);
    t.deepEqual(ends, [ms + 6_250]);
  }
});

test('TimeLimit: ends after 17 turns if each one is blocked', async (t) => {
  const { clock, ends } = limited(5_000);
  for (let turn = 0; turn < 16; turn += 1) await clock.jump(6_000);
  t.is(ends.length, 0);
  await clock.jump(6_000);
  t.is(ends.length, 1);
});

test('TimeLimit: leftMs omits a block before its timer has run, and cancel leaves no timer', async (t) => {
  const { clock, limit, view } = limited(8_000);
  await clock.pass(2_000);
  t.is(limit.leftMs, 6_000);
  clock.stall(60_000);
  t.is(limit.leftMs, 5_250);
  await clock.jump(0);
  t.is(limit.leftMs, 5_250);
  limit.cancel();
  t.is(view.pending, 0);
});

test('QueueClock: omits a block, runs until the last wait has had its time, and then needs no timer', async (t) => {
  const clock = new TestClock();
  const view = clock.view();
  const waits = new QueueClock(view, 8_000);
  waits.enter();
  await clock.jump(60_000);
  t.is(waits.now(), 750);
  waits.enter();
  await clock.pass(8_000);
  t.is(waits.now(), 8_750);
  await clock.pass(60_000);
  t.deepEqual([waits.now(), view.pending], [16_000, 0]);
});

test('endWithin: accepts a clock without now', async (t) => {
  const clock = new TestClock();
  t.false(
    await clock.run(
      endWithin({ after: (ms, callback) => clock.view().after(ms, callback) }, 500, new Promise(() => {})),
    ),
  );
  t.is(clock.now, 500);
});
