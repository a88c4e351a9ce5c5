// Goal: appends in progress end correctly if they are cancelled, or if the node stops or ejects its state. No timer is left
// behind. If delegation is off, every append is local.
import {
  AbortedError,
  type AppendError,
  createNode,
  type DecorationError,
  DisorientedError,
  defineDecoration,
  InvalidError,
  never,
  OutdatedError,
  ShutDownError,
  UnknownEntryError,
} from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import { trackLeadership } from '@paxakos/track-leadership';
import test from 'ava';
import { type DelegationOptions, delegation } from '../src/index.ts';
import { ledCluster, TestCluster } from './test-cluster.ts';
import { add, formerLedgers, type Ledger, ledgers } from './test-state.ts';

/** The `apply` function of a state whose code handles no entries. */
const refuseAll = ({ type }: { readonly type: string }): never => {
  throw new UnknownEntryError(type);
};

test('delegation: an append that is aborted before it is sent has no effect', async (t) => {
  const cluster = await ledCluster();
  const early = AbortSignal.abort('early');
  const b = cluster.node('b');
  const first = (await cluster.clock.failure(b.append(add(), { signal: early }))) as AbortedError;
  const controller = new AbortController();
  const append = b.append(add(), { signal: controller.signal });
  controller.abort('enough');
  const second = (await cluster.clock.failure(append)) as AbortedError;
  for (const error of [first, second]) {
    t.true(error instanceof AbortedError);
    t.is(error.effect, 'none');
    t.is(error.name, 'AbortError');
  }
  t.is(second.cause, 'enough');
  await cluster.clock.pass(1_000);
  t.is(cluster.landed.filter(({ at }) => at === 'a').length, 0);
  await cluster.stopAll();
});

test('delegation: if an append is aborted after reaching the leader, its error carries the effect that the leader reports', async (t) => {
  const cluster = await ledCluster();
  await cluster.append('b', add());
  const b = cluster.node('b');
  // The append waits for its round, and nothing is proposed.
  const waiting = new AbortController();
  const later = b.append(add(), { round: { from: 5_000 }, signal: waiting.signal });
  await cluster.clock.pass(50);
  t.is(cluster.node('a').delegation.working, 1);
  waiting.abort('enough');
  const none = (await cluster.clock.failure(later, 1_000)) as AbortedError;
  t.true(none instanceof AbortedError);
  t.is(none.effect, 'none');
  t.is(none.cause, 'enough');
  t.is(cluster.node('a').delegation.working, 0);
  // The entry is proposed, but no other node accepts it.
  cluster.network.cut('c');
  const proposed = new AbortController();
  cluster.onFrame = (from, to, frame) => from !== 'a' || to !== 'b' || frame.length < 300;
  const append = b.append({ id: 'many', type: 'bytes', bytes: new Uint8Array(500) }, { signal: proposed.signal });
  await cluster.clock.pass(50);
  proposed.abort('enough');
  const unknown = (await cluster.clock.failure(append, 2_000)) as AbortedError;
  t.true(unknown instanceof AbortedError);
  t.is(unknown.effect, 'unknown');
  t.is(unknown.cause, 'enough');
  await cluster.stopAll();
});

