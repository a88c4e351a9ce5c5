import type { Message, NodeId } from '@paxakos/core/contracts';
import type { ExploredWorld, SetupStep } from './explored-world.ts';
import {
  accepts,
  acceptsBelow,
  bidsAgain,
  commits,
  commitsAfter,
  commitsWith,
  crashes,
  insistsOn,
  leadsAcross,
  leadsOver,
  leadsUpTo,
  losesMemory,
  promises,
  promisesAgain,
  proposes,
  refusesBid,
  repeats,
  reports,
  yields,
} from './reachability-goal.ts';

/**
 * The types of messages that merely tell a node that it is behind its peers. `repairTypes` also contains the messages that request and
 * return missed entries.
 */
const hintTypes: readonly Message['type'][] = ['supplanted', 'converged', 'progress', 'inquire', 'meet'];
const repairTypes: readonly Message['type'][] = [...hintTypes, 'fetch', 'entries', 'founded'];

function without(types: readonly Message['type'][], ...kept: readonly Message['type'][]): readonly Message['type'][] {
  return types.filter((type) => !kept.includes(type));
}

function append(at: NodeId, texts: string, reaches?: string): SetupStep {
  return { at, does: 'append', texts, ...(reaches === undefined ? {} : { reaches }) };
}

/**
 * Returns the steps in which a node that lost its data catches up, and then asks for a `rejoin` entry. This request is still in flight when
 * the exploration begins.
 */
function requestRejoin(at: NodeId): readonly SetupStep[] {
  return [
    { at, does: 'wake' },
    { at, does: 'wake', reaches: at },
  ];
}

