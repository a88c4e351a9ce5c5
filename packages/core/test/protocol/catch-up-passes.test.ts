// Goal: the wait for a node that catches up ends when the node is nearly level, or cannot become so. Method: a log and a node that advance at
// fixed rates, in steps of 100 ms.
import test from 'ava';
import { defaultTuning } from '../../src/protocol/index.ts';
import { CatchUpPasses } from '../../src/protocol/terms/catch-up-passes.ts';

/** The node starts 1,000 rounds behind. Returns the time at which the wait ends, and the rounds that the node lacks then. */
function endOf(written: number, fetchedAt: (now: number) => number) {
  const passes = new CatchUpPasses();
  let [reached, end, now] = [0, 1_000, 0];
  while (!passes.isOver(reached, end, now, defaultTuning) && now < 1_000_000) {
    now += 100;
    reached = Math.min(end, reached + fetchedAt(now));
    end += written;
  }
  return { now, lag: end - reached };
}

test('catch-up passes: end when the node lacks less than half a second of writes', (t) => {
  t.true(endOf(5, () => 10).lag <= 25);
});

test('catch-up passes: an outage does not end them', (t) => {
  t.true(endOf(5, (now) => (now > 12_000 && now < 40_000 ? 0 : 10)).lag <= 25);
});

test('catch-up passes: end after twice the first pass if the log outgrows the node', (t) => {
  t.is(endOf(30, () => 10).now, 20_000);
});
