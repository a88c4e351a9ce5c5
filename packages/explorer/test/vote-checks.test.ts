// Goal: `VoteChecks` detects each kind of violation. Method: records and votes of one incarnation that each break one rule.
import type { CoordNum } from '@paxakos/core/contracts';
import type { DurableRecord } from '@paxakos/core/internal/protocol';
import test from 'ava';
import { entryOf } from '../src/entry-of.ts';
import { VoteChecks } from '../src/vote-checks.ts';

const number = (counter: number): CoordNum => ({ counter, node: 'b', life: 'b1' });
const promise = (counter: number): DurableRecord => ({ type: 'promise', number: number(counter) });
const accept = (counter: number, from: number): DurableRecord => {
  return { type: 'accept', number: number(counter), from, entries: [entryOf('x')] };
};
const proposal = (round: number, counter: number) => ({ round, number: number(counter), entry: entryOf('x') });

function checksAfter(...records: readonly DurableRecord[]): VoteChecks {
  const checks = new VoteChecks('a', 'a1', undefined);
  for (const record of records) checks.remember(record);
  return checks;
}

test('P1 a promise must not be sent before it is durable', (t) => {
  t.throws(() => checksAfter(promise(1)).checkVote('a1', number(2)), { message: /^P1/ });
  t.notThrows(() => checksAfter(promise(2)).checkVote('a1', number(2)));
});

test('P1 an acceptance must not be sent before it is durable', (t) => {
  t.throws(() => checksAfter(accept(2, 4)).checkAcceptance('a1', number(2), 4, 5), { message: /^P1/ });
  t.notThrows(() => checksAfter(accept(2, 4), accept(2, 5)).checkAcceptance('a1', number(2), 4, 5));
});

test('P2 a vote must not have a lower number than the one before', (t) => {
  const checks = checksAfter(promise(2));
  checks.checkVote('a1', number(2));
  t.throws(() => checks.checkVote('a1', number(1)), { message: /^P2/ });
});

test("P10 a vote must carry its node's incarnation", (t) => {
  t.throws(() => checksAfter(promise(1)).checkVote('a2', number(1)), { message: /^P10/ });
});

test('P3 a snapshot must keep the promise and the proposals accepted after its round', (t) => {
  const checks = checksAfter(promise(1), accept(2, 4), accept(2, 5));
  const snapshot = { promised: number(2), accepted: [proposal(5, 2)], round: 4 };
  t.notThrows(() => checks.checkSnapshot(snapshot));
  t.throws(() => checks.checkSnapshot({ ...snapshot, promised: number(1) }), { message: /^P3/ });
  t.throws(() => checks.checkSnapshot({ ...snapshot, accepted: [] }), { message: /^P3/ });
  t.throws(() => checks.checkSnapshot({ ...snapshot, accepted: [proposal(5, 1)] }), { message: /^P3/ });
});
