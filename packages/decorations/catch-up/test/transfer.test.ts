// Goal: snapshots arrive in chunks, even over a bad network, and overload neither side. Method: clusters on a virtual clock.
import { StorageError } from '@paxakos/core';
import { bytesOf, flushMicrotasks, TestDisk } from '@paxakos/testing';
import test from 'ava';
import type { SnapshotName } from '../src/catch-up-message.ts';
import { FakePeer } from './fake-peer.ts';
import { leftBehind, startedCluster, TestCluster } from './test-cluster.ts';
import { add, fill } from './test-state.ts';

const chunks = { chunkBytes: 4_096, chunksInFlightMax: 4 };

/** Starts a cluster with a state of 200 kB, in which the test controls `c`. */
async function withFakePeer(options = {}): Promise<{ cluster: TestCluster; peer: FakePeer }> {
  const cluster = new TestCluster({ catchUp: { ...chunks, ...options } });
  const peer = new FakePeer();
  await Promise.all([cluster.start('a'), cluster.start('b'), cluster.start('c', { fake: peer.install })]);
  await cluster.append('a', fill(200_000));
  await cluster.level();
  return { cluster, peer };
}

test('catchUp: fetches a snapshot in chunks, and reports the progress', async (t) => {
  const cluster = await leftBehind({ catchUp: chunks });
  cluster.network.heal();
  await cluster.level();
  const progress = cluster.progress('c');
  const [first] = progress;
  t.is(first?.bytesReceived, 0);
  t.true((first?.bytesTotal ?? 0) > 200_000);
  t.is(progress.at(-1)?.bytesReceived, first?.bytesTotal);
  t.is(progress.length, 1 + Math.ceil((first?.bytesTotal ?? 0) / 4_096));
  t.true(progress.every(({ peer, round }) => (peer === 'a' || peer === 'b') && round > 300));
  await cluster.stopAll();
});

test('catchUp: requests lost chunks again', async (t) => {
  const cluster = await leftBehind({ catchUp: chunks, seed: 3 });
  cluster.network.heal();
  cluster.network.setAll({ loss: 0.2, duplication: 0.2, delayMs: 1, jitterMs: 20 });
  await cluster.level('c', 'a');
  t.deepEqual(cluster.state('c').freeze(), cluster.state('a').freeze());
  t.deepEqual(cluster.events('c', 'hookError'), []);
  await cluster.stopAll();
});

test('catchUp: a transfer uses the full bandwidth of a slow link, but does not delay appends', async (t) => {
  const cluster = await leftBehind();
  await cluster.append('a', fill(500_000));
  await cluster.level('a', 'b');
  cluster.network.heal();
  cluster.network.setAll({ delayMs: 2, bytesPerSecond: 100_000 });
  const startedAt = cluster.clock.now;
  let slowestMs = 0;
  while (cluster.events('c', 'install').length === 0) {
    const at = cluster.clock.now;
    await cluster.append('a', add());
    slowestMs = Math.max(slowestMs, cluster.clock.now - at);
    await cluster.clock.pass(250);
  }
  // Sending the bytes alone takes 5 s.
  t.true(cluster.clock.now < startedAt + 10_000, `it took ${cluster.clock.now - startedAt} ms`);
  t.true(slowestMs < 200, `an append took ${slowestMs} ms`);
  t.is(new Set(cluster.progress('c').map(({ peer }) => peer)).size, 1);
  await cluster.stopAll();
});

test('catchUp: resumes an interrupted transfer with the same peer', async (t) => {
  const cluster = await leftBehind({ catchUp: chunks });
  cluster.network.heal();
  await cluster.clock.until(() => (cluster.progress('c').at(-1)?.bytesReceived ?? 0) > 100_000);
  cluster.network.cut('c');
  await cluster.clock.pass(15_000);
  const before = cluster.progress('c').at(-1);
  t.not(before?.bytesReceived, before?.bytesTotal);
  cluster.network.heal();
  await cluster.level();
  const progress = cluster.progress('c');
  t.is(new Set(progress.map(({ peer }) => peer)).size, 1);
  t.true(progress.every(({ bytesReceived }, at) => bytesReceived >= (progress[at - 1]?.bytesReceived ?? 0)));
  t.is(cluster.events('c', 'install').length, 1);
  await cluster.stopAll();
});

