// Goal: long-running work gives way to a busy event loop, but still finishes. Method: a clock whose timers fire as late as the test says.
import test from 'ava';
import type { Clock } from '../../src/contracts/index.ts';
import { WorkPauses, WorkSlices } from '../../src/internal/index.ts';

/**
 * Runs slices of 1 ms, and returns the time at which each one began. `lateMsAt` returns how late a timer that is set at this time fires.
 */
async function startsOf(count: number, lateMsAt: (now: number) => number): Promise<readonly number[]> {
  let now = 0;
  const clock: Clock = {
    now: () => now,
    after(ms, callback) {
      now += ms + lateMsAt(now);
      queueMicrotask(callback);
      return () => {};
    },
  };
  const slices = new WorkSlices(new WorkPauses(clock));
  const starts: number[] = [];
  while (starts.length < count) {
    starts.push(now);
    now += 1;
    await slices.next(131_072);
  }
  return starts;
}

test('WorkSlices: takes half of the time if the event loop is idle', async (t) => {
  t.deepEqual(await startsOf(4, () => 0), [0, 2, 4, 6]);
});

test('WorkSlices: waits while the event loop is busy, and then continues at full speed', async (t) => {
  const starts = await startsOf(200, (now) => (now > 200 && now < 500 ? 5 : 0));
  const later = starts.filter((at) => at > 200);
  t.true((later[0] as number) >= 500, `${later[0]}`);
  t.is((later.at(-1) as number) - (later[0] as number), (later.length - 1) * 2);
});

test('WorkSlices: adds at most 6 ms per slice under lasting load', async (t) => {
  const starts = await startsOf(1_001, () => 20);
  t.true((starts.at(-1) as number) <= 1_000 * (2 + 20 + 6) + 30, `${starts.at(-1)}`);
});

test('WorkSlices: does not save up more than 500 ms of waiting while the event loop is idle', async (t) => {
  const starts = await startsOf(1_010, (now) => (now > 2_000 ? 5 : 0));
  const longestMs = Math.max(...starts.slice(1).map((at, index) => at - (starts[index] as number)));
  t.true(longestMs < 530, `${longestMs}`);
});
