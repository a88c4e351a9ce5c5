// Goal: a session with a delegatee draws the right conclusions from the answers and the silence of its peer.
// Method: the test takes the role of the peer.
import { AbortedError, type AppendError, jsonCodec } from '@paxakos/core';
import { flushMicrotasks, seeded, TestClock } from '@paxakos/testing';
import test from 'ava';
import { decodeDelegationMessage } from '../src/decode-delegation-message.ts';
import { DelegateeSession } from '../src/delegatee-session.ts';
import type { AnswerItem, DelegationMessage, RequestItem } from '../src/delegation-message.ts';
import type { Request, RequestResult } from '../src/request.ts';

const session = 'ab'.repeat(16);

function sessionOf() {
  const clock = new TestClock();
  const ownClock = clock.view();
  const sent: DelegationMessage[] = [];
  const channel = {
    send: (_: unknown, bytes: Uint8Array) => void sent.push(decodeDelegationMessage(bytes) as DelegationMessage),
    onMessage: () => {},
  };
  let isWanted = true;
  const delegateeSession = new DelegateeSession({
    peer: 'a',
    clock: ownClock,
    random: seeded(1),
    codec: jsonCodec,
    channel,
    info: () => ({ id: 'a' }),
    isStillWanted: () => isWanted,
    times: { resendMs: () => 200, answerMs: () => 2_000, cancelMs: () => 500 },
  });
  const results: RequestResult[] = [];
  const submit = (): Request => {
    const payload = jsonCodec.encode({ type: 'add', value: 1 });
    const item = {
      type: 'append',
      id: 0,
      leadership: 'acquire',
      mustLead: true,
      from: undefined,
      to: undefined,
      ticket: undefined,
      entryId: 'x',
      payload,
      isChange: false,
    } as const;
    const request: Request = {
      item,
      finish: (result) => results.push(result),
      id: 0,
      phase: 'waiting',
      sentAt: 0,
      resends: 0,
      floor: 0,
      error: undefined,
      endsAt: Number.POSITIVE_INFINITY,
    };
    delegateeSession.submit(request);
    return request;
  };
  return {
    clock,
    ownClock,
    delegateeSession,
    results,
    submit,
    unwant: () => {
      isWanted = false;
    },
    answer: (...items: AnswerItem[]) => delegateeSession.answers({ type: 'answers', session, items }),
    /** Returns the messages that were sent since the last call. `items` returns only their items. */
    said: () => sent.splice(0),
    items: () =>
      sent.splice(0).flatMap((message): readonly RequestItem[] => ('items' in message ? (message.items as never) : [])),
    /** Answers the greeting with a session. */
    welcome: async (): Promise<void> => {
      await flushMicrotasks();
      const [hello] = sent.splice(0);
      if (hello?.type !== 'hello') throw new Error('the session has not sent a hello');
      delegateeSession.welcome({ type: 'welcome', nonce: hello.nonce, session });
    },
  };
}

function errorOf(result: RequestResult | undefined): AppendError {
  if (result?.type !== 'failed') throw new Error(`the request has not failed: ${result?.type}`);
  return result.error as AppendError;
}

test('DelegateeSession: asks for a session until the peer opens one, and sends no request before that', async (t) => {
  const { clock, delegateeSession, said, submit, welcome } = sessionOf();
  submit();
  await clock.pass(450);
  const hellos = said();
  t.deepEqual(
    hellos.map(({ type }) => type),
    ['hello', 'hello', 'hello'],
  );
  t.is(new Set(hellos.map((hello) => JSON.stringify(hello))).size, 1);
  delegateeSession.welcome({ type: 'welcome', nonce: 'cd'.repeat(16), session });
  await clock.pass(200);
  await welcome();
  const [requests] = said();
  t.deepEqual(requests?.type === 'requests' && requests.items.map(({ id, type }) => [id, type]), [[1, 'append']]);
  delegateeSession.close((effect) => new AbortedError(effect, undefined));
});

