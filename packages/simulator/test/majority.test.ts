// Goal: a run in which only a majority heals asks neither too little nor too much of it. Method: scripted appends, promises and voters.
import test from 'ava';
import type { Host } from '../src/cluster/host.ts';
import { IncarnationTracker } from '../src/cluster/incarnation-tracker.ts';
import { MajorityWatch } from '../src/run/majority-watch.ts';

const hostOf = (id: string, more: object = {}): Host =>
  ({ id, incarnation: id, safelyCommitted: 1, node: { status: 'following', round: 7 }, ...more }) as never;

interface Script {
  readonly roundMs?: number;
  /** The last second in which b appends. Node a always appends, and c never does. */
  readonly appendsUntil?: number;
  /** Returns the candidate of the bid in this second, and then the nodes that promise. */
  readonly bid?: (second: number) => string;
  /** Returns true if c, whose links are lossy, leads in this second. */
  readonly leads?: (second: number) => boolean;
}

/** Returns the verdict on the majority of a and b. */
function verdictOf({ appendsUntil = Number.POSITIVE_INFINITY, bid = () => '', leads, roundMs = 0 }: Script): string {
  const [a, b, scheduler] = [hostOf('a'), hostOf('b', { isStranded: true }), { now: 0 }];
  const lossy = { status: 'following' };
  const c = hostOf('c', { node: lossy });
  const watch = new MajorityWatch({ scheduler, memberHosts: [a, b, c] } as never, [a, b], roundMs, c);
  for (let second = 1; ; second += 1) {
    scheduler.now = second * 1_000;
    lossy.status = leads?.(second) ? 'leading' : 'following';
    for (const host of second > appendsUntil ? [a] : [a, b]) watch.appended(host);
    const [node, ...voters] = bid(second);
    const message = { type: 'promise', number: { counter: second, node, life: 'life' } };
    for (const voter of voters) watch.see({ type: 'sent', life: { node: voter }, message } as never);
    const verdict = watch.look() ?? (watch.isOver ? 'passed' : undefined);
    if (verdict !== undefined) return `${second} s: ${verdict}`;
  }
}

test('MajorityWatch: names a member that never appends, or stops, and gives a slow cluster more time', (t) => {
  t.is(verdictOf({}), '66 s: passed');
  t.regex(verdictOf({ appendsUntil: 0 }), /^61 s: no append has succeeded on b .* b needs a snapshot at round 7$/);
  t.regex(verdictOf({ appendsUntil: 20 }), /^36 s: no append has succeeded on b for 15000 ms/);
  t.regex(verdictOf({ appendsUntil: 20, roundMs: 3_000 }), /^66 s: no append has succeeded on b for 45000 ms/);
});

test('MajorityWatch: allows 4 elections in the judged minute, and any number before it or outside the majority', (t) => {
  const every = (seconds: number, nodes: string): Script => ({
    bid: (second) => (second % seconds === 0 ? nodes : ''),
  });
  t.is(verdictOf(every(15, 'cab')), '66 s: passed');
  for (const nodes of ['ab', 'ac', 'ca']) t.regex(verdictOf(every(12, nodes)), /^66 s: 5 elections in the last minute/);
  t.is(verdictOf(every(1, 'cd')), '66 s: passed');
  t.is(verdictOf({ bid: (second) => (second <= 6 ? 'ab' : '') }), '66 s: passed');
});

test('MajorityWatch: names a leader with lossy links that stays, or returns', (t) => {
  t.is(verdictOf({ leads: (second) => second <= 11 }), '66 s: passed');
  t.regex(verdictOf({ leads: () => true }), /^12 s: c leads after 12000 ms, although its links are lossy$/);
  t.regex(verdictOf({ leads: (second) => second === 40 }), /^40 s: c leads/);
});

test('canCommit: needs a majority of intact voters in each round that the nodes have not stored as committed', (t) => {
  const votersOf = (round: number) => new Map((round <= 2 ? ['a', 'b', 'c'] : ['a', 'b', 'd']).map((id) => [id, id]));
  const log = { isFoundedIn: () => true, model: { reach: 3, votersOf, nextVoters: votersOf(4) } };
  const canCommit = (...hosts: Host[]): boolean => {
    const all = [...hosts, hostOf('b', { incarnation: hosts.some(({ id }) => id === 'b') ? 'other' : 'b' })];
    return new IncarnationTracker({ hosts: all, log, plan: {}, duplicates: { processes: [] } } as never).canCommit(
      hosts,
    );
  };
  const a = hostOf('a');
  t.true(canCommit(a, hostOf('b')));
  t.false(canCommit(a, hostOf('b', { incarnation: 'new' })));
  t.false(canCommit(a, hostOf('c')));
  t.false(canCommit(a, hostOf('d')));
  t.true(canCommit(a, hostOf('d', { safelyCommitted: 2 })));
});
