// Goal: a voter promises leases to leaders, and measures their duration with its own clock. Method: a grantor without a node;
// the test sets its clock.
import test from 'ava';
import { DualClock } from '../src/dual-clock.ts';
import { LeaseGrantor } from '../src/lease-grantor.ts';

const number = (counter: number, node: string, life = `${node}1`) => ({ counter, node, life });

function grantorOf(): { readonly grantor: LeaseGrantor; readonly time: { now: number; leaseMs: number } } {
  const time = { now: 5, leaseMs: 1_600 };
  const clock = { now: () => time.now, after: () => () => {} };
  const dualClock = new DualClock(clock, undefined, 1_600, 1);
  return { grantor: new LeaseGrantor(dualClock, 0.5, () => time.leaseMs), time };
}

test('LeaseGrantor: a grant contains its duration, the clock reading, and a number that identifies the process', (t) => {
  const { grantor } = grantorOf();
  t.deepEqual(grantor.grant(number(1, 'a')), { forMs: 1_600, at: 5, life: 0.5 });
});

test('LeaseGrantor: a lease blocks other nodes from the moment it is granted until it ends', (t) => {
  const { grantor, time } = grantorOf();
  t.is(grantor.blockingLease(number(1, 'b')), undefined);
  grantor.grant(number(1, 'a'));
  t.deepEqual(grantor.blockingLease(number(2, 'b')), { holder: 'a', forMs: 1_600 });
  time.now += 1_599;
  t.deepEqual(grantor.blockingLease(number(2, 'b')), { holder: 'a', forMs: 1 });
  time.now += 1;
  t.is(grantor.blockingLease(number(2, 'b')), undefined);
});

test('LeaseGrantor: a lease does not block its holder, unless the holder has restarted', (t) => {
  const { grantor } = grantorOf();
  grantor.grant(number(1, 'a'));
  t.is(grantor.blockingLease(number(7, 'a')), undefined);
  t.like(grantor.blockingLease(number(7, 'a', 'a2')), { holder: 'a' });
});

test('H27: leases granted to different leaders can overlap, and each blocks the other nodes', (t) => {
  const { grantor, time } = grantorOf();
  grantor.grant(number(1, 'a'));
  time.now += 600;
  grantor.grant(number(2, 'b'));
  t.deepEqual(grantor.blockingLease(number(3, 'a')), { holder: 'b', forMs: 1_600 });
  t.deepEqual(grantor.blockingLease(number(3, 'b')), { holder: 'a', forMs: 1_000 });
  t.deepEqual(grantor.blockingLease(number(3, 'c')), { holder: 'b', forMs: 1_600 });
  time.now += 1_000;
  t.is(grantor.blockingLease(number(3, 'b')), undefined);
  t.deepEqual(grantor.blockingLease(number(3, 'a')), { holder: 'b', forMs: 600 });
});

test('LeaseGrantor: renews a lease at most once per sixteenth of its duration, unless the coordination number changes', (t) => {
  const { grantor, time } = grantorOf();
  grantor.grant(number(1, 'a'));
  time.now += 99;
  t.is(grantor.grant(number(1, 'a')), undefined);
  t.like(grantor.grant(number(2, 'a')), { at: 104 });
  time.now += 100;
  t.like(grantor.grant(number(2, 'a')), { at: 204 });
});

test('LeaseGrantor: a shorter renewal does not shorten a running lease', (t) => {
  const { grantor, time } = grantorOf();
  grantor.grant(number(1, 'a'));
  time.now += 200;
  time.leaseMs = 10;
  t.like(grantor.grant(number(1, 'a')), { forMs: 10 });
  t.like(grantor.blockingLease(number(2, 'b')), { forMs: 1_400 });
});