test('catchUp: fetches a snapshot from another peer if the first one dies', async (t) => {
  const cluster = await leftBehind({ catchUp: chunks });
  cluster.network.heal();
  await cluster.clock.until(() => (cluster.progress('c').at(-1)?.bytesReceived ?? 0) > 100_000);
  const first = cluster.progress('c').at(-1)?.peer as string;
  cluster.kill(first);
  const second = first === 'a' ? 'b' : 'a';
  await cluster.level('c', second);
  t.is(cluster.progress('c').at(-1)?.peer, second);
  t.is(cluster.state('c').sum, 300);
  await cluster.stopAll();
});

test('catchUp: ends a transfer if the node has caught up without it', async (t) => {
  const cluster = await leftBehind({ catchUp: chunks });
  cluster.network.heal();
  await cluster.clock.until(() => (cluster.progress('c').at(-1)?.bytesReceived ?? 0) > 50_000);
  const snapshot = await cluster.clock.run(cluster.node('b').takeSnapshot({ consistency: 'stale' }));
  await cluster.clock.run(cluster.node('c').installSnapshot(snapshot));
  const seen = cluster.progress('c').length;
  await cluster.clock.pass(5_000);
  t.true(cluster.progress('c').length <= seen + 1);
  t.is(cluster.events('c', 'install').length, 1);
  t.false(cluster.node('c').catchUp.isCatchingUp);
  t.deepEqual(cluster.events('c', 'hookError'), []);
  await cluster.stopAll();
});

test('catchUp: ends a transfer as soon as the node has caught up, although it still waits for a chunk', async (t) => {
  const cluster = await leftBehind({ catchUp: { ...chunks, answerMs: 60_000 } });
  cluster.network.heal();
  await cluster.clock.until(() => (cluster.progress('c').at(-1)?.bytesReceived ?? 0) > 50_000);
  cluster.network.cut('c');
  await cluster.clock.pass(100);
  cluster.network.heal();
  const node = cluster.node('c');
  await cluster.clock.run(
    node.installSnapshot(await cluster.clock.run(cluster.node('b').takeSnapshot({ consistency: 'stale' }))),
  );
  await cluster.clock.until(() => node.status === 'following');
  await cluster.clock.pass(1);
  t.deepEqual([node.catchUp.isCatchingUp, node.catchUp.progress], [false, undefined]);
  await cluster.stopAll();
});

test('catchUp: asks for each chunk once, with at most chunksInFlightMax in flight', async (t) => {
  const peer = new FakePeer();
  const cluster = new TestCluster({ catchUp: { ...chunks, chunksInFlightMax: 6 } });
  await Promise.all([
    cluster.start('a', { fake: peer.install }),
    cluster.start('b', { flags: { catchUp: false } }),
    cluster.start('c'),
  ]);
  await cluster.append('b', fill(100 * 4_096));
  const taken = await cluster.clock.run(cluster.node('b').takeSnapshot({ consistency: 'stale' }));
  const snapshot = await cluster.clock.run(bytesOf(taken));
  const name = { round: 9, length: snapshot.length, high: 1, low: 2 };
  const count = Math.ceil(snapshot.length / 4_096);
  let [asked, given, most] = [0, 0, 0];
  const indexes: number[] = [];
  peer.answer = (sender, message) => {
    if (message.type === 'find') peer.send('c', { ...message, type: 'have', round: 9, held: undefined });
    if (message.type === 'open') peer.send('c', { ...message, type: 'opened', name, chunkBytes: 4_096 });
    if (message.type !== 'want') return;
    asked += message.indexes.length;
    most = Math.max(most, asked - given);
    indexes.push(...message.indexes);
    for (const index of message.indexes)
      cluster.clock.view().after(index % 7, () => {
        given += 1;
        peer.send(sender.id, { type: 'chunk', name, index, bytes: snapshot.slice(index * 4_096, (index + 1) * 4_096) });
      });
  };
  await cluster.clock.run(cluster.node('c').eject('wrong'));
  const startedAt = cluster.clock.now;
  await cluster.clock.until(() => given === count);
  t.true(cluster.clock.now - startedAt < 500, 'the node waits for chunks, not for timeouts');
  t.is(most, 6);
  t.is(new Set(indexes).size, count);
  t.is(indexes.length, count);
  await cluster.stopAll();
});

