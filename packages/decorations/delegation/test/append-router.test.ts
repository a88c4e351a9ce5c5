// Goal: an append follows the bids for leadership, but does not follow them forever. Method: the test reports the bids to the router.
import {
  type AppendError,
  type AppendFunction,
  type Commit,
  type CoordNum,
  type DecorationHost,
  LostError,
} from '@paxakos/core/contracts';
import { flushMicrotasks, TestClock } from '@paxakos/testing';
import type { TrackLeadership } from '@paxakos/track-leadership';
import test from 'ava';
import { AppendRouter } from '../src/append-router.ts';
import type { AppendSender, EncodedAppend } from '../src/append-sender.ts';
import { AttemptWindow } from '../src/attempt-window.ts';
import { DelegatedAppend } from '../src/delegated-append.ts';
import { add } from './test-state.ts';

/** Returns the router of node `c`, which has just restarted. */
function routerOfC() {
  const seen = { stepDowns: 0, isBidding: false };
  const node = { id: 'c', status: 'following', committed: 1, members: { all: ['a', 'b', 'c'].map((id) => ({ id })) } };
  const host = {
    node,
    clock: new TestClock().view(),
    signal: new AbortController().signal,
    onEvent: (_type: 'init', listener: () => void) => listener(),
    isBidding: () => seen.isBidding,
    stepDown: () => {
      seen.stepDowns += 1;
    },
  } as unknown as DecorationHost;
  let listener = (_change: { readonly ranges: readonly { readonly number: CoordNum }[] }): void => {};
  const view = {
    leader: undefined as string | undefined,
    onChange: (given: typeof listener) => {
      listener = given;
    },
  };
  const router = new AppendRouter(host, { lax: view, strict: view } as unknown as TrackLeadership, undefined);
  /** Reports the greatest bid. A lagging node reports none. */
  const report = (number: CoordNum | undefined): void => {
    view.leader = number?.node;
    listener({ ranges: number === undefined ? [] : [{ number }] });
  };
  return { host, report, router, seen };
}

test('delegation: a node that lags for a moment does not take the same bid for a new one', async (t) => {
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

/** Returns a sender without sessions. */
function senderWith(parts: Pick<AppendSender, 'send'> & Partial<AppendSender>): AppendSender {
  const session = (): never => ({ next: () => undefined }) as never;
  const window = new AttemptWindow(new TestClock().view(), () => 2_000);
  return {
    pausing: new Set(),
    window,
    queuedBytesMax: 1,
    isGone: () => false,
    session,
    watch: () => () => {},
    ...parts,
  };
}

const encode = (): EncodedAppend => ({}) as EncodedAppend;

test('delegation: after five changes of the leader, the retry policy is asked, and learns that the effect is unknown', async (t) => {
  const { host, report, router } = routerOfC();
  let counter = 0;
  const bid = (): void => {
    counter += 1;
    report({ counter, node: counter % 2 === 0 ? 'a' : 'b', life: 'A' });
  };
  const sender = senderWith({
    async send({ peer }) {
      if (counter > 20) throw new Error('the append follows the bids without a limit');
      bid();
      return { type: 'left', error: new LostError('unknown', peer) };
    },
  });
  const asked: (readonly [number, AppendError['effect']])[] = [];
  const retry = ({ error }: { readonly error: AppendError }): undefined => void asked.push([counter - 1, error.effect]);
  const appendLocally = (): never => t.fail('the append must not make this node bid');
  bid();
  const append = new DelegatedAppend(sender, host, router, appendLocally, add(), { retry }, encode);
  t.like(await t.throwsAsync(append.run()), { effect: 'unknown' });
  t.deepEqual(asked, [[5, 'unknown']]);
});

test('delegation: if a delegatee knows of no leader, the append goes to the node that has bid since', async (t) => {
  const { host, report, router } = routerOfC();
  const commit = { round: 3 } as Commit<unknown>;
  const sender = senderWith({
    async send({ peer }) {
      if (peer === 'b') return { type: 'committed', commit };
      report({ counter: 2, node: 'b', life: 'B' });
      return { type: 'failed', error: new LostError('none', undefined) };
    },
  });
  const appendLocally = (): never => t.fail('the append must not make this node bid');
  report({ counter: 1, node: 'a', life: 'A' });
  t.is(await new DelegatedAppend(sender, host, router, appendLocally, add(), {}, encode).run(), commit);
});

test('delegation: an append whose first copy is applied does not retry its second copy', async (t) => {
  const { host, report, router, seen } = routerOfC();
  const first = { round: 3 } as Commit<unknown>;
  let apply = (): void => {};
  const sender = senderWith({
    watch(_append, found) {
      apply = () => found(first);
      return () => {};
    },
    async send({ peer }) {
      seen.isBidding = true;
      return { type: 'left', error: new LostError('unknown', peer) };
    },
  });
  const appendLocally: AppendFunction = (_entry, { retry }) => {
    const context = { attempts: 1, error: new LostError('unknown', undefined), elapsedMs: 0, random: () => 0 };
    t.is(retry?.(context), 10);
    apply();
    t.is(retry?.(context), undefined);
    return Promise.reject(context.error);
  };
  report({ counter: 1, node: 'a', life: 'A' });
  t.is(await new DelegatedAppend(sender, host, router, appendLocally, add(), { retry: () => 10 }, encode).run(), first);
});
