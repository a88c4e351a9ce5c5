// Goal: errors of the delegatee keep their class, code, effect and data, and an append that cannot be sent fails locally. Method:
// errors that are encoded and decoded, and clusters on a virtual clock.

import {
  AbortedError,
  type AppendError,
  ConvergedError,
  DecorationAppendError,
  DisorientedError,
  ExiledError,
  InvalidError,
  jsonCodec,
  LostError,
  NoQuorumError,
  never,
  OutdatedError,
  OverloadedError,
  PassiveError,
  RailroadedError,
  type RetryContext,
  ShutDownError,
  UnacceptableError,
  UnknownEntryError,
  UpgradeError,
} from '@paxakos/core';
import { errorOfWire, wireErrorOf } from '@paxakos/errors/internal';
import test from 'ava';
import { decodeDelegationMessage } from '../src/decode-delegation-message.ts';
import { encodeDelegationMessage } from '../src/encode-delegation-message.ts';
import { ledCluster, TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

const reasons = {
  abstentions: [{ node: 'b', data: { why: 'busy' } }],
  rejections: [{ node: 'c', data: [1] }],
  discards: [{ node: 'd', data: 'x' }],
  communicationErrors: [{ node: 'e', data: undefined }],
};

const all: readonly AppendError[] = [
  new ConvergedError('none', true),
  new ConvergedError('unknown', false),
  new LostError('none', 'b'),
  new LostError('unknown', undefined),
  new RailroadedError(7),
  new NoQuorumError('unknown', reasons),
  new UnacceptableError({ reason: new Uint8Array([1]) }),
  new PassiveError('none'),
  new DisorientedError('none'),
  new ExiledError('none'),
  new OverloadedError(5),
  new AbortedError('unknown', 'enough'),
  new DecorationAppendError('none', new Error('inner')),
  new ShutDownError('unknown'),
  new OutdatedError('none', 7, 'pay'),
  new UnknownEntryError('pay', ['add']),
  new UpgradeError(
    'pay',
    3,
    new Map([
      ['a', 2],
      ['b', undefined],
    ]),
  ),
];

/** Returns the error as the other node receives it. */
function sent(error: unknown): AppendError | InvalidError {
  const items = [{ type: 'failed', id: 1, error: wireErrorOf(error, jsonCodec) }] as const;
  const message = decodeDelegationMessage(
    encodeDelegationMessage({ type: 'answers', session: '00'.repeat(16), items }),
  );
  if (message?.type !== 'answers' || message.items[0]?.type !== 'failed') throw new Error('not an answer');
  return errorOfWire(message.items[0].error, 'a', jsonCodec);
}

/** Returns all fields of an error except its cause, which is not sent. */
const fieldsOf = (error: object): object =>
  Object.fromEntries(Object.entries(error).filter(([name]) => name !== 'cause'));

for (const error of all) {
  test(`delegation: an error from the delegatee keeps its class and data: ${error.code}, ${error.effect}`, (t) => {
    const back = sent(error);
    t.is(back.constructor, error.constructor);
    t.deepEqual(fieldsOf(back), fieldsOf(error));
    t.is(back.name, error.name);
    t.is(back.message, `on node "a": ${error.message}`);
  });
}

test('delegation: any unexpected error other than InvalidError leaves the effect unknown', (t) => {
  const odd = sent(new Error('odd'));
  t.true(odd instanceof DecorationAppendError);
  t.is((odd as AppendError).effect, 'unknown');
  t.is((sent('no error') as AppendError).effect, 'unknown');
  t.true(sent(new InvalidError('entry', 1, 'do')) instanceof InvalidError);
});

test('delegation: an error arrives without its data if the data is too large or cannot be encoded', (t) => {
  t.is((sent(new UnacceptableError('x'.repeat(100_000))) as UnacceptableError).data, undefined);
  t.is((sent(new UnacceptableError(() => {})) as UnacceptableError).data, undefined);
  const many = { ...reasons, rejections: Array.from({ length: 1_000 }, () => ({ node: 'c', data: 1 })) };
  t.is((sent(new NoQuorumError('none', many)) as NoQuorumError).rejections.length, 64);
  t.is(sent(new DecorationAppendError('none', undefined)).message.length > 0, true);
});

test("delegation: the error on the calling node contains the data that the leader's voter hook returned", async (t) => {
  const cluster = new TestCluster();
  const voter = {
    contemplateProposal: (proposal: { entry(): { readonly type: string } | undefined }) =>
      proposal.entry()?.type === 'members'
        ? ({ vote: 'nay', data: { never: true } } as const)
        : ({ vote: 'yea' } as const),
  };
  await cluster.startAll({ voter });
  await cluster.lead('a');
  const error = await cluster.clock.failure(cluster.node('b').append({ id: 'm', type: 'members', ids: ['a'] }));
  t.true(error instanceof UnacceptableError);
  t.deepEqual((error as UnacceptableError).data, { never: true });
  await cluster.stopAll();
});

test('delegation: an append for a committed round fails with ConvergedError', async (t) => {
  const cluster = await ledCluster();
  const error = await cluster.clock.failure(cluster.node('b').append(add(), { round: { to: 1 } }));
  t.true(error instanceof ConvergedError);
  t.is((error as ConvergedError).effect, 'none');
  t.true((error as ConvergedError).caughtUp);
  await cluster.stopAll();
});

test('delegation: an entry that is too large for the leader fails with InvalidError', async (t) => {
  const cluster = new TestCluster();
  await cluster.start('a', { tuning: { entryBytesMax: 1_000 } });
  for (const id of ['b', 'c']) await cluster.start(id);
  await cluster.lead('a');
  const large = { id: 'large', type: 'bytes', bytes: new Uint8Array(2_000) } as const;
  const error = await cluster.clock.failure(cluster.node('b').append(large));
  t.true(error instanceof InvalidError);
  t.regex((error as Error).message, /^on node "a": entry has /);
  await cluster.stopAll();
});

test('delegation: invalid entries and options are refused locally, with the same error messages as in core', async (t) => {
  const cluster = await ledCluster();
  const b = cluster.node('b');
  const refusals: readonly [unknown, unknown, RegExp][] = [
    [add(), { leadership: 'huge' }, /^leadership is "huge"/],
    [add(), { retry: 5 }, /^retry is 5/],
    [add(), { signal: {} }, /^signal is an object/],
    [add(), { round: { from: 0 } }, /^round is /],
    [add(), { round: { at: 1 } }, /^append.round.at is 1/],
    [add(), { hurry: true }, /^append.hurry is true/],
    [{ ...add(), id: '' }, {}, /id/],
    [{ id: 'x' }, {}, /^entry.type/],
    [null, {}, /^entry is null/],
    [{ ...add(), value: Number.NaN }, {}, /NaN/],
  ];
  for (const [entry, options, words] of refusals) {
    const error = await cluster.clock.failure(b.append(entry as never, options as never));
    t.true(error instanceof InvalidError, String(error));
    t.regex((error as Error).message, words);
  }
  t.is(b.delegation.inFlight, 0);
  await cluster.stopAll();
});

test('delegation: appends beyond queuedBytesMax fail without effect, but a large entry is accepted if the queue is empty', async (t) => {
  const cluster = new TestCluster();
  await cluster.startAll({ delegation: { queuedBytesMax: 1_000 } });
  await cluster.lead('a');
  const bytes = (count: number) => ({ id: `bytes ${count}`, type: 'bytes', bytes: new Uint8Array(count) }) as const;
  const b = cluster.node('b');
  const [first, second] = [b.append(bytes(2_000)), b.append(bytes(10))];
  const error = await cluster.clock.failure(second);
  t.true(error instanceof OverloadedError);
  t.is((error as OverloadedError).effect, 'none');
  await cluster.clock.run(first);
  await cluster.append('b', bytes(10));
  t.is(b.delegation.inFlightBytes, 0);
  await cluster.stopAll();
});

test('delegation: the retry policy runs on the calling node, and its errors are reported', async (t) => {
  const cluster = new TestCluster();
  const nays = new Set<string>();
  const voter = {
    contemplateProposal: (proposal: { entry(): { readonly id: string } | undefined }) =>
      nays.has(proposal.entry()?.id ?? '') ? ({ vote: 'nay', data: 1 } as const) : ({ vote: 'yea' } as const),
  };
  await cluster.startAll({ voter });
  await cluster.lead('a');
  const entry = add();
  nays.add(entry.id);
  const attempts: number[] = [];
  const retry = (context: RetryContext): number => {
    attempts.push(context.attempts);
    if (context.attempts === 3) nays.clear();
    t.true(context.error instanceof UnacceptableError);
    return 10;
  };
  await cluster.append('b', entry, { retry });
  t.deepEqual(attempts, [1, 2, 3]);
  t.is(cluster.landed.filter(({ at }) => at === 'a').length, 4);
  nays.add('again');
  const cause = new Error('it broke');
  const thrower = (): never => {
    throw cause;
  };
  t.true(
    (await cluster.clock.failure(cluster.node('b').append(add(1, 'again'), { retry: thrower }))) instanceof
      UnacceptableError,
  );
  t.deepEqual(
    cluster.events('b', 'hookError').map(({ hook, error }) => [hook, error]),
    [['retry', cause]],
  );
  t.true(
    (await cluster.clock.failure(cluster.node('b').append(add(1, 'again'), { retry: never }))) instanceof
      UnacceptableError,
  );
  await cluster.stopAll();
});