test('catchUp: a node sends at most four chunks per turn of the event loop', async (t) => {
  const { cluster, peer } = await withFakePeer();
  peer.send('a', { type: 'open', nonce: 1, atLeast: 0, resume: undefined });
  await cluster.clock.until(() => peer.of('opened').length > 0);
  const name = peer.of('opened')[0]?.name as SnapshotName;
  peer.send('a', { type: 'want', name, indexes: Array.from({ length: 40 }, (_, index) => index) });
  await flushMicrotasks();
  peer.send('a', { type: 'want', name, indexes: [39] });
  await flushMicrotasks();
  t.is(peer.of('chunk').length, 4);
  await cluster.clock.until(() => peer.of('chunk').length === 40);
  t.deepEqual(
    peer.of('chunk').map(({ index }) => index),
    Array.from({ length: 40 }, (_, index) => index),
  );
  await cluster.stopAll();
});

test('catchUp: takes one snapshot for all peers, and a new one only after snapshotEveryMs', async (t) => {
  const { cluster, peer } = await withFakePeer({ snapshotEveryMs: 3_000, holdMs: 20_000 });
  let frozen = 0;
  const state = cluster.state('a');
  const freeze = state.freeze.bind(state);
  state.freeze = () => {
    frozen += 1;
    return freeze();
  };
  for (let nonce = 1; nonce <= 5; nonce += 1) peer.send('a', { type: 'open', nonce, atLeast: 0, resume: undefined });
  await cluster.clock.until(() => peer.of('opened').length > 0);
  t.is(frozen, 1);
  await cluster.append('a', add());
  frozen = 0;
  peer.send('a', { type: 'open', nonce: 6, atLeast: 0, resume: undefined });
  await cluster.clock.until(() => peer.of('opened').some(({ nonce }) => nonce === 6));
  t.is(frozen, 0);
  const newer = cluster.node('a').round;
  peer.send('a', { type: 'open', nonce: 7, atLeast: newer, resume: undefined });
  await cluster.clock.pass(100);
  t.is(frozen, 0, 'not yet');
  await cluster.clock.pass(3_000);
  peer.send('a', { type: 'open', nonce: 8, atLeast: newer, resume: undefined });
  await cluster.clock.until(() => peer.of('opened').some(({ nonce }) => nonce === 8));
  t.is(frozen, 1);
  t.is(peer.of('opened').at(-1)?.name.round, newer);
  await cluster.stopAll();
});

test('catchUp: drops a snapshot that no peer has used for holdMs, and answers later requests for it with `gone`', async (t) => {
  const { cluster, peer } = await withFakePeer({ holdMs: 10_000 });
  peer.send('a', { type: 'open', nonce: 1, atLeast: 0, resume: undefined });
  await cluster.clock.until(() => peer.of('opened').length > 0);
  const name = peer.of('opened')[0]?.name as SnapshotName;
  await cluster.clock.pass(8_000);
  peer.send('a', { type: 'want', name, indexes: [0] });
  await cluster.clock.pass(8_000);
  t.is(peer.of('chunk').length, 1);
  peer.send('a', { type: 'find', nonce: 2, atLeast: 0 });
  await cluster.clock.pass(100);
  t.deepEqual(peer.of('have').at(-1)?.held, name);
  await cluster.clock.pass(8_000);
  peer.send('a', { type: 'want', name, indexes: [0] });
  peer.send('a', { type: 'find', nonce: 3, atLeast: 0 });
  await cluster.clock.pass(100);
  t.deepEqual(peer.of('gone').length, 1);
  t.is(peer.of('have').at(-1)?.held, undefined);
  await cluster.stopAll();
});

