// Goal: a leader counts only promises of the right incarnations, in the right clusters, and only until they end. Method: a lease
// holder without a node; the test supplies the votes.
import type { CoordNum, VoteSeen } from '@paxakos/core';
import type { GoverningCluster } from '@paxakos/core/internal';
import test from 'ava';
import { DualClock } from '../src/dual-clock.ts';
import { LeaseHolder } from '../src/lease-holder.ts';

const number: CoordNum = { counter: 4, node: 'a', life: 'a1' };
const mandate = { number, holdsThrough: 9, inheritedThrough: 0, supportedAt: 0 };

function clusterOf(from: number, ...incarnations: readonly string[]): GoverningCluster {
  const pairs = incarnations.map((incarnation) => [incarnation.slice(0, 1), incarnation] as const);
  return { from, members: pairs.map(([id]) => ({ id })), incarnations: new Map(pairs) };
}

const openOf = (...clusters: readonly GoverningCluster[]) => ({ from: 5, to: 9, committed: 4, clusters });

function voteOf(incarnation: string, requestedAt: number, given: Partial<VoteSeen> = {}): VoteSeen {
  const data = { masterLease: { forMs: 1_000, at: requestedAt, life: 1 } };
  return {
    kind: 'acceptance',
    voter: incarnation.slice(0, 1),
    incarnation,
    number,
    round: 5,
    data,
    requestedAt,
    ...given,
  };
}

function leaseHolderOf(measures = false): { readonly leaseHolder: LeaseHolder; readonly time: { now: number } } {
  const time = { now: 100 };
  const self = { id: 'a', incarnation: 'a1' };
  const dualClock = new DualClock({ now: () => time.now, after: () => () => {} }, undefined, 1_000, 1.25);
  return { leaseHolder: new LeaseHolder({ self, time: dualClock, ratioMax: 1.25, measures }), time };
}

const abc = clusterOf(1, 'a1', 'b1', 'c1');

test('LeaseHolder: a promise is timed from its request, and expires earlier than the voter promised', (t) => {
  const { leaseHolder } = leaseHolderOf();
  leaseHolder.onVote(voteOf('b1', 40));
  t.is(leaseHolder.forMs(mandate, openOf(abc), false), 740);
});

test('LeaseHolder: a lease lasts as long as the promises of a majority', (t) => {
  const { leaseHolder } = leaseHolderOf();
  const five = openOf(clusterOf(1, 'a1', 'b1', 'c1', 'd1', 'e1'));
  leaseHolder.onVote(voteOf('b1', 10));
  t.is(leaseHolder.forMs(mandate, five, false), 0);
  leaseHolder.onVote(voteOf('c1', 30));
  t.is(leaseHolder.forMs(mandate, five, false), 710);
  leaseHolder.onVote(voteOf('d1', 20));
  t.is(leaseHolder.forMs(mandate, five, false), 720);
  leaseHolder.onVote(voteOf('d1', 90));
  t.is(leaseHolder.forMs(mandate, five, false), 730);
});

test('LeaseHolder: a strict lease needs a majority in every governing cluster, a lax lease only in the next one', (t) => {
  const { leaseHolder } = leaseHolderOf();
  const open = openOf(abc, clusterOf(7, 'a1', 'd1', 'e1'));
  leaseHolder.onVote(voteOf('b1', 40));
  t.is(leaseHolder.forMs(mandate, open, false), 0);
  t.is(leaseHolder.forMs(mandate, open, true), 740);
  leaseHolder.onVote(voteOf('d1', 20));
  t.is(leaseHolder.forMs(mandate, open, false), 720);
  t.is(leaseHolder.forMs(mandate, openOf(), true), 0);
});

test('LeaseHolder: ignores promises from incarnations that the log does not list, even its own', (t) => {
  const { leaseHolder } = leaseHolderOf();
  leaseHolder.onVote(voteOf('b1', 40));
  t.is(leaseHolder.forMs(mandate, openOf(clusterOf(1, 'a1', 'b2', 'c1')), false), 0);
  t.is(leaseHolder.forMs(mandate, openOf(clusterOf(1, 'a2', 'b1', 'c1')), false), 0);
  leaseHolder.onVote(voteOf('b2', 30));
  t.is(leaseHolder.forMs(mandate, openOf(clusterOf(1, 'a1', 'b2', 'c1')), false), 730);
});

test('LeaseHolder: ignores promises under a different coordination number', (t) => {
  const { leaseHolder } = leaseHolderOf();
  leaseHolder.onVote(voteOf('b1', 40));
  const next = { ...mandate, number: { ...number, counter: 5 } };
  t.is(leaseHolder.forMs(next, openOf(abc), false), 0);
  leaseHolder.onVote(voteOf('c1', 60, { number: next.number }));
  t.is(leaseHolder.forMs(next, openOf(abc), false), 760);
  t.is(leaseHolder.forMs(mandate, openOf(abc), false), 0);
});

test('LeaseHolder: ignores votes without a valid promise', (t) => {
  const { leaseHolder } = leaseHolderOf();
  const at = { at: 1, life: 1 };
  const nonsense: readonly unknown[] = [
    undefined,
    null,
    7,
    'masterLease',
    {},
    { masterLease: 1_000 },
    { masterLease: { ...at } },
    { masterLease: { ...at, forMs: '1000' } },
    { masterLease: { ...at, forMs: Number.POSITIVE_INFINITY } },
    { masterLease: { ...at, forMs: -1 } },
    { masterLease: { forMs: 1_000, at: 1 } },
    { masterLease: { forMs: 1_000, at: Number.NaN, life: 1 } },
  ];
  for (const data of nonsense) leaseHolder.onVote(voteOf('b1', 40, { data }));
  leaseHolder.onVote(voteOf('b1', 40, { kind: 'rejection' }));
  leaseHolder.onVote(voteOf('b1', 40, { kind: 'promise' }));
  t.is(leaseHolder.forMs(mandate, openOf(abc), false), 0);
});

test('LeaseHolder: if clock rates are measured, a voter does not count until its second promise', (t) => {
  const { leaseHolder, time } = leaseHolderOf(true);
  leaseHolder.onVote(voteOf('b1', 99));
  t.is(leaseHolder.forMs(mandate, openOf(abc), false), 0);
  time.now = 301;
  leaseHolder.onVote(voteOf('b1', 300));
  t.is(leaseHolder.forMs(mandate, openOf(abc), false), 799);
});
