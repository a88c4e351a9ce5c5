// Goal: for its holder, a lease ends as soon as it has expired on one of two clocks: the node's own clock, or the wall clock,
// which continues while the machine is suspended. Method: one lease session, with clocks that the test sets.
import { flushMicrotasks } from '@paxakos/testing';
import test from 'ava';
import type { Lease } from '../src/index.ts';
import { SoloSession } from './solo-session.ts';

/** Takes a lease of 3 s. */
async function held(): Promise<{ readonly solo: SoloSession; readonly lease: Lease }> {
  const solo = new SoloSession();
  const taking = solo.take('c');
  await flushMicrotasks();
  solo.applyLast();
  return { solo, lease: await taking };
}

test('H24: a holder loses its lease if its machine is suspended past the end of the lease', async (t) => {
  const { solo, lease } = await held();
  const { signal } = lease;
  solo.pass(10);
  t.true(lease.isHeld);
  solo.pass(0, 2_689);
  t.true(lease.isHeld);
  t.is(lease.remainingMs, 1);
  solo.pass(0, 1);
  t.false(lease.isHeld, 'the lease ends after 3 s, minus driftMax');
  t.is(lease.remainingMs, 0);
  t.true(signal.aborted);
  t.throws(() => lease.check(), { code: 'PAXAKOS_LEASE_LOST' });
});

test('H24: the signal of a lease is aborted at the next extension after a suspension', async (t) => {
  const { solo, lease } = await held();
  const { signal } = lease;
  solo.pass(500, 60_000);
  t.false(signal.aborted, 'no timer has fired yet');
  solo.pass(500);
  t.true(signal.aborted);
  t.false(
    solo.appended.some(({ type }) => type === 'lease/extend'),
    'a lease that has ended is not extended',
  );
});

test("H24: an extension pushes back a lease's expiry on both clocks", async (t) => {
  const { solo, lease } = await held();
  solo.pass(1_000);
  solo.applyLast();
  solo.pass(0, 2_600);
  t.true(lease.isHeld);
  solo.pass(0, 100);
  t.false(lease.isHeld);
});

test('H24: setting the wall clock back neither ends nor prolongs a lease', async (t) => {
  const { solo, lease } = await held();
  solo.pass(0, -3_600_000);
  t.true(lease.isHeld);
  solo.pass(2_700);
  t.false(lease.isHeld);
});
