// Goal: no lease session becomes overdue too early, whatever the clock does. Method: a session timer without a node. The test sets
// the time and the sessions.
import test from 'ava';
import { SessionTimer } from '../src/clearing/session-timer.ts';
import type { LeaseSession } from '../src/index.ts';

const sessionOf = (session: string, renewal = 1): LeaseSession => ({
  session,
  holder: 'a',
  durationMs: 1_000,
  renewal,
});

/** Returns a timer, and a function that passes the current sessions and returns the ids of the overdue ones. */
function watching(driftMax = 0) {
  const timer = new SessionTimer(driftMax);
  const overdue = (sessions: readonly LeaseSession[], { behindMs = 0, holdOffMs = 0 } = {}): string[] => {
    timer.watch(sessions);
    return timer.takeOverdue(behindMs, holdOffMs, Number.POSITIVE_INFINITY).map(({ session }) => session);
  };
  return { timer, overdue };
}

test('SessionTimer: a session is overdue once its duration has passed since its last renewal', (t) => {
  const { timer, overdue } = watching();
  t.true(timer.step(5_000, 100));
  t.deepEqual(overdue([sessionOf('a')]), []);
  for (let now = 5_100; now < 6_000; now += 100) {
    timer.step(now, 100);
    t.deepEqual(overdue([sessionOf('a')]), []);
  }
  timer.step(6_000, 100);
  t.deepEqual(overdue([sessionOf('a'), sessionOf('b')], { behindMs: 100 }), []);
  t.deepEqual(overdue([sessionOf('a'), sessionOf('b')]), ['a']);
  t.deepEqual(overdue([sessionOf('a', 2), sessionOf('b')]), [], 'a renewal starts the time again');
  for (let now = 6_100; now <= 7_000; now += 100) timer.step(now, 100);
  t.deepEqual(overdue([sessionOf('b')]), ['b']);
  t.deepEqual(overdue([]), [], 'the session is gone');
});

test('SessionTimer: allows for clock drift when timing a session', (t) => {
  const { timer, overdue } = watching(0.1);
  timer.step(0, 1_099);
  t.deepEqual(overdue([sessionOf('a')]), []);
  timer.step(1_099, 1_099);
  t.deepEqual(overdue([sessionOf('a')]), []);
  timer.step(1_101, 1_099);
  t.deepEqual(overdue([sessionOf('a')]), ['a']);
});

test('H24: SessionTimer: if a step is late, only its planned duration counts, and step() returns false', (t) => {
  const { timer, overdue } = watching();
  timer.step(0, 100);
  t.deepEqual(overdue([sessionOf('a')]), []);
  t.false(timer.step(60_000, 100));
  t.deepEqual(overdue([sessionOf('a')]), []);
  for (let now = 60_100; now < 60_900; now += 100) t.true(timer.step(now, 100));
  t.deepEqual(overdue([sessionOf('a')]), []);
  t.true(timer.step(60_900, 100));
  t.deepEqual(overdue([sessionOf('a')]), ['a']);
});

test('SessionTimer: step() tolerates a timer that is a little late', (t) => {
  const { timer } = watching();
  timer.step(0, 100);
  t.true(timer.step(249, 100));
  t.false(timer.step(500, 100));
});

test('SessionTimer: takeOverdue() does not return a session again for holdOffMs, and reset() forgets all sessions', (t) => {
  const { timer, overdue } = watching();
  const sessions = [sessionOf('a'), sessionOf('b')];
  timer.step(0, 2_000);
  t.deepEqual(overdue(sessions), []);
  timer.step(2_000, 2_000);
  t.deepEqual(overdue(sessions, { holdOffMs: 500 }), ['a', 'b']);
  timer.step(2_400, 2_000);
  t.deepEqual(overdue(sessions, { holdOffMs: 500 }), []);
  timer.step(2_600, 2_000);
  t.deepEqual(overdue(sessions, { holdOffMs: 500 }), ['a', 'b']);
  timer.step(4_000, 2_000);
  timer.reset();
  t.deepEqual(overdue(sessions), []);
});