/** All worlds. Each of them tests one kind of problem, and is as small as possible. */
export const worlds: readonly ExploredWorld[] = [
  // Two nodes bid for leadership at the same time.
  {
    name: 'duel',
    founders: 'abc',
    concurrency: 1,
    appends: { a: ['x'], b: ['y'] },
    lost: repairTypes,
    goals: [promisesAgain('c'), proposes('b', 'x')],
  },
  // Node `b` bids for leadership while `a` leads.
  {
    name: 'challenge',
    founders: 'abc',
    concurrency: 2,
    before: [append('a', 'w')],
    appends: { a: ['x', 'z'], b: ['y'] },
    lost: repairTypes,
    goals: [promisesAgain('c'), proposes('b', 'x')],
  },
  // Voters answer `supplanted` if a bid's number is too low. In all other worlds, this answer is always lost.
  {
    name: 'refusals',
    founders: 'abc',
    concurrency: 1,
    before: [append('a', 'w')],
    appends: { a: ['x'], b: ['y'] },
    lost: without(repairTypes, 'supplanted'),
    goals: [refusesBid()],
  },
  // Nodes `b` and `c` reject entry `x`. If the proposal arrives again, `c` accepts it. So `x` may be committed although a
  // majority has rejected it.
  {
    name: 'rejections',
    founders: 'abc',
    concurrency: 1,
    before: [append('a', 'w')],
    appends: { a: ['x', 'z'] },
    rejects: { b: 'x', c: 'x' },
    relenting: 'c',
    lost: repairTypes,
    goals: [commits('noop for x'), insistsOn('a', 'x'), commits('x'), commits('z')],
  },
  // As above, but `b` also bids for leadership.
  {
    name: 'rejections in a duel',
    founders: 'abc',
    concurrency: 1,
    before: [append('a', 'w')],
    appends: { a: ['x'], b: ['y'] },
    rejects: { b: 'x', c: 'x' },
    relenting: 'c',
    lost: repairTypes,
    goals: [commits('noop for x'), insistsOn('a', 'x'), insistsOn('b', 'x'), commits('y')],
  },
  {
    name: 'crash of a candidate',
    founders: 'abc',
    concurrency: 1,
    appends: { a: ['x', 'z'] },
    crashes: 1,
    faulty: 'a',
    slow: 'a',
    lost: repairTypes,
    goals: [crashes('a', 'log'), bidsAgain('a')],
  },
  {
    name: 'crash of a leader',
    founders: 'abc',
    concurrency: 1,
    before: [append('a', 'w')],
    appends: { a: ['x'], b: ['y'] },
    crashes: 1,
    faulty: 'a',
    slow: 'a',
    lost: repairTypes,
    goals: [crashes('a', 'log'), proposes('b', 'x')],
  },
  {
    name: 'crash of a voter',
    founders: 'abc',
    concurrency: 1,
    before: [append('a', 'w')],
    appends: { a: ['x'], b: ['y'] },
    crashes: 1,
    faulty: 'c',
    slow: 'c',
    lost: repairTypes,
    goals: [crashes('c', 'log'), promisesAgain('c')],
  },
  {
    name: 'snapshot',
    founders: 'abc',
    concurrency: 2,
    before: [append('a', 'w')],
    appends: { a: ['x'], b: ['y'] },
    crashes: 1,
    snapshots: 1,
    faulty: 'c',
    slow: 'c',
    lost: repairTypes,
    goals: [crashes('c', 'snapshot'), promisesAgain('c')],
  },
  {
    name: 'timers',
    founders: 'abc',
    concurrency: 1,
    before: [append('a', 'w')],
    appends: { a: ['x'], b: ['y'] },
    wakes: 3,
    lost: repairTypes,
    goals: [repeats('a'), bidsAgain('a')],
  },
  // Node `d` is already a learner, and its incarnation is in the log. The membership change replaces `c` with `d`.
  {
    name: 'membership',
    founders: 'abc',
    newcomers: 'd',
    concurrency: 2,
    before: [append('a', '?d'), { at: 'd', does: 'start' }, { at: 'd', does: 'wake' }, { at: 'd', does: 'wake' }],
    appends: { a: ['~cd', 'x'], b: ['y'] },
    lost: without(repairTypes, 'fetch', 'entries'),
    goals: [
      promises('d1'),
      accepts('d1'),
      leadsUpTo('b', 'c', 'd'),
      leadsAcross('a', 'c', 'd'),
      leadsAcross('b', 'c', 'd'),
    ],
  },
  // Node `c` may lose its data at any time. Node `a`, which leads from the beginning, then appends the `rejoin` entry.
  {
    name: 'lost memory',
    founders: 'abc',
    concurrency: 1,
    before: [append('a', 'w')],
    appends: { b: ['y'] },
    losses: 1,
    faulty: 'c',
    wakes: 1,
    wakers: 'c',
    lost: without(repairTypes, 'fetch', 'entries', 'founded'),
    goals: [losesMemory('c'), commits('rejoin c c2 0'), promises('c2'), accepts('c2')],
  },
  // Node `c` made a promise to `b`, and then lost its data. This promise is still on its way. Node `c` has also requested a
  // `rejoin` entry, but this request has not reached `a` yet.
  {
    name: 'old promise',
    founders: 'abc',
    concurrency: 1,
    before: [append('a', 'w'), append('b', 'y', 'c'), { at: 'c', does: 'lose' }, ...requestRejoin('c')],
    appends: { a: ['x'] },
    lost: without(repairTypes, 'fetch', 'entries'),
    goals: [commits('rejoin c c2 0'), promises('c2'), accepts('c2'), acceptsBelow('c2', 'c1')],
  },
  // Node `c` accepted an entry, and then lost its data. The acceptance is still on its way. The new incarnation may vote only in
  // rounds that enter the window once the `rejoin` entry is applied.
  {
    name: 'rejoin',
    founders: 'abc',
    concurrency: 2,
    before: [append('a', 'w'), append('a', 'v', 'c'), { at: 'c', does: 'lose' }, ...requestRejoin('c')],
    appends: { a: ['x'], b: ['y'] },
    lost: without(repairTypes, 'fetch', 'entries'),
    goals: [commits('rejoin c c2 0'), promises('c2'), accepts('c2')],
  },
  // Node `c` is removed from a cluster of two, loses its data, and comes back. Its former incarnation must not count (H76).
  {
    name: 'return',
    founders: 'ac',
    concurrency: 1,
    before: [append('a', 'w'), append('a', '-c')],
    appends: { a: ['+c', 'x'] },
    losses: 1,
    faulty: 'c',
    wakes: 3,
    wakers: 'c',
    lost: without(repairTypes, 'fetch', 'entries', 'founded'),
    goals: [losesMemory('c'), commitsWith(1, '+c'), promises('c2'), accepts('c2'), leadsOver('a', 'c2', 'c1')],
  },
  // As above, but in a cluster of four, and `b` also bids for leadership. Node `c` has already asked for a `rejoin` entry.
  {
    name: 'return to four',
    founders: 'abcd',
    concurrency: 1,
    before: [
      append('a', 'w'),
      append('a', '-c'),
      { at: 'c', does: 'lose' },
      append('a', '+c'),
      { at: 'c', does: 'wake' },
      { at: 'c', does: 'wake', reaches: 'bcd' },
    ],
    appends: { a: ['x'], b: ['y'] },
    lost: without(repairTypes, 'fetch', 'entries'),
    goals: [commitsWith(2, '+c'), promises('c2'), accepts('c2'), leadsOver('a', 'c2', 'c1')],
  },
  // Node `c` asks for a `rejoin` entry. Then it is removed, may lose its disk, and is added again. The late request must not
  // count for the new member (P11).
  {
    name: 'late request',
    founders: 'ab',
    newcomers: 'c',
    concurrency: 1,
    before: [{ at: 'c', does: 'start' }, append('a', '+c'), { at: 'c', does: 'wake', reaches: 'bc' }],
    appends: { a: ['-c +c2'] },
    losses: 1,
    faulty: 'c',
    lost: without(repairTypes, 'fetch', 'entries', 'founded'),
    goals: [commitsAfter('rejoin c c1 1', '+c2'), accepts('c1'), losesMemory('c'), accepts('c2')],
  },
  // Process `C` starts with a copy of `c`'s disk, under the same id. Only one of the two processes may vote (P15).
  {
    name: 'copied disk',
    founders: 'abc',
    concurrency: 1,
    before: [append('a', 'w')],
    copies: 'C',
    appends: { a: ['x'], b: ['y'] },
    wakes: 2,
    wakers: 'C',
    lost: repairTypes,
    goals: [yields('C1'), promisesAgain('c'), proposes('b', 'x')],
  },
  // Process `A` starts with a copy of `a`'s disk. No other node has seen a vote from `a`, because a candidate or leader does not send its
  // own votes. If neither process has voted yet, either one may end.
  {
    name: 'copied leader',
    founders: 'abc',
    concurrency: 1,
    copies: 'A',
    appends: { a: ['x'], A: ['y'] },
    wakes: 2,
    wakers: 'A',
    lost: repairTypes,
    goals: [yields('A1'), yields('a1'), commits('x'), commits('y')],
  },
  // Another cluster has the same name and the same ids. None of its messages may have an effect (P13).
  {
    name: 'two clusters',
    founders: 'abc',
    concurrency: 1,
    strangers: [append('b', 'v'), append('c', 'u')],
    appends: { a: ['x', 'z'] },
    lost: repairTypes,
    goals: [reports('a', 'another cluster'), commits('z')],
  },
  // Node `c` has just lost its disk, and receives messages from another cluster with the same name and the same ids (P13).
  {
    name: 'lost disk beside another cluster',
    founders: 'abc',
    concurrency: 1,
    before: [append('a', 'w'), { at: 'c', does: 'lose', reaches: 'c' }],
    strangers: [append('b', 'v'), { at: 'c', does: 'lose' }],
    appends: { a: ['x'] },
    lost: without(repairTypes, 'fetch', 'entries', 'founded'),
    goals: [commits('rejoin c c2 0'), accepts('c2')],
  },
];