test('catchUp: a node that is behind or has no state offers no snapshot, but answers with the list of members', async (t) => {
  const { cluster, peer } = await withFakePeer();
  peer.send('b', { type: 'find', nonce: 1, atLeast: cluster.node('b').round + 1 });
  await cluster.clock.pass(100);
  t.is(peer.of('none').length, 1);
  cluster.network.cut('a', 'b');
  await cluster.clock.run(cluster.node('b').eject('wrong'));
  peer.send('b', { type: 'find', nonce: 2, atLeast: 0 });
  peer.send('b', { type: 'open', nonce: 3, atLeast: 0, resume: undefined });
  await cluster.clock.pass(100);
  t.deepEqual(
    peer.of('none').map(({ nonce, members }) => [nonce, members.map(({ id }) => id).join()]),
    [1, 2, 3].map((nonce) => [nonce, 'a,b,c']),
  );
  await cluster.stopAll();
});

test('catchUp: also asks members that it learns about from a peer', async (t) => {
  const peer = new FakePeer();
  const stranger = new FakePeer();
  const cluster = new TestCluster({ ids: ['a', 'p'] });
  peer.answer = (sender, message) => {
    if (message.type === 'find') peer.send(sender.id, { type: 'none', nonce: message.nonce, members: [{ id: 'x' }] });
  };
  await Promise.all([cluster.start('a'), cluster.start('p', { fake: peer.install })]);
  await cluster.append('a', add());
  await cluster.start('x', { fake: stranger.install });
  peer.send('a', { type: 'find', nonce: 1, atLeast: 0 });
  await cluster.clock.run(cluster.node('a').eject('wrong'));
  await cluster.clock.until(() => stranger.of('find').length > 0);
  t.pass();
  await cluster.stopAll();
});

test('catchUp.vet(): a snapshot is served only if the callback returns true', async (t) => {
  const cluster = await startedCluster();
  await cluster.appendMany('a', 10);
  const asked: number[] = [];
  let verdict: () => boolean = () => false;
  for (const id of ['a', 'b'])
    cluster.node(id).catchUp.vet(({ round }) => {
      asked.push(round);
      return verdict();
    });
  await cluster.clock.run(cluster.node('c').eject('wrong'));
  await cluster.clock.pass(10_000);
  t.is(cluster.node('c').status, 'disoriented');
  t.true(asked.length > 0);
  const error = new Error('the check broke');
  verdict = () => {
    throw error;
  };
  await cluster.clock.pass(10_000);
  t.is(cluster.node('c').status, 'disoriented');
  t.true(
    [...cluster.events('a', 'hookError'), ...cluster.events('b', 'hookError')].some((event) => event.error === error),
  );
  verdict = () => true;
  await cluster.level();
  t.is(cluster.state('c').sum, 10);
  await cluster.stopAll();
});

test('catchUp: serves no snapshot of a state that was ejected', async (t) => {
  const { cluster, peer } = await withFakePeer();
  peer.send('a', { type: 'open', nonce: 1, atLeast: 0, resume: undefined });
  await cluster.clock.until(() => peer.of('opened').length > 0);
  const name = peer.of('opened')[0]?.name as SnapshotName;
  let release: (verdict: boolean) => void = () => {};
  cluster.node('b').catchUp.vet(() => new Promise((resolve) => (release = resolve)));
  peer.send('b', { type: 'open', nonce: 2, atLeast: 0, resume: undefined });
  await cluster.clock.pass(100);
  await cluster.clock.run(Promise.all(['a', 'b'].map((id) => cluster.node(id).eject('wrong'))));
  release(true);
  peer.send('a', { type: 'want', name, indexes: [0] });
  await cluster.clock.pass(100);
  t.is(peer.of('gone').length, 1);
  t.deepEqual(
    peer.of('none').map(({ nonce }) => nonce),
    [2],
  );
  t.deepEqual(
    peer.of('opened').map(({ nonce }) => nonce),
    [1],
  );
  const snapshot = await cluster.clock.run(cluster.node('c').takeSnapshot({ consistency: 'stale' }));
  await cluster.clock.run(cluster.node('b').installSnapshot(snapshot));
  peer.send('b', { type: 'find', nonce: 3, atLeast: 0 });
  await cluster.clock.until(() => peer.of('have').length > 0);
  t.is(peer.of('have')[0]?.held, undefined);
  await cluster.stopAll();
});