test('delegation: an append has no effect if it is aborted, or its node stops, between two attempts', async (t) => {
  const cluster = new TestCluster();
  await cluster.start('a', {
    voter: {
      contemplateProposal: (proposal) =>
        (proposal.entry() as { value?: number })?.value === 9 ? { vote: 'nay' } : { vote: 'yea' },
    },
  });
  await cluster.start('b');
  await cluster.start('c');
  await cluster.clock.until(() => cluster.nodes.every((node) => node.participation.type === 'active'));
  await cluster.lead('a');
  const controller = new AbortController();
  const append = cluster.node('b').append(add(9), { signal: controller.signal, retry: () => 10_000 });
  await cluster.clock.pass(1_000);
  controller.abort('enough');
  const error = (await cluster.clock.failure(append, 10)) as AbortedError;
  t.true(error instanceof AbortedError);
  t.is(error.effect, 'none');
  t.regex(error.message, /its last attempt failed: on node "a": this node's own voter hook rejected the entry/);
  // The same is true if the node stops between two attempts.
  const other = cluster.node('b').append(add(9), { retry: () => 10_000 });
  const failure = cluster.clock.failure(other, 1_000);
  await cluster.clock.pass(500);
  await cluster.clock.run(cluster.node('b').stop());
  const shut = (await failure) as ShutDownError;
  t.true(shut instanceof ShutDownError);
  t.is(shut.effect, 'none');
  await cluster.stopAll();
});

test('delegation: stop() makes pending appends fail, and the effect is unknown only for those that were sent', async (t) => {
  const cluster = await ledCluster();
  await cluster.append('b', add());
  const b = cluster.node('b');
  cluster.network.cut('a');
  const sent = b.append(add());
  await cluster.clock.pass(700);
  const waiting = b.append(add());
  await cluster.clock.pass(10);
  const errors: AppendError[] = [];
  for (const [at, append] of [sent, waiting].entries()) append.catch((error: AppendError) => (errors[at] = error));
  await cluster.clock.run(b.stop());
  // The appends end with the stop, and not with a timeout.
  await cluster.clock.pass(1);
  const [first, second] = errors;
  t.true(first instanceof ShutDownError);
  t.is(first?.effect, 'unknown');
  t.true(second instanceof ShutDownError);
  t.is(second?.effect, 'none');
  t.is(cluster.pending('b'), 0);
  const after = (await cluster.clock.failure(b.append(add()))) as AppendError;
  t.true(after instanceof ShutDownError);
  t.is(after.effect, 'none');
  await cluster.stopAll();
});

test('delegation: stop() ends an append to a chosen delegatee, without waiting for a timeout', async (t) => {
  const cluster = await ledCluster({ delegation: { delegatee: () => 'a' } });
  await cluster.append('b', add());
  const b = cluster.node('b');
  cluster.network.cut('a');
  let error: unknown;
  b.append(add()).catch((thrown: unknown) => (error = thrown));
  await cluster.clock.pass(1);
  t.is(b.delegation.inFlight, 1);
  await cluster.clock.run(b.stop());
  await cluster.clock.pass(1);
  t.like(error, { code: 'PAXAKOS_SHUT_DOWN', effect: 'unknown' });
  t.is(b.delegation.inFlight, 0);
  await cluster.stopAll();
});

test('delegation: a stopped node does not retry', async (t) => {
  const cluster = await ledCluster();
  await cluster.append('b', add());
  const b = cluster.node('b');
  cluster.network.cut('a');
  b.append(add()).catch(() => {});
  await cluster.clock.pass(700);
  // While the leader does not answer, the node sends no further requests.
  const failure = cluster.clock.failure(b.append(add(), { retry: () => 3_600_000 }), 5_000);
  await cluster.clock.pass(10);
  await cluster.clock.run(b.stop());
  const error = (await failure) as ShutDownError;
  t.true(error instanceof ShutDownError);
  t.is(error.effect, 'none');
  t.is(cluster.pending('b'), 0);
  await cluster.stopAll();
});

test('delegation: a failed node does not retry', async (t) => {
  const cluster = new TestCluster();
  const broken = new Error('the disk broke');
  const storage = volatileStorage();
  const append = storage.append.bind(storage);
  let isBroken = false;
  storage.append = (records) => (isBroken ? Promise.reject(broken) : append(records));
  const isNine = (entry: unknown): boolean => (entry as { value?: number })?.value === 9;
  await cluster.start('a', {
    voter: { contemplateProposal: (proposal) => ({ vote: isNine(proposal.entry()) ? 'nay' : 'yea' }) },
  });
  const b = await cluster.start('b', { storage });
  await cluster.start('c');
  await cluster.clock.until(() => cluster.nodes.every((node) => node.participation.type === 'active'));
  await cluster.lead('a');
  const failure = cluster.clock.failure(b.append(add(9), { retry: () => 500 }), 5_000);
  await cluster.clock.pass(100);
  isBroken = true;
  await cluster.append('a', add());
  await cluster.clock.until(() => b.status === 'failed');
  const error = (await failure) as ShutDownError;
  t.true(error instanceof ShutDownError);
  t.is(error.effect, 'none');
  t.is(error.cause, broken);
  await cluster.stopAll();
});

test('delegation: a delegatee that stops during an append leaves no timer behind', async (t) => {
  const cluster = await ledCluster();
  await cluster.append('b', add());
  cluster.network.cut('c');
  cluster.onFrame = (from, to, frame) => from !== 'a' || to !== 'b' || frame.length < 300;
  const append = cluster.node('b').append({ id: 'many', type: 'bytes', bytes: new Uint8Array(500) }, { retry: never });
  append.catch(() => {});
  await cluster.clock.pass(2_600);
  t.is(cluster.node('a').delegation.working, 1);
  await cluster.clock.run(cluster.node('a').stop());
  t.is(cluster.pending('a'), 0);
  await cluster.clock.run(append.catch(() => {}));
  await cluster.stopAll();
});

test('delegation: applied() rejects if the node ejects its state, skips the round, is outdated or stops', async (t) => {
  for (const how of ['eject', 'install', 'outdated', 'stop'] as const) {
    const cluster = await ledCluster();
    await cluster.append('b', add());
    const b = cluster.node('b');
    // The proposal with this entry is longer than any answer. So a limit on the length of frames stops only the proposal.
    const entry = { id: 'many', type: 'bytes', bytes: new Uint8Array(500) } as const;
    cluster.onFrame = (_, to, frame) => to !== 'b' || frame.length < 300;
    const answered = b.append(entry);
    await cluster.clock.until(() => cluster.node('c').round >= 3);
    cluster.onFrame = (from, to, frame) =>
      to !== 'b' || (from === 'a' && frame.length < 120 && b.delegation.inFlight > 0);
    const commit = await cluster.clock.run(answered);
    t.is(commit.round, 3);
    t.is(b.round, 2, how);
    const applied = cluster.clock.failure(commit.applied());
    const snapshot = await cluster.clock.run(cluster.node('c').takeSnapshot({ consistency: 'stale' }));
    if (how === 'eject') await cluster.clock.run(b.eject('a test'));
    else if (how === 'install') await cluster.clock.run(b.installSnapshot(snapshot));
    else if (how === 'outdated') {
      await b.read((state) => Object.assign(state, { apply: refuseAll }), { consistency: 'stale' });
      cluster.onFrame = () => true;
      await cluster.append('a', add());
    } else await cluster.clock.run(b.stop());
    const error = await applied;
    const classes = {
      eject: DisorientedError,
      install: DisorientedError,
      outdated: OutdatedError,
      stop: ShutDownError,
    };
    t.true(error instanceof classes[how], `${how}: ${String(error)}`);
    t.is((error as AppendError).effect, 'unknown');
    cluster.onFrame = () => true;
    await cluster.stopAll();
  }
});

test('delegation: a node does not send an entry that its own code does not handle', async (t) => {
  const cluster = await ledCluster();
  cluster.kill('b');
  const b = await cluster.start('b', { state: formerLedgers });
  await cluster.clock.until(() => b.participation.type === 'active');
  const error = await cluster.clock.failure(b.append({ id: 'x', type: 'answerMs', value: 1 }));
  t.like(error, { code: 'PAXAKOS_UNKNOWN_ENTRY', effect: 'none', entryType: 'answerMs' });
  t.deepEqual(cluster.landed, []);
  await cluster.stopAll();
});

test('delegation: a node does not send an entry that needs a newer version than the leader runs', async (t) => {
  const cluster = await ledCluster();
  cluster.kill('b');
  const b = await cluster.start('b', { version: 2, entryVersions: { answerMs: 2 } });
  await cluster.clock.until(() => b.participation.type === 'active');
  const error = await cluster.clock.failure(b.append({ id: 'x', type: 'answerMs', value: 1 }));
  t.like(error, { code: 'PAXAKOS_UPGRADE', effect: 'none', version: 2 });
  t.regex(
    String(error),
    /^UpgradeError: entries of type "answerMs" need version 2 on every member, but "a" runs version 1, /,
  );
  t.deepEqual(cluster.landed, []);
  await cluster.stopAll();
});

test('delegation: an outdated node can append on another node, but gets no outcome', async (t) => {
  const cluster = await ledCluster();
  cluster.kill('b');
  const b = await cluster.start('b', { state: formerLedgers, delegation: { delegatee: () => 'a' } });
  await cluster.clock.until(() => b.participation.type === 'active');
  await cluster.append('a', { id: 'x', type: 'answerMs', value: 1_000 });
  await cluster.clock.until(() => b.status === 'outdated');
  const commit = await cluster.clock.run(b.append(add()));
  t.like(await cluster.clock.failure(commit.applied()), { code: 'PAXAKOS_OUTDATED', entryType: 'answerMs' });
  await cluster.stopAll();
});

test('delegation: a node appends locally if the delegatee is outdated', async (t) => {
  const cluster = await ledCluster();
  const a = cluster.node('a');
  await a.read((state) => Object.assign(state, { apply: refuseAll }), { consistency: 'stale' });
  await cluster.clock.run(a.append(add()));
  t.is(a.status, 'outdated');
  const commit = await cluster.clock.run(cluster.node('b').append(add(5)));
  t.is(await cluster.clock.run(commit.applied()), 7);
  t.is(cluster.landed.at(-1)?.at, 'b');
  await cluster.stopAll();
});

test('delegation: a node without a state can append on another node, but gets no outcome', async (t) => {
  const cluster = await ledCluster();
  cluster.kill('b');
  const b = await cluster.start('b', { starting: { as: 'join' }, delegation: { delegatee: () => 'a' } });
  await cluster.clock.until(() => b.clusterId !== undefined);
  await cluster.clock.run(b.eject('a test'));
  const commit = await cluster.clock.run(b.append(add()));
  t.is(commit.round, 2);
  t.true((await cluster.clock.failure(commit.applied())) instanceof DisorientedError);
  await cluster.stopAll();
});

test('delegation: all appends are local if the flag is off', async (t) => {
  const cluster = new TestCluster();
  await cluster.startAll({ flags: { delegation: false } });
  await cluster.lead('a');
  const { inFlight, inFlightBytes, leader, remembered, working } = cluster.node('b').delegation;
  t.deepEqual([inFlight, inFlightBytes, leader, remembered, working], [0, 0, undefined, 0, 0]);
  const options = {};
  await cluster.append('b', add(), options);
  t.is(cluster.landed[0]?.at, 'b');
  t.is(cluster.landed[0]?.options, options);
  await cluster.stopAll();
});

test('delegation: answerMs can depend on the state, and an invalid value leaves the last valid one in use', async (t) => {
  for (const [values, leastMs] of [
    [[700], 700],
    [[700, 1_500], 1_500],
    // An invalid time is reported once, and the last valid one stays in use.
    [[900, -1], 900],
  ] as const) {
    const cluster = new TestCluster();
    await cluster.startAll({ delegation: { answerMs: ({ answerMs }: Ledger) => answerMs, cancelMs: 10 } });
    await cluster.lead('a');
    for (const value of values) {
      await cluster.append('b', { id: `set ${value}`, type: 'answerMs', value });
      // The node reads `answerMs` only while an append is in progress.
      await cluster.append('b', add());
      const slow = cluster.node('b').append(add(), { round: { from: cluster.node('b').round + 2_000 }, retry: never });
      await cluster.clock.failure(slow);
    }
    cluster.network.cut('a');
    const from = cluster.clock.now;
    const error = (await cluster.clock.failure(cluster.node('b').append(add(), { retry: never }))) as AppendError;
    t.is(error.effect, 'unknown');
    const tookMs = cluster.clock.now - from;
    t.true(tookMs >= leastMs && tookMs <= leastMs + 450, `${tookMs} ms`);
    const errors = cluster.events('b', 'hookError');
    t.is(errors.length, values.length === 2 && values[1] < 0 ? 1 : 0);
    if (errors.length > 0) {
      t.is(errors[0]?.hook, 'delegation: answerMs');
      t.true(errors[0]?.error instanceof InvalidError);
    }
    await cluster.stopAll();
  }
});

test('delegation: throws if an option is unknown or invalid', (t) => {
  const refused: readonly [unknown, RegExp][] = [
    [null, /^delegation is null: pass a plain object/],
    [{ answer: 5 }, /^delegation.answer is 5: this option does not exist/],
    [{ delegatee: 'a' }, /^delegation\.delegatee is "a": pass a function/],
    [{ answerMs: 0 }, /^delegation\.answerMs is 0: pass a number of milliseconds/],
    [{ cancelMs: Number.NaN }, /^delegation\.cancelMs is NaN/],
    [{ resendMs: 2 ** 31 }, /^delegation\.resendMs is 2147483648/],
    [{ queuedBytesMax: 0.5 }, /^delegation\.queuedBytesMax is 0.5/],
  ];
  for (const [options, message] of refused)
    t.throws(() => delegation(options as DelegationOptions), { instanceOf: InvalidError, message });
  t.is(delegation({ answerMs: 5, cancelMs: () => 5 }).name, 'delegation');
});

test('delegation: start() rejects if delegation is installed twice, in the wrong order or without trackLeadership', async (t) => {
  const transport = new TestCluster().network.transport('a');
  const options = { id: 'a', members: [{ id: 'a' }], state: ledgers, transport };
  const start = (...decorations: readonly unknown[]): Promise<unknown> => {
    let builder = createNode(options) as { with(one: never): unknown; start(): Promise<unknown> };
    for (const one of decorations) builder = builder.with(one as never) as typeof builder;
    return builder.start();
  };
  const missing = await t.throwsAsync(start(delegation()));
  t.is((missing as DecorationError).code, 'PAXAKOS_DECORATION_MISSING');
  t.regex(missing?.message ?? '', /needs "trackLeadership"/);
  for (const early of ['leaser', 'releaser', 'locks', 'maps']) {
    const plain = defineDecoration()({ name: early, install: () => ({}) });
    const order = await t.throwsAsync(start(trackLeadership(), plain, delegation()));
    t.is((order as DecorationError).code, 'PAXAKOS_DECORATION_ORDER');
  }
  const twice = await t.throwsAsync(start(trackLeadership(), delegation(), delegation()));
  t.is((twice as DecorationError).code, 'PAXAKOS_DECORATION_TWICE');
});
