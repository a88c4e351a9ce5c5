// Goal: all callers that wait for the outcome of an entry get the same outcome. Method: wait for the outcome before and after it
// is set.
import test from 'ava';
import { OutcomeSlot } from '../../src/internal/index.ts';

test('OutcomeSlot: every call to applied() resolves to the first outcome, even if the call comes before the outcome', async (t) => {
  const slot = new OutcomeSlot(7);
  t.is(slot.round, 7);
  const early = [slot.applied(), slot.applied()];
  slot.fill(undefined);
  slot.fill(2);
  slot.fail(new Error('late'));
  t.deepEqual(await Promise.all([...early, slot.applied()]), [undefined, undefined, undefined]);
});

test('OutcomeSlot: every call to applied() rejects with the error that was passed to fail()', async (t) => {
  const slot = new OutcomeSlot(1);
  const early = slot.applied();
  const error = new Error('no state');
  slot.fail(error);
  slot.fill(1);
  t.is(await t.throwsAsync(early), error);
  t.is(await t.throwsAsync(slot.applied()), error);
});

test('OutcomeSlot: fail() causes no unhandled rejection if applied() was never called', async (t) => {
  // AVA fails the run if a rejection is unhandled.
  new OutcomeSlot(1).fail(new Error('nobody waits'));
  await new Promise((resolve) => setImmediate(resolve));
  t.pass();
});
