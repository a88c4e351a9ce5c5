// Goal: before and after a lease read, the reader checks the mandate, the rounds that it covers, the applied rounds and the time.
// Method: a reader without a node; the test sets the facts that the reader checks.

import type { ReadFunction } from '@paxakos/core';
import type { MandateSeen } from '@paxakos/core/internal';
import test from 'ava';
import { DualClock } from '../src/dual-clock.ts';
import { LeaseHolder } from '../src/lease-holder.ts';
import { LeaseReader } from '../src/lease-reader.ts';

const number = { counter: 1, node: 'a', life: 'a1' };

/** Returns the reader of a leader in a cluster of one node, and the facts that the reader checks. A test can change these facts. */
function readerOf() {
  const listeners = new Set<() => void>();
  const context = {
    mandate: { number, holdsThrough: 9, inheritedThrough: 3, supportedAt: 0 } as MandateSeen | undefined,
    applied: 5,
    committed: 5,
    incarnations: [['a', 'a1']] as (readonly [string, string])[],
    wake: () => {
      for (const listener of listeners) listener();
    },
    waiting: listeners,
  };
  const clock = { now: () => 0, after: () => () => {} };
  const host = {
    node: {
      status: 'leading',
      leader: 'a',
      on: (_: string, listener: () => void) => {
        listeners.add(listener);
        return () => listeners.delete(listener);
      },
    },
    clock,
    mandate: () => context.mandate,
    openRounds: () => {
      const incarnations = new Map(context.incarnations);
      const cluster = { from: 1, members: context.incarnations.map(([id]) => ({ id })), incarnations };
      return { from: context.applied + 1, to: 9, committed: context.committed, clusters: [cluster] };
    },
  };
  const self = { id: 'a', incarnation: 'a1' };
  const leaseHolder = new LeaseHolder({
    self,
    time: new DualClock(clock, undefined, 1, 1),
    ratioMax: 1,
    measures: false,
  });
  return { context, reader: new LeaseReader(host as never, leaseHolder) };
}

const below: ReadFunction = async (fn) => fn(undefined, 0, 'stale');

test('LeaseReader: reads while this node leads with a valid lease', async (t) => {
  const { reader } = readerOf();
  t.is(await reader.read(below, () => 7, { consistency: 'lease' }, false), 7);
  t.is(reader.remainingMs(false), Number.POSITIVE_INFINITY);
});

test('H19: LeaseReader refuses reads while the mandate does not cover every open round', async (t) => {
  const { reader, context } = readerOf();
  context.mandate = { number, holdsThrough: 8, inheritedThrough: 3, supportedAt: 0 };
  for (const isLax of [false, true])
    await t.throwsAsync(
      reader.read(below, () => 7, { consistency: 'lease' }, isLax),
      { message: /entries of earlier leaders/ },
    );
  t.is(reader.remainingMs(true), 0);
});

test('H19: LeaseReader waits until all inherited and committed rounds are applied', async (t) => {
  for (const [committed, inheritedThrough] of [
    [7, 3],
    [5, 7],
  ] as const) {
    const { reader, context } = readerOf();
    context.committed = committed;
    context.mandate = { number, holdsThrough: 9, inheritedThrough, supportedAt: 0 };
    let isRead = false;
    const read = reader
      .read(below, () => true, { consistency: 'lease' }, false)
      .then((value) => {
        isRead = value;
      });
    for (const applied of [5, 6]) {
      context.applied = applied;
      // Rounds that are committed after the call do not matter.
      context.committed = 9;
      context.wake();
      await Promise.resolve().then(() => {});
      t.false(isRead);
    }
    context.applied = 7;
    context.wake();
    await read;
    t.true(isRead);
    t.is(context.waiting.size, 0);
  }
});

test('H21: LeaseReader refuses a read if leadership is lost during the read, even if the node regains it', async (t) => {
  for (const mandate of [undefined, { number, holdsThrough: 9, inheritedThrough: 6, supportedAt: 0 }]) {
    const { reader, context } = readerOf();
    const slow: ReadFunction = async (fn) => {
      await Promise.resolve();
      context.mandate = mandate;
      return fn(undefined, 0, 'stale');
    };
    await t.throwsAsync(
      reader.read(slow, () => 7, { consistency: 'lease' }, false),
      { message: /^no master lease/ },
    );
  }
});

test('LeaseReader: refuses reads if the log contains a different incarnation of this node', async (t) => {
  const { reader, context } = readerOf();
  context.incarnations = [['a', 'a2']];
  const refused = await t.throwsAsync(reader.read(below, () => 7, { consistency: 'lease' }, false));
  t.like(refused, { code: 'PAXAKOS_NO_LEASE', reason: 'noMajority' });
});
