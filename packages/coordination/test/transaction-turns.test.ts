// Goal: a node never has more open transactions than the cluster can remember outcomes for, and loses none of those that wait.
import { flushMicrotasks, TestClock } from '@paxakos/testing';
import test from 'ava';
import { TransactionTurns } from '../src/maps/transaction-turns.ts';

/** Begins transactions, and notes their numbers or the codes of their errors. */
function begin(turns: TransactionTurns, count: number): (number | string)[] {
  const results: (number | string)[] = [];
  const note = (result: number | string): void => void results.push(result);
  for (let left = count; left > 0; left -= 1)
    turns.begin().then(note, ({ code, effect }) => note(`${String(code)} ${String(effect)}`));
  return results;
}

test('TransactionTurns: starts up to 1,024 transactions, and admits the rest in order as the oldest open ones end', async (t) => {
  const turns = new TransactionTurns(new TestClock().view());
  const begun = begin(turns, 1_030);
  await flushMicrotasks();
  t.is(begun.length, 1_024);
  turns.end(2);
  await flushMicrotasks();
  t.is(begun.length, 1_024);
  t.is(turns.settled, 0);
  turns.end(1);
  await flushMicrotasks();
  t.deepEqual(begun.slice(1_024), [1_025, 1_026]);
  t.is(turns.settled, 2);
});

test('TransactionTurns: refuses a transaction if it has waited for 30 s, or if 65,536 others are waiting', async (t) => {
  const clock = new TestClock();
  const turns = new TransactionTurns(clock.view());
  const refusal = 'PAXAKOS_OVERLOADED none';
  begin(turns, 1_024);
  const waiting = begin(turns, 65_536);
  const refused = begin(turns, 1);
  await flushMicrotasks();
  t.deepEqual([waiting.length, refused], [0, [refusal]]);
  await clock.pass(30_000);
  turns.end(1);
  const late = begin(turns, 1);
  await flushMicrotasks();
  t.is(waiting.length, 65_536);
  t.is(waiting.at(-1), refusal);
  t.deepEqual(late, [1_025]);
});
