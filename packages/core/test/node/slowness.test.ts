// Goal: a process that gets too little processor time blames neither its disk nor the network. Method: scripted blocks and measurements.
import test from 'ava';
import { slownessOf } from '../../src/node/health/slowness.ts';
import { LoopWatch } from '../../src/node/runtime/loop-watch.ts';
import { TestClock } from './test-clock.ts';

/** Returns the problems after 10 s in which a timer is late by `blockMs` once in 500 ms. The last 400 ms are a write without a late timer. */
async function codesAfter(blockMs: number, roundTripMs: number): Promise<string[]> {
  const time = new TestClock();
  const loop = new LoopWatch(time.view());
  loop.start();
  for (let count = 0; count < 20; count += 1) {
    loop.clock.after(0, () => {});
    time.stall(blockMs);
    await time.pass(500 - blockMs);
  }
  const from = loop.clock.now();
  await time.pass(400);
  const pace = { latestWrite: { from, to: from + 400, usualMs: 400 }, roundTripMs };
  return slownessOf({ loop, pace, options: { clock: loop.clock, storage: {} } } as never).map(({ code }) => code);
}

test('slownessOf: names only the event loop if it is blocked most of the time, in many short blocks', async (t) => {
  t.deepEqual(await codesAfter(400, 3_000), ['blockedLoop']);
});

test('slownessOf: names the disk and the network if the event loop is blocked only now and then', async (t) => {
  t.deepEqual(await codesAfter(100, 3_000), ['slowDisk', 'slowNetwork']);
});
