// Goal: the floor never passes a request whose answer the sender needs, and a poll knows how late it is.
// Method: random calls, compared with a simple model; a virtual clock.
import { TestClock } from '@paxakos/testing';
import test from 'ava';
import * as fc from 'fast-check';
import { Outbox } from '../src/index.ts';

function outboxOf(last = 0) {
  const clock = new TestClock();
  const own = clock.view();
  const polls: number[] = [];
  const poll = (lateMs: number): void => void polls.push(lateMs);
  const outbox = new Outbox<boolean>({ clock: own, last, pollMs: () => 100, poll, isRemembered: (is) => is });
  return { clock, own, polls, outbox };
}

test('Outbox: the floor is the first open request that the receiver remembers, and no id is used twice', async (t) => {
  const steps = fc.array(fc.oneof(fc.boolean(), fc.integer({ min: 1, max: 20 })), { maxLength: 60 });
  const check = (taken: readonly (boolean | number)[], first: number): void => {
    const { outbox } = outboxOf(first);
    const open = new Map<number, boolean>();
    let last = first;
    for (const step of taken) {
      if (typeof step === 'number') t.is(outbox.delete(first + step), open.delete(first + step));
      else {
        last += 1;
        open.set(last, step);
        t.is(outbox.add(step), last);
      }
      const floor = [...open].find(([, isRemembered]) => isRemembered)?.[0] ?? last + 1;
      t.deepEqual([outbox.floor, outbox.last, [...outbox.open]], [floor, last, [...open]]);
    }
  };
  await fc.assert(fc.property(steps, fc.constantFrom(0, 2 ** 47), check), { numRuns: 200, seed: 1 });
});

test('Outbox: polls once for any number of calls, and not after a cancellation', async (t) => {
  const { clock, outbox, polls } = outboxOf();
  outbox.pollLater();
  await clock.pass(99);
  outbox.pollLater();
  t.deepEqual(polls, []);
  await clock.pass(1_000);
  t.deepEqual(polls, [0]);
  outbox.pollLater();
  outbox.cancelPoll();
  outbox.pollNow();
  await clock.pass(1_000);
  t.deepEqual(polls, [0]);
});

test('Outbox: an early poll replaces the scheduled one, and a late one reports its delay', async (t) => {
  const { clock, own, outbox, polls } = outboxOf();
  outbox.pollLater();
  outbox.pollNow();
  await clock.pass(1_000);
  outbox.pollLater();
  own.freeze();
  await clock.pass(700);
  own.thaw();
  await clock.pass(0);
  t.deepEqual(polls, [0, 600]);
});
