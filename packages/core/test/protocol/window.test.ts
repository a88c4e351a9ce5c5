import test from 'ava';
import * as fc from 'fast-check';
import type { Founding } from '../../src/contracts/index.ts';
import type { MemberChange } from '../../src/contracts/member-change.ts';
import type { Entry } from '../../src/contracts/message.ts';
import { Window } from '../../src/protocol/index.ts';
import { changeEntry, entryOf, idsIn, noop, systemEntries, textOf } from './support/entries.ts';
import { LogModel } from './support/log-model.ts';
import { TestState } from './support/test-state.ts';

const members = idsIn('abc').map((id) => ({ id }));
const founding: Founding = { members, concurrency: 3, incarnations: members.map(({ id }) => [id, `${id}1`] as const) };

const node = fc.constantFrom('a', 'b', 'c', 'd', 'e');
const member = fc.record({ id: node, votes: fc.constantFrom(undefined, false) }).map(({ id, votes }) => ({
  id,
  ...(votes === false && { votes }),
}));
const since = fc.integer({ min: 0, max: 12 });
const force = fc.boolean();
const change: fc.Arbitrary<MemberChange> = fc.oneof(
  fc.record({ type: fc.constant('add' as const), member }),
  fc.record({ type: fc.constantFrom('remove' as const, 'promote' as const), node, since, force }),
  fc.record({ type: fc.constant('replace' as const), node, member, since, force }),
  fc.record({ type: fc.constant('setAddress' as const), node, address: fc.constant('x') }),
  fc.record({ type: fc.constant('setConcurrency' as const), concurrency: fc.integer({ min: 1, max: 6 }) }),
);

const entries: fc.Arbitrary<Entry> = fc.oneof(
  fc.constantFrom(noop, entryOf('x')),
  fc.constantFrom('+a', '+d', '+e', '-a', '-b', '-d', '~cd', '~be').map((text) => entryOf(text)),
  fc.integer({ min: 1, max: 6 }).map((concurrency) => entryOf(`=${concurrency}`)),
  change.map((each) => changeEntry(each)),
  fc
    .tuple(node, fc.integer({ min: 1, max: 4 }), since)
    .map(([id, life, round]) => systemEntries.rejoin({ node: id, incarnation: `${id}${life}`, since: round })),
);

/** Applies one entry to the state and to the window. Returns true if the entry changed the members or the window. */
function apply(window: Window, state: TestState, round: number, entry: Entry): boolean {
  const set = systemEntries.changeOf(entry);
  const report = state.apply(round, entry);
  if (set === undefined && report === undefined) return false;
  if (round - 1 > window.applied) window.advance(round - 1);
  if (report?.members !== undefined) window.setMembers(round, report.members);
  if (report?.concurrency !== undefined) window.setConcurrency(report.concurrency);
  if (set !== undefined && 'type' in set) window.change(round, set);
  else if (set !== undefined) window.rejoin(round, set);
  window.advance(round);
  return true;
}

/** Applies the log to a window in batches, as a node does. `isEnd` returns whether a batch ends at a round. */
function windowAfter(log: readonly Entry[], isEnd: (round: number) => boolean, seen: (window: Window) => void): Window {
  const window = new Window();
  const state = new TestState(members, 3);
  window.found(founding);
  seen(window);
  log.forEach((entry, index) => {
    const round = index + 1;
    if (!apply(window, state, round, entry) && isEnd(round)) window.advance(round);
    seen(window);
  });
  if (window.applied < log.length) window.advance(log.length);
  seen(window);
  return window;
}

function votersIn(window: Window, round: number): string {
  const epoch = window.epochOf(round);
  return epoch === undefined ? '-' : [...epoch.incarnations.values()].sort().join();
}

test('P9, H29: the voters of each round depend only on the log, not on the batches in which it is applied', async (t) => {
  const alike = fc.property(fc.array(entries, { maxLength: 40 }), fc.array(fc.boolean()), (log, ends) => {
    const model = new LogModel(founding);
    for (const entry of log) model.apply(entry);
    const check = (window: Window): void => {
      for (let round = window.applied + 1; round <= window.reach; round += 1) {
        const expected = [...(model.votersOf(round)?.values() ?? [])].sort().join();
        const derived = votersIn(window, round);
        if (derived !== expected)
          throw new Error(`round ${round}: ${derived}, not ${expected}, after ${log.map(textOf).join(' ')}`);
      }
    };
    const batched = windowAfter(log, (round) => ends[round % Math.max(ends.length, 1)] === true, check);
    const single = windowAfter(log, () => true, check);
    if (batched.reach !== single.reach || batched.reach !== model.reach) throw new Error('the window ends differ');
  });
  await t.notThrowsAsync(() => fc.assert(alike, { numRuns: 1_000 }));
});

test('P9, H29: the end of the window never moves backwards, and the voters of a round never change', async (t) => {
  const steady = fc.property(fc.array(entries, { maxLength: 60 }), (log) => {
    let reach = 0;
    const governed = new Map<number, string>();
    windowAfter(
      log,
      () => true,
      (window) => {
        if (window.reach < reach) throw new Error(`the window ended at ${reach}, and now at ${window.reach}`);
        reach = window.reach;
        if (window.epochOf(reach + 1) !== undefined) throw new Error('a round beyond the window is governed');
        for (let round = window.applied + 1; round <= reach; round += 1) {
          const voters = votersIn(window, round);
          if (voters === '-' || voters === '') throw new Error(`round ${round} has no voters`);
          if ((governed.get(round) ?? voters) !== voters) throw new Error(`the voters of round ${round} changed`);
          governed.set(round, voters);
        }
      },
    );
  });
  await t.notThrowsAsync(() => fc.assert(steady, { numRuns: 1_000 }));
});

test('P9: a window that is restored from a snapshot behaves like the original', async (t) => {
  const alike = fc.property(fc.array(entries, { minLength: 2, maxLength: 40 }), fc.nat(), (log, at) => {
    const cut = 1 + (at % (log.length - 1));
    const whole = windowAfter(
      log,
      () => true,
      () => {},
    );
    const before = windowAfter(
      log.slice(0, cut),
      () => true,
      () => {},
    );
    const state = new TestState(members, 3);
    for (const [index, entry] of log.slice(0, cut).entries()) state.apply(index + 1, entry);
    const copy = new Window();
    copy.install(cut, before.facts);
    for (const [index, entry] of log.slice(cut).entries()) {
      const round = cut + index + 1;
      if (!apply(copy, state, round, entry)) copy.advance(round);
    }
    for (let round = log.length + 1; round <= whole.reach; round += 1)
      if (votersIn(copy, round) !== votersIn(whole, round)) throw new Error(`round ${round} differs`);
    return copy.reach === whole.reach && copy.isChanging === whole.isChanging;
  });
  await t.notThrowsAsync(() => fc.assert(alike, { numRuns: 500 }));
});

test('a learner cannot replace the sole voter, even if the change is forced', (t) => {
  const window = new Window();
  window.found({ ...founding, members: [{ id: 'a' }], incarnations: [['a', 'a1']] });
  const learner = { id: 'b', votes: false };
  t.is(window.change(1, { type: 'replace', node: 'a', member: learner, since: 0, force: true }), 'lastVoter');
});