test('DelegateeSession: an unsent request to a silent peer has no effect, and the peer counts as gone', async (t) => {
  const { clock, delegateeSession, results, submit } = sessionOf();
  submit();
  t.false(delegateeSession.isGone);
  await clock.pass(2_200);
  t.deepEqual(results, [{ type: 'unreached' }]);
  t.true(delegateeSession.isGone);
  t.true(delegateeSession.isIdle);
  await clock.pass(2_000);
  t.false(delegateeSession.isGone);
  // The peer is asked again, and has as much time as before.
  submit();
  await clock.pass(1_500);
  t.is(results.length, 1);
  await clock.pass(700);
  t.is(results.length, 2);
});

test('DelegateeSession: time that this process spends suspended does not count as silence from the peer', async (t) => {
  const { answer, clock, items, ownClock, results, submit, welcome } = sessionOf();
  submit();
  await welcome();
  await clock.pass(100);
  ownClock.freeze();
  await clock.pass(60_000);
  ownClock.thaw();
  items();
  await clock.pass(1_500);
  t.false(items().some(({ type }) => type === 'cancel'));
  answer({ type: 'committed', id: 1, round: 7 });
  t.deepEqual(results, [{ type: 'committed', round: 7 }]);

  submit();
  await clock.pass(2_300);
  t.true(items().some(({ type }) => type === 'cancel'));
  ownClock.freeze();
  await clock.pass(60_000);
  ownClock.thaw();
  await clock.pass(100);
  t.is(results.length, 1);
  await clock.pass(600);
  t.is(errorOf(results[1]).effect, 'unknown');
});

test('DelegateeSession: the effect is unknown if the peer has forgotten the request', async (t) => {
  const { answer, clock, results, submit, welcome } = sessionOf();
  submit();
  await welcome();
  answer({ type: 'forgotten', id: 1 });
  await clock.pass(400);
  t.is(results.length, 0);
  await clock.pass(400);
  t.is(errorOf(results[0]).effect, 'unknown');
});

test('DelegateeSession: resends a missing request up to eight times, and then cancels it', async (t) => {
  const { answer, clock, items, results, submit, welcome } = sessionOf();
  submit();
  await welcome();
  const [first] = items();
  for (let count = 0; count < 8; count += 1) {
    answer({ type: 'missing', id: 1 });
    t.deepEqual(items(), [first]);
  }
  answer({ type: 'missing', id: 1 });
  t.deepEqual(items(), [{ type: 'cancel', id: 1 }]);
  t.is(results.length, 0);
  answer({ type: 'failed', id: 1, error: { code: 'PAXAKOS_ABORTED', effect: 'none', message: 'refused' } });
  t.deepEqual(results, [{ type: 'unreached' }]);
  await clock.pass(1_000);
  t.deepEqual(items(), []);
});

test('DelegateeSession: once a resend is lost too, the request precedes each poll', async (t) => {
  const { answer, clock, items, said, submit, welcome } = sessionOf();
  submit();
  await welcome();
  const [first] = items();
  for (let count = 0; count < 2; count += 1) answer({ type: 'missing', id: 1 });
  items();
  await clock.pass(250);
  t.like(said(), [{ items: [first] }, { items: [{ type: 'again', id: 1 }] }]);
});

test('DelegateeSession: waits for resendMs after resending a request before asking for the result', async (t) => {
  const { answer, clock, items, submit, welcome } = sessionOf();
  submit();
  await welcome();
  const [first] = items();
  await clock.pass(250);
  t.deepEqual(items(), [{ type: 'again', id: 1 }]);
  await clock.pass(100);
  answer({ type: 'missing', id: 1 });
  t.deepEqual(items(), [first]);
  await clock.pass(190);
  t.deepEqual(items(), [], 'the question could overtake the request');
  // After that, the session asks for the result every `resendMs` until the peer answers.
  await clock.pass(500);
  t.deepEqual(items(), Array(3).fill({ type: 'again', id: 1 }));
  answer({ type: 'committed', id: 1, round: 1 });
});