test('catchUp: serves no snapshot of a state that was replaced during the check', async (t) => {
  const { cluster, peer } = await withFakePeer();
  let release: (verdict: boolean) => void = () => {};
  cluster.node('b').catchUp.vet(() => new Promise((resolve) => (release = resolve)));
  peer.send('b', { type: 'open', nonce: 1, atLeast: 0, resume: undefined });
  await cluster.clock.until(() => peer.of('pending').length > 0);
  cluster.network.cut('b');
  await cluster.append('a', add());
  const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  await cluster.clock.run(cluster.node('b').installSnapshot(snapshot));
  cluster.network.heal();
  release(true);
  await cluster.clock.pass(100);
  t.is(peer.of('opened').length, 0);
  await cluster.stopAll();
});

/** Starts a cluster whose nodes have disks. Each disk contains a snapshot of 400 kB, and entries after the snapshot. */
async function withDisks(): Promise<{ cluster: TestCluster; disks: ReadonlyMap<string, TestDisk> }> {
  const cluster = new TestCluster({ catchUp: chunks, snapshotEveryBytes: 2_000 });
  const disks = new Map(['a', 'b', 'c'].map((id) => [id, new TestDisk()]));
  await Promise.all([...disks].map(([id, disk]) => cluster.start(id, { storage: disk.storage() })));
  await cluster.append('a', fill(400_000));
  for (let count = 0; count < 50 || ![...disks.values()].every(({ snapshot }) => snapshot !== undefined); count += 1) {
    await cluster.append('a', add());
    await cluster.clock.pass(1);
  }
  await cluster.clock.pass(1_000);
  await cluster.append('a', add());
  await cluster.level();
  return { cluster, disks };
}

test('H82: catchUp: peers serve the snapshot in their storage, and do not freeze their states again', async (t) => {
  const { cluster, disks } = await withDisks();
  let frozen = 0;
  for (const id of ['a', 'b']) {
    const state = cluster.state(id);
    const freeze = state.freeze.bind(state);
    state.freeze = () => {
      frozen += 1;
      return freeze();
    };
  }
  const stored = ['a', 'b'].map((id) => disks.get(id)?.snapshot?.round);
  await cluster.clock.run(cluster.node('c').eject('wrong'));
  await cluster.level();
  t.is(frozen, 0);
  t.true(stored.includes(cluster.events('c', 'install')[0]?.round));
  t.deepEqual(cluster.state('c').freeze(), cluster.state('a').freeze());
  await cluster.stopAll();
});

test('catchUp: continues a transfer after the only peer that it can reach has restarted', async (t) => {
  const { cluster, disks } = await withDisks();
  cluster.network.cut('b', 'c');
  await cluster.clock.run(cluster.node('c').eject('wrong'));
  await cluster.clock.until(() => (cluster.progress('c').at(-1)?.bytesReceived ?? 0) > 200_000);
  const { bytesReceived = 0, peer = '' } = cluster.progress('c').at(-1) ?? {};
  cluster.kill(peer);
  disks.get(peer)?.crash();
  await cluster.start(peer, { storage: (disks.get(peer) as TestDisk).storage() });
  const before = cluster.progress('c').length;
  await cluster.level();
  const after = cluster.progress('c').slice(before);
  t.true(
    after.length > 1 && after.every((progress) => progress.bytesReceived >= bytesReceived && progress.peer === peer),
  );
  t.is(cluster.events('c', 'install').length, 1);
  await cluster.stopAll();
});

test('H126 catchUp: a node that cannot store a fetched snapshot yet follows the log, and stores it later', async (t) => {
  const cluster = await leftBehind({ catchUp: chunks });
  const disk = new TestDisk();
  const storage = disk.storage();
  const save = storage.saveSnapshot.bind(storage);
  storage.saveSnapshot = () =>
    Promise.reject(new StorageError('PAXAKOS_STORAGE_FULL', 'ENOSPC', { isTransient: true }));
  cluster.kill('c');
  cluster.network.heal();
  await cluster.start('c', { storage, starting: { as: 'recover' } });
  await cluster.level();
  await cluster.appendMany('a', 3);
  await cluster.level();
  t.is(cluster.events('c', 'install').length, 1);
  storage.saveSnapshot = save;
  await cluster.clock.until(() => disk.snapshot !== undefined);
  t.deepEqual([...cluster.events('c', 'hookError'), ...cluster.events('c', 'failure')], []);
  await cluster.stopAll();
});
