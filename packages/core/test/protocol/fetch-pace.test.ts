// Goal: only slow answers lengthen the wait for fetched entries, and the wait always ends. Method: report requests and answers at chosen times.
import test from 'ava';
import type { Proposal } from '../../src/contracts/index.ts';
import { FetchPace } from '../../src/protocol/follow/fetch-pace.ts';

const fullBytes = 256 * 1_024;

/** Reports an answer, and returns how long the fetcher then waits for the next one. */
function waitAfter(pace: FetchPace, now: number, isLate = false, bytes = fullBytes): number {
  pace.onAnswer(now, [{ entry: { bytes: new Uint8Array(bytes) } } as Proposal], isLate, fullBytes);
  return Math.max(pace.busyUntil - now, 0);
}

test('FetchPace: the time of a lost request does not count, unless a second answer shows that it was only slow', (t) => {
  const pace = new FetchPace();
  pace.onRequest(0, false);
  pace.onRequest(600, true);
  t.is(waitAfter(pace, 610), 20);
  pace.onRequest(610, false);
  pace.onRequest(1_210, true);
  t.is(waitAfter(pace, 1_220, true), 1_220);
});

test('FetchPace: a short answer keeps the wait of its series, but a later series begins without it', (t) => {
  const pace = new FetchPace();
  pace.onRequest(0, false);
  t.is(waitAfter(pace, 2_000), 4_000);
  pace.onRequest(2_000, false);
  t.true(waitAfter(pace, 2_010, false, 100) > 3_900);
  pace.onRequest(9_000, false);
  t.is(waitAfter(pace, 9_500, false, 100), 0);
});

test('P11: endless copies of an old answer do not put off the next request for ever', (t) => {
  const pace = new FetchPace();
  pace.onRequest(0, false);
  for (let now = 1_000; now < 60_000; now += 1_000) waitAfter(pace, now, true);
  t.is(waitAfter(pace, 60_000, true), 0);
});