test('DelegateeSession: ignores answers that belong to another session or to no request', async (t) => {
  const { clock, items, delegateeSession, results, submit, welcome } = sessionOf();
  submit();
  await welcome();
  const other = 'cd'.repeat(16);
  delegateeSession.answers({ type: 'answers', session: other, items: [{ type: 'committed', id: 1, round: 5 }] });
  delegateeSession.unknownSession(other);
  delegateeSession.answers({ type: 'answers', session, items: [{ type: 'committed', id: 9, round: 5 }] });
  t.is(results.length, 0);
  items();
  await clock.pass(250);
  t.deepEqual(items(), [{ type: 'again', id: 1 }]);
  delegateeSession.answers({ type: 'answers', session, items: [{ type: 'committed', id: 1, round: 5 }] });
  delegateeSession.answers({ type: 'answers', session, items: [{ type: 'committed', id: 1, round: 6 }] });
  t.deepEqual(results, [{ type: 'committed', round: 5 }]);
});

test('DelegateeSession: the floor in each message is the id of the first request that has no result yet', async (t) => {
  const { answer, clock, said, submit, welcome } = sessionOf();
  for (let count = 0; count < 3; count += 1) submit();
  await welcome();
  const floors = (): readonly unknown[] => said().map((message) => message.type === 'requests' && message.floor);
  t.deepEqual(floors(), [1]);
  answer({ type: 'committed', id: 2, round: 2 });
  await clock.pass(200);
  t.deepEqual(floors(), [1]);
  answer({ type: 'committed', id: 1, round: 1 });
  await clock.pass(200);
  t.deepEqual(floors(), [3]);
  answer({ type: 'committed', id: 3, round: 3 });
  submit();
  await flushMicrotasks();
  t.deepEqual(floors(), [4]);
});

test('DelegateeSession: at most 8,192 requests are in flight, and further ones wait', async (t) => {
  const { answer, items, submit, welcome } = sessionOf();
  for (let count = 0; count < 8_194; count += 1) submit();
  await welcome();
  t.is(items().length, 8_192);
  answer({ type: 'committed', id: 1, round: 1 });
  t.deepEqual(
    items().map(({ id }) => id),
    [8_193],
  );
});

test('DelegateeSession: a new session uses new ids, and the effect of the old requests stays unknown', async (t) => {
  const { clock, items, delegateeSession, results, submit, welcome } = sessionOf();
  submit();
  await welcome();
  items();
  delegateeSession.unknownSession(session);
  submit();
  await flushMicrotasks();
  await welcome();
  t.deepEqual(
    items().map(({ id }) => id),
    [2],
  );
  delegateeSession.answers({ type: 'answers', session, items: [{ type: 'committed', id: 2, round: 9 }] });
  await clock.pass(800);
  t.is(results[0]?.type, 'committed');
  t.is(errorOf(results[1]).effect, 'unknown');
});

test('DelegateeSession: after a long silence, checks that the peer is running before it sends a request', async (t) => {
  const { answer, clock, said, submit, welcome } = sessionOf();
  submit();
  await welcome();
  answer({ type: 'committed', id: 1, round: 1 });
  said();
  await clock.pass(10_500);
  submit();
  await flushMicrotasks();
  t.deepEqual(said(), [{ type: 'requests', session, floor: 2, items: [] }]);
  answer();
  t.is(said().length, 1);
  answer({ type: 'committed', id: 2, round: 2 });
});

test('DelegateeSession: a request that has not been sent yet can move to a new leader', async (t) => {
  const { clock, results, submit, unwant } = sessionOf();
  submit();
  await clock.pass(100);
  unwant();
  await clock.pass(110);
  t.deepEqual(results, [{ type: 'moved' }]);
});

test('DelegateeSession: a sent request stays with its peer while the peer answers, even if another node leads', async (t) => {
  const { answer, clock, items, results, submit, unwant, welcome } = sessionOf();
  submit();
  await welcome();
  unwant();
  for (let count = 0; count < 30; count += 1) {
    await clock.pass(190);
    answer();
  }
  t.false(items().some(({ type }) => type === 'cancel'));
  answer({ type: 'committed', id: 1, round: 1 });
  t.deepEqual(results, [{ type: 'committed', round: 1 }]);
});
