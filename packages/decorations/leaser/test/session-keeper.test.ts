// Goal: a lease session keeps the order of the calls, and leaves no claim behind, even if appends fail. Method: one lease session. The
// test decides which entries fail and which are applied.
import { DisorientedError, InvalidError } from '@paxakos/core';
import { flushMicrotasks } from '@paxakos/testing';
import test from 'ava';
import type { LeaseEntry } from '../src/index.ts';
import { entryOf } from './lease-entries.ts';
import { SoloSession } from './solo-session.ts';

/** Returns the types and claims of the entries that were appended since the last call. */
function news({ appended }: SoloSession): readonly string[] {
  return appended.splice(0).map((entry) => {
    if (entry.type === 'lease/take') return `take ${entry.claims.map(({ claim }) => claim).join()}`;
    return entry.type === 'lease/release' ? `release ${entry.claims.join()}` : entry.type;
  });
}

test('SessionKeeper: claims that are made while an entry is in flight share the next entry, in call order', async (t) => {
  const solo = new SoloSession();
  const one = solo.take('one');
  await flushMicrotasks();
  for (const claim of ['two', 'three', 'four']) void solo.take(claim);
  await flushMicrotasks();
  const [first] = solo.appended as [LeaseEntry];
  t.deepEqual(news(solo), ['take one']);
  solo.apply(first);
  t.true((await one).isHeld);
  t.deepEqual(news(solo), ['take two,three,four']);
});

test('SessionKeeper: claims from a failed append are retried at the next renewal, ahead of newer claims', async (t) => {
  const solo = new SoloSession();
  solo.errorOf = () => new DisorientedError('none');
  void solo.take('one');
  await flushMicrotasks();
  void solo.take('two');
  solo.errorOf = () => undefined;
  solo.pass(1_000);
  t.deepEqual(news(solo), ['take one', 'take one,two']);
});

test('SessionKeeper: if an append with several claims is refused, only the offending claim fails', async (t) => {
  const solo = new SoloSession();
  const isWrong = (entry: LeaseEntry): boolean =>
    entry.type === 'lease/take' && entry.claims.some(({ claim }) => claim === 'wrong');
  solo.errorOf = (entry) => (isWrong(entry) ? new InvalidError('entry', 1, 'append a smaller one') : undefined);
  const [one, wrong, three] = ['one', 'wrong', 'three'].map((claim) => solo.take(claim, [claim]));
  await flushMicrotasks();
  solo.applyLast();
  await t.throwsAsync(wrong as never, { code: 'PAXAKOS_INVALID' });
  solo.applyLast();
  t.true((await one)?.isHeld);
  t.true((await three)?.isHeld);
  t.deepEqual(news(solo), ['take one,wrong,three', 'take one', 'take wrong', 'take three']);
});

test('SessionKeeper: if the release of a lease fails, the next renewal releases it', async (t) => {
  const solo = new SoloSession();
  const taking = [solo.take('one', ['x']), solo.take('two', ['y'])];
  await flushMicrotasks();
  solo.applyLast();
  const [one] = await Promise.all(taking);
  solo.errorOf = () => new Error('nobody knows whether the entry was committed');
  await one?.release();
  solo.errorOf = () => undefined;
  t.is(solo.table.size, 2);
  news(solo);
  solo.pass(1_000);
  t.deepEqual(news(solo), ['lease/extend', 'release one']);
});

test('SessionKeeper: releases a claim that a late entry recreates after the call has ended', async (t) => {
  const solo = new SoloSession();
  const taking = [solo.take('one', ['x']), solo.take('two', ['y'])];
  await flushMicrotasks();
  const [late] = solo.appended as [LeaseEntry];
  solo.applyLast();
  const [one] = await Promise.all(taking);
  await one?.release();
  solo.applyLast();
  t.is(solo.table.size, 1);
  news(solo);
  solo.apply(late);
  t.is(solo.table.size, 2);
  t.deepEqual(news(solo), ['release one']);
});

test('SessionKeeper: if the session is cleared, its leases are lost together, and its waiting claims queue up again', async (t) => {
  const solo = new SoloSession();
  const held = [solo.take('one', ['x']), solo.take('two', ['y'])];
  void solo.take('three', ['x']);
  void solo.take('four', ['x']);
  await flushMicrotasks();
  solo.applyLast();
  const [one, two] = await Promise.all(held);
  const seen: unknown[] = [];
  one?.signal.addEventListener('abort', () => seen.push(two?.isHeld, two?.signal.aborted));
  news(solo);
  solo.apply(entryOf({ type: 'lease/end', session: solo.keeper.session }));
  t.deepEqual(seen, [false, true]);
  void solo.take('five', ['x']);
  await flushMicrotasks();
  t.deepEqual(news(solo), ['take three,four,five']);
});

test('SessionKeeper: an entry that the table ignores does not extend the leases', async (t) => {
  const solo = new SoloSession();
  const taking = solo.take('one');
  await flushMicrotasks();
  solo.applyLast();
  const lease = await taking;
  const { expiresAt } = lease;
  solo.pass(900);
  const malformed = solo.take('two', []);
  await flushMicrotasks();
  solo.applyLast();
  await t.throwsAsync(malformed);
  t.is(lease.expiresAt, expiresAt);
});

test('SessionKeeper: refused claims do not delay the renewal of other leases', async (t) => {
  const solo = new SoloSession();
  const taking = solo.take('one');
  await flushMicrotasks();
  solo.applyLast();
  const lease = await taking;
  solo.errorOf = ({ type }) => (type === 'lease/take' ? new InvalidError('entry', 1, 'append another one') : undefined);
  for (let turn = 0; turn < 4; turn += 1) {
    await t.throwsAsync(solo.take(`wrong ${turn}`), { code: 'PAXAKOS_INVALID' });
    solo.pass(900);
    for (const entry of solo.appended.splice(0)) if (entry.type === 'lease/extend') solo.apply(entry);
  }
  t.true(lease.isHeld);
});
