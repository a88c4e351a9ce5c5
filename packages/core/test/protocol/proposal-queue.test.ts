// Goal: the queue of waiting appends returns the first one that fits into a free round, and fails those whose rounds have passed.
// Method: make random calls, and compare the results with those of a simple list.
import test from 'ava';
import * as fc from 'fast-check';
import type { RoundNum, RoundRange } from '../../src/contracts/index.ts';
import { RoundSet } from '../../src/protocol/collections/round-set.ts';
import { defaultTuning } from '../../src/protocol/index.ts';
import { ProposalQueue } from '../../src/protocol/lead/proposal-queue.ts';
import { EffectBuffer } from '../../src/protocol/state/effect-buffer.ts';
import type { SharedState } from '../../src/protocol/state/shared-state.ts';
import { entryOf } from './support/entries.ts';

const last = 8;
const number = { counter: 1, node: 'a', life: 'A1' };
const { attemptMs } = defaultTuning;

interface Waiting {
  readonly key: number;
  readonly rounds: RoundRange | undefined;
  readonly deadline: number;
}

/** A simple implementation of the queue, which looks at every append. */
class ListedQueue {
  waiting: Waiting[] = [];
  readonly failed: number[] = [];

  /** Returns the key and the round of the next append that can be placed. */
  take(round: RoundNum, through: RoundNum, isFree: (round: RoundNum) => boolean): string {
    for (const item of this.waiting) {
      const { from, to } = item.rounds ?? { from: round, to: Number.POSITIVE_INFINITY };
      const end = Math.min(to, through);
      let place = Math.max(round, from);
      while (place <= end && !isFree(place)) place += 1;
      if (place > end && place <= to) continue;
      this.remove(item.key);
      if (place <= end) return `${item.key} in ${place}`;
      this.failed.push(item.key);
    }
    return 'none';
  }

  remove(key: number): void {
    this.waiting = this.waiting.filter((item) => item.key !== key);
  }
}

const round = fc.integer({ min: 1, max: last });
const range = fc.tuple(round, round).map(([a, b]) => ({ from: Math.min(a, b), to: Math.max(a, b) }));
const step = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({ type: fc.constant('add' as const), rounds: fc.option(range, { nil: undefined }) }),
  },
  {
    weight: 6,
    arbitrary: fc.record({ type: fc.constant('take' as const), through: fc.integer({ min: 0, max: last }) }),
  },
  { weight: 2, arbitrary: fc.record({ type: fc.constant('learn' as const), round }) },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('abandon' as const), key: fc.integer({ min: 1, max: 40 }) }) },
  {
    weight: 1,
    arbitrary: fc.record({ type: fc.constant('pass' as const), ms: fc.integer({ min: 0, max: attemptMs }) }),
  },
);

test('ProposalQueue: takes the first append that fits into a free round, and fails those whose rounds have passed', async (t) => {
  const alike = fc.property(fc.array(step, { minLength: 20, maxLength: 60 }), (steps) => {
    const effects = new EffectBuffer();
    const shared = { effects, now: 0, learner: { committed: 0 }, settings: { tuning: defaultTuning } };
    const queue = new ProposalQueue(shared as unknown as SharedState);
    const listed = new ListedQueue();
    const taken = new RoundSet();
    let key = 0;
    for (const each of steps) {
      if (each.type === 'add') {
        key += 1;
        const { rounds } = each;
        queue.add({ key, entry: entryOf(`x${key}`), rounds, leadership: 'acquire' });
        listed.waiting.push({ key, rounds, deadline: shared.now + attemptMs });
      } else if (each.type === 'take') {
        const first = taken.firstMissing(1);
        const expected = listed.take(first, each.through, (free) => !taken.has(free));
        const item = queue.takeFor(first, { number, through: each.through }, taken);
        const place = item?.placed ?? 0;
        if ((item === undefined ? 'none' : `${item.key} in ${place}`) !== expected) throw new Error(`not ${expected}`);
        if (item !== undefined) taken.add(place);
        // Commit the append immediately, so that it cannot become overdue.
        if (item !== undefined) queue.learned({ from: place, number, entries: [item.entry] });
      } else if (each.type === 'learn') {
        taken.add(each.round);
      } else if (each.type === 'abandon') {
        if (listed.waiting.some((item) => item.key === each.key)) {
          listed.remove(each.key);
          queue.abandon(each.key);
          listed.failed.push(each.key);
        }
      } else {
        shared.now += each.ms;
        for (const { deadline, key: late } of listed.waiting) {
          if (deadline > shared.now) continue;
          listed.remove(late);
          listed.failed.push(late);
        }
        queue.failOverdue(() => ({ code: 'lost', effect: 'none', leader: undefined }));
      }
      if (queue.waiting !== listed.waiting.length) throw new Error(`${queue.waiting} wait`);
      if (queue.deadline !== Math.min(Number.POSITIVE_INFINITY, ...listed.waiting.map(({ deadline }) => deadline)))
        throw new Error(`the deadline is ${queue.deadline}`);
    }
    const failed = effects
      .end()
      .flatMap((effect) => (effect.type === 'settle' && effect.settlement.type === 'failed' ? [effect.key] : []));
    if (failed.join() !== listed.failed.join()) throw new Error(`${failed.join()} failed, not ${listed.failed.join()}`);
  });
  await t.notThrowsAsync(() => fc.assert(alike, { numRuns: 1_000 }));
});

test('ProposalQueue: appends that wait for later rounds do not keep the log from reaching those rounds', (t) => {
  const shared = {
    effects: new EffectBuffer(),
    now: 0,
    learner: { committed: 3 },
    settings: { tuning: { ...defaultTuning, queuedBytesMax: 1 } },
    writes: { isBusy: false },
  };
  const queue = new ProposalQueue(shared as unknown as SharedState);
  const accepts = (key: number, rounds?: RoundRange): boolean => {
    const { waiting } = queue;
    queue.add({ key, entry: entryOf(`x${key}`), rounds, leadership: 'acquire' });
    return queue.waiting > waiting;
  };
  t.true(accepts(1, { from: 6, to: 6 }));
  t.false(accepts(2, { from: 5, to: 9 }));
  // Only one append at a time may exceed the limit.
  t.true(accepts(3));
  t.false(accepts(4));
  const taken = new RoundSet();
  for (const round of [1, 2, 3]) taken.add(round);
  t.is(queue.takeFor(4, { number, through: 5 }, taken)?.key, 3);
  t.true(accepts(5, { from: 4, to: 5 }));
  t.false(accepts(6));
});
