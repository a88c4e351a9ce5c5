// Goal: the simple model of rules P9 and P10 is correct. Method: examples that can be checked by hand, and random changes that
// are applied to both the model and the class `Window` of core. These two implementations share no code, and must derive the same
// voters.
import assert from 'node:assert/strict';
import type { Member, RoundNum } from '@paxakos/core/contracts';
import type { MemberChange } from '@paxakos/core/internal';
import { Window } from '@paxakos/core/internal/protocol';
import test from 'ava';
import * as fc from 'fast-check';
import { MembershipModel } from '../src/observe/membership-model.ts';

function foundingOf(ids: string, concurrency: number) {
  const members = ids.split('').map((id) => ({ id }));
  return { members, concurrency, incarnations: members.map(({ id }) => [id, `${id}1`] as const) };
}

/** Returns the incarnations that vote in each round, beginning with round 1. */
function votersOf(model: MembershipModel): string[] {
  return model.voters.slice(1).map((voters) => [...voters.values()].join(' '));
}

test('P9 new members govern from the first round after the current window', (t) => {
  const model = new MembershipModel(foundingOf('abc', 2));
  model.setMembers(1, [{ id: 'a' }, { id: 'b' }]);
  model.extend(1);
  t.deepEqual(votersOf(model), ['a1 b1 c1', 'a1 b1 c1', 'a1 b1']);
});

test("P10 a new voter's vote counts once its incarnation is in the log, and a learner never votes", (t) => {
  const model = new MembershipModel(foundingOf('abc', 1));
  model.setMembers(1, [{ id: 'a' }, { id: 'b' }, { id: 'c' }, { id: 'd' }, { id: 'e', votes: false }]);
  model.extend(1);
  t.false(model.rejoin(2, { node: 'd', incarnation: 'd1', since: 0 }));
  t.true(model.rejoin(2, { node: 'd', incarnation: 'd1', since: 1 }));
  t.true(model.rejoin(2, { node: 'e', incarnation: 'e1', since: 1 }));
  model.extend(2);
  t.deepEqual(votersOf(model), ['a1 b1 c1', 'a1 b1 c1', 'a1 b1 c1 d1']);
});

test('the old voters continue to vote until a majority of the new voters has an incarnation in the log', (t) => {
  const model = new MembershipModel(foundingOf('a', 1));
  model.setMembers(1, [{ id: 'b' }]);
  model.extend(1);
  model.rejoin(2, { node: 'b', incarnation: 'b1', since: 1 });
  model.extend(2);
  t.deepEqual(votersOf(model), ['a1', 'a1', 'b1']);
});

test('H76 the incarnation of a removed member does not count if the member comes back', (t) => {
  const model = new MembershipModel(foundingOf('ac', 1));
  model.change(1, { type: 'remove', node: 'c', since: 0, force: false });
  model.extend(1);
  model.change(2, { type: 'add', member: { id: 'c' } });
  model.extend(2);
  model.rejoin(3, { node: 'c', incarnation: 'c2', since: 2 });
  model.extend(3);
  t.deepEqual(votersOf(model), ['a1 c1', 'a1', 'a1', 'a1 c2']);
});

const ids = fc.constantFrom('a', 'b', 'c', 'd', 'e');
const members: fc.Arbitrary<Member> = fc
  .tuple(ids, fc.boolean())
  .map(([id, votes]) => (votes ? { id } : { id, votes }));
/** The number of rounds by which the appender's knowledge of the node's record is out of date. */
const lag = fc.option(fc.nat(3), { nil: undefined, freq: 4 });
const force = fc.boolean();

type Step =
  | { readonly type: 'rejoin'; readonly node: string; readonly lag: number | undefined }
  | { readonly type: 'setMembers'; readonly members: readonly Member[] }
  | { readonly type: 'change'; readonly change: Omit<MemberChange, 'since'>; readonly lag: number | undefined };

const changes: fc.Arbitrary<Omit<MemberChange, 'since'>> = fc.oneof(
  fc.record({ type: fc.constant('add' as const), member: members }),
  fc.record({ type: fc.constant('remove' as const), node: ids, force }),
  fc.record({ type: fc.constant('replace' as const), node: ids, member: members, force }),
  fc.record({ type: fc.constant('promote' as const), node: ids, force }),
  fc.record({ type: fc.constant('setConcurrency' as const), concurrency: fc.integer({ min: 1, max: 5 }) }),
);

const steps: fc.Arbitrary<Step> = fc.oneof(
  fc.record({ type: fc.constant('rejoin' as const), node: ids, lag }),
  fc.record({
    type: fc.constant('setMembers' as const),
    members: fc
      .uniqueArray(members, { selector: ({ id }) => id, minLength: 1 })
      .filter((list) => list.some(({ votes }) => votes !== false)),
  }),
  fc.record({ type: fc.constant('change' as const), change: changes, lag }),
);

function standingsOf(list: readonly Member[]): readonly (readonly [string, boolean])[] {
  return list.map(({ id, votes }) => [id, votes !== false]);
}

/** Applies one step to the model and to the window. */
function take(step: Step, round: RoundNum, model: MembershipModel, window: Window): void {
  const sinceOf = (node: string, behind = 0): RoundNum => Math.max(0, (window.factOf(node)?.since ?? 0) - behind);
  if (step.type === 'setMembers') {
    model.setMembers(round, step.members);
    window.setMembers(round, step.members);
  } else if (step.type === 'rejoin') {
    const rejoin = { node: step.node, incarnation: `${step.node}${round}`, since: sinceOf(step.node, step.lag) };
    model.rejoin(round, rejoin);
    window.rejoin(round, rejoin);
  } else {
    const node = 'node' in step.change ? (step.change.node as string) : '';
    const change = { ...step.change, since: sinceOf(node, step.lag) } as MemberChange;
    model.change(round, change);
    window.change(round, change);
  }
}

test("P9, P10 the model and core's window derive the same members, and the same voters for every round", async (t) => {
  const property = fc.property(fc.integer({ min: 1, max: 4 }), fc.array(steps, { maxLength: 40 }), (size, list) => {
    const founding = foundingOf('abcd'.slice(0, size), 2);
    const model = new MembershipModel(founding);
    const window = new Window();
    window.found(founding);
    for (const [index, step] of list.entries()) {
      const round = index + 1;
      take(step, round, model, window);
      model.extend(round);
      window.advance(round);
      assert.equal(model.reach, window.reach);
      assert.deepEqual(standingsOf(model.members), standingsOf(window.members));
      for (let next = round + 1; next <= model.reach; next += 1)
        assert.deepEqual(model.voters[next], window.epochOf(next)?.incarnations, `round ${next}`);
    }
  });
  await t.notThrowsAsync(() => fc.assert(property, { numRuns: 500 }));
});
