// Goal: an append follows the bids for leadership, but does not follow them forever. Method: the test reports the bids to the router.

import { type Commit, type CoordNum, LostError } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { flushMicrotasks, TestClock } from '@paxakos/testing';
import test from 'ava';
import { AppendRouter } from '../src/append-router.ts';
import { AttemptWindow } from '../src/attempt-window.ts';
import { type AttemptContext, DelegatedAttempt } from '../src/delegated-attempt.ts';
import type { RequestResult } from '../src/request.ts';
import { add } from './test-state.ts';

/** Returns the router of node `c`, which has just restarted. */
function routerOfC() {
  const seen = { stepDowns: 0, isBidding: false };
  const node = { id: 'c', status: 'following', committed: 1, members: { all: ['a', 'b', 'c'].map((id) => ({ id })) } };
  let listener = (): void => {};
  const likelyLeader = {
    onChange: (given: typeof listener) => {
      listener = given;
    },
  };
  const host = {
    node,
    likelyLeader,
    clock: new TestClock().view(),
    signal: new AbortController().signal,
    onEvent: (_type: 'init', listener: () => void) => listener(),
    isBidding: () => seen.isBidding,
    stepDown: () => {
      seen.stepDowns += 1;
    },
  } as unknown as InternalHost;
  const router = new AppendRouter(host, undefined);
  /** Reports the greatest bid, or that no leader is known for the moment. */
  const report = (number: CoordNum | undefined): void => {
    Object.assign(likelyLeader, { id: number?.node }, number && { lastBid: number });
    listener();
  };
  return { host, report, router, seen };
}

test('delegation: a node that loses sight of the leader for a moment does not take the same bid for a new one', async (t) => {
  const { report, router, seen } = routerOfC();
  const number = { counter: 1, node: 'a', life: 'A' };
  report(number);
  await flushMicrotasks();
  router.countLocalAttempt(1);
  report(undefined);
  report(number);
  await flushMicrotasks();
  t.is(seen.stepDowns, 0);
  report({ counter: 2, node: 'b', life: 'B' });
  await flushMicrotasks();
  t.is(seen.stepDowns, 1);
});

test('delegation: a restarted node does not guess the leader during its own bid', (t) => {
  const { router, seen } = routerOfC();
  t.like(router.next(add(), 0, undefined), { mustLead: true });
  seen.isBidding = true;
  t.is(router.next(add(), 0, undefined), undefined);
});

/** Begins an attempt whose delegatees give these answers. Resolves to its commit, and rejects with its error. */
function attemptWith(router: AppendRouter, answer: (peer: string) => RequestResult): Promise<Commit<unknown>> {
  const append = {
    value: add(),
    leadership: 'acquire',
    attempts: 0,
    isInDoubt: false,
    doubt: () => {
      append.isInDoubt = true;
    },
  };
  const around: AttemptContext = {
    failures: undefined,
    self: 'c',
    router,
    window: new AttemptWindow(new TestClock().view(), () => 2_000),
    queuedBytesMax: 1,
    local: {
      begin: () => {
        throw new Error('the append must not make this node bid');
      },
    },
    reaches: () => true,
    sparesLeader: () => true,
    commitOf: (round) => ({ round }) as Commit<unknown>,
    send(destination, _append, listener) {
      const result = answer(destination.peer);
      queueMicrotask(() => listener.onResult(destination, result));
      return { cancel: () => {}, drop: () => {} };
    },
  };
  return new Promise((onCommit, onFailure) => {
    new DelegatedAttempt(around, append as never, { onCommit, onFailure, onStall: () => undefined });
  });
}

test('delegation: after five changes of the leader, the retry policy is asked, and learns that the effect is unknown', async (t) => {
  const { report, router } = routerOfC();
  let counter = 0;
  const bid = (): void => {
    counter += 1;
    report({ counter, node: counter % 2 === 0 ? 'a' : 'b', life: 'A' });
  };
  bid();
  const attempt = attemptWith(router, (peer) => {
    if (counter > 20) throw new Error('the append follows the bids without a limit');
    bid();
    return { type: 'left', error: new LostError('unknown', peer) };
  });
  t.like(await t.throwsAsync(attempt), { code: 'PAXAKOS_LOST', effect: 'unknown' });
  t.is(counter - 1, 5);
});

test('delegation: if a delegatee knows of no leader, the append goes to the node that has bid since', async (t) => {
  const { report, router } = routerOfC();
  report({ counter: 1, node: 'a', life: 'A' });
  const commit = await attemptWith(router, (peer) => {
    if (peer === 'b') return { type: 'committed', round: 3 };
    report({ counter: 2, node: 'b', life: 'B' });
    return { type: 'failed', error: new LostError('none', undefined) };
  });
  t.is(commit.round, 3);
});
