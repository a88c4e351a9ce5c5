// Goal: appends on any node go to the leader, and their results come back. Method: nodes on a virtual clock and an in-memory
// network.
import { getEventListeners } from 'node:events';
import { type Codec, jsonCodec, never } from '@paxakos/core';
import test from 'ava';
import { type Below, ledCluster, TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

test('delegation: an append on a follower goes to the leader, and its outcome comes back', async (t) => {
  const cluster = await ledCluster();
  const b = cluster.node('b');
  const entry = add(5);
  const commit = await cluster.clock.run(b.append(entry));
  t.is(await cluster.clock.run(commit.applied()), 6);
  t.is(commit.round, 2);
  t.deepEqual(
    cluster.landed.map(({ at, id }) => [at, id]),
    [['a', entry.id]],
  );
  t.is(cluster.node('a').status, 'leading');
  t.is(b.delegation.leader, 'a');
  t.is(b.delegation.inFlight, 0);
  t.is(b.delegation.inFlightBytes, 0);
  await cluster.stopAll();
});

test('delegation: a stale read on the calling node sees an entry once applied() has resolved', async (t) => {
  const cluster = await ledCluster();
  const c = cluster.node('c');
  for (let count = 0; count < 20; count += 1) {
    const entry = add();
    await cluster.append('c', entry);
    t.is(await c.read((state) => state.log.at(-1), { consistency: 'stale' }), entry.id);
  }
  await cluster.stopAll();
});

test('delegation: the leader appends locally, and keeps the options of the append', async (t) => {
  const cluster = await ledCluster();
  const { signal } = new AbortController();
  const entry = add();
  await cluster.append('a', entry, { retry: never, leadership: 'require', signal });
  const { retry, session, ...options } = cluster.landed[0]?.options ?? {};
  t.like(session, { keepsOutcome: false });
  t.deepEqual(cluster.landed.length, 1);
  t.is(typeof retry, 'function');
  t.deepEqual(options, { leadership: 'require', signal });
  t.is(cluster.node('a').delegation.leader, undefined);
  await cluster.stopAll();
});

test('delegation: a node appends locally if it does not know a leader', async (t) => {
  const cluster = new TestCluster();
  await cluster.startAll();
  await cluster.append('b', add(), {});
  t.is(cluster.landed[0]?.at, 'b');
  t.deepEqual(Object.keys(cluster.landed[0]?.options ?? {}), ['retry', 'session']);
  t.is(cluster.node('b').status, 'leading');
  await cluster.stopAll();
});

test('delegation: 1,000 appends in one turn of the event loop take at most 12 frames, and are proposed together', async (t) => {
  const cluster = await ledCluster();
  await cluster.append('b', add());
  await cluster.clock.pass(1_000);
  let frames = 0;
  let bytes = 0;
  cluster.onFrame = (from, to, frame) => {
    if ((from === 'b' && to === 'a') || (from === 'a' && to === 'b')) frames += 1;
    if (from === 'b' && to === 'a') bytes += frame.length;
    return true;
  };
  const before = cluster.events('c', 'directive').length;
  const entries = Array.from({ length: 1_000 }, () => add());
  const commits = await cluster.clock.run(Promise.all(entries.map((entry) => cluster.node('b').append(entry))));
  t.is(new Set(commits.map(({ round }) => round)).size, 1_000);
  t.true(frames <= 12, `${frames} frames`);
  t.true(bytes <= 1_000 * 60, `${bytes} bytes`);
  const runs = cluster
    .events('c', 'directive')
    .slice(before)
    .filter(({ kind }) => kind === 'accept');
  t.deepEqual(
    runs.map(({ rounds }) => rounds.to - rounds.from + 1),
    [1_000],
  );
  t.deepEqual(
    (await cluster.log('b')).slice(-1_000),
    entries.map(({ id }) => id),
  );
  await cluster.stopAll();
});

test("delegation: forwards an append's round and leadership options to the delegatee", async (t) => {
  const cluster = await ledCluster();
  const round = { from: 7, to: 9 };
  const commit = await cluster.clock.run(cluster.node('b').append(add(), { round }));
  t.is(commit.round, 7);
  const { options } = cluster.landed[0] ?? {};
  t.deepEqual(options?.round, round);
  await cluster.clock.run(cluster.node('b').append(add(), { leadership: 'check' }));
  t.is(cluster.landed[1]?.options.leadership, 'check');
  t.is(cluster.landed[1]?.options.round, undefined);
  await cluster.stopAll();
});

test('delegation: leaves no timer behind after an append', async (t) => {
  const cluster = await ledCluster();
  await cluster.clock.pass(5_000);
  const before = cluster.pending('b');
  const atLeader = cluster.pending('a');
  await cluster.append('b', add());
  await cluster.clock.pass(5_000);
  t.is(cluster.pending('b'), before);
  t.is(cluster.pending('a'), atLeader);
  await cluster.stopAll();
});

test('delegation: a delegated entry stays intact after its frame is overwritten', async (t) => {
  // This codec does not copy bytes when it decodes them: they are views of the input.
  const codec: Codec = {
    encode: (value) => {
      const { type, bytes } = value as { readonly type: string; readonly bytes?: Uint8Array };
      return type === 'bytes' ? new Uint8Array([1, ...(bytes as Uint8Array)]) : jsonCodec.encode(value);
    },
    decode: (bytes) => (bytes[0] === 1 ? { type: 'bytes', bytes: bytes.subarray(1) } : jsonCodec.decode(bytes)),
  };
  let seen: Uint8Array | undefined;
  const below: Below = (next) => async (entry, options) => {
    if ('bytes' in entry) seen = entry.bytes as Uint8Array;
    return next(entry, options);
  };
  const cluster = await ledCluster({ codec, below });
  const bytes = new Uint8Array([5, 6, 7]);
  t.is(await cluster.append('b', { id: 'bytes', type: 'bytes', bytes }), 3);
  t.deepEqual(seen, bytes);
  await cluster.stopAll();
});

test("delegation: requests beyond a session's limits are queued, and all are eventually appended", async (t) => {
  const cluster = await ledCluster();
  const many = Array.from({ length: 9_000 }, () => add());
  const large = [1, 2, 3].map((id) => ({ id: `large ${id}`, type: 'bytes', bytes: new Uint8Array(500_000) }) as const);
  const b = cluster.node('b');
  const commits = [...many, ...large].map((entry) => b.append(entry));
  t.is(b.delegation.inFlight, 9_003);
  await cluster.clock.run(Promise.all(commits));
  t.is(b.delegation.inFlight, 0);
  await cluster.level();
  t.is(new Set(await cluster.log('c')).size, 9_004);
  await cluster.stopAll();
});

test('delegation: appends that share a signal add only one listener to it', async (t) => {
  const cluster = await ledCluster();
  const { signal } = new AbortController();
  const appends = Array.from({ length: 50 }, () => cluster.node('b').append(add(), { signal }));
  t.is(getEventListeners(signal, 'abort').length, 1);
  await cluster.clock.run(Promise.all(appends));
  t.is(getEventListeners(signal, 'abort').length, 0);
  await cluster.stopAll();
});

test('H83: delegation: a large entry is sent over a slow link only once, and other appends do not wait for it', async (t) => {
  const cluster = await ledCluster();
  cluster.network.setAll({ bytesPerSecond: 1_000_000, delayMs: 5 });
  let sentBytes = 0;
  cluster.onFrame = (from, to, { length }) => {
    if (from === 'b' && to === 'a') sentBytes += length;
    return true;
  };
  const bytes = 8 * 1024 * 1024;
  const entry = { ...add(), note: 'x'.repeat(bytes) };
  const session = await cluster.clock.run(cluster.node('b').session());
  let isCommitted = false;
  // This append ends before the large entry has arrived. The message with the large entry must not change because of that.
  const before = cluster.node('b').append(add());
  const commit = cluster.node('b').append(entry, { retry: never });
  const committed = commit.then(() => {
    isCommitted = true;
  });
  let slowestMs = 0;
  while (!isCommitted) {
    const from = cluster.clock.now;
    // An append with a ticket of its own has no place behind the large entry.
    await cluster.append('b', add(), { retry: never, session: session.next() });
    slowestMs = Math.max(slowestMs, cluster.clock.now - from);
    await cluster.clock.pass(200);
  }
  await Promise.all([before, committed]);
  t.deepEqual(
    cluster.landed.filter(({ id }) => id === entry.id).map(({ at }) => at),
    ['a'],
  );
  t.is(cluster.node('a').status, 'leading');
  t.true(slowestMs < 1_000, `${slowestMs} ms`);
  t.true(sentBytes < bytes * 1.1, `${sentBytes} bytes`);
  await cluster.stopAll();
});
