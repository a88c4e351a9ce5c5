// Goal: an entry of any permitted size is committed even over slow links. Each link carries the entry only about once, and other
// appends do not wait for it (H83). Method: count the bytes on links whose bandwidth is limited, in virtual time.
import test from 'ava';
import type { Transport } from '../../../src/index.ts';
import { type ClusterOptions, TestCluster } from '../../node/test-cluster.ts';
import { add } from '../../node/test-state.ts';

const mebibyte = 1_024 * 1_024;

/** A cluster whose links carry 1 MB/s. `sent` returns the number of bytes that were sent on a link. */
class SlowCluster extends TestCluster {
  readonly #sent = new Map<string, number>();

  static async started(options: ClusterOptions = {}): Promise<SlowCluster> {
    const cluster = new SlowCluster(options);
    await cluster.startAll();
    await cluster.append('a', add());
    cluster.network.setAll({ bytesPerSecond: 1_000_000, delayMs: 5 });
    return cluster;
  }

  override optionsOf(id: string): ReturnType<TestCluster['optionsOf']> {
    const options = super.optionsOf(id);
    return { ...options, transport: this.#counted(id, options.transport as Transport) };
  }

  #counted(from: string, transport: Transport): Transport {
    return {
      frameBytesMax: transport.frameBytesMax,
      open: (self, deliver, cluster) => transport.open(self, deliver, cluster),
      send: (receivers, frame) => {
        for (const { id } of receivers) this.#sent.set(`${from}${id}`, this.sent(from, id) + frame.length);
        transport.send(receivers, frame);
      },
      close: () => transport.close(),
    };
  }

  sent(from: string, to: string): number {
    return this.#sent.get(`${from}${to}`) ?? 0;
  }

  /** Returns the number of bytes that were sent to a node since the cluster began, divided by `bytes`. */
  shareTo(to: string, bytes: number): number {
    return this.ids.reduce((sum, from) => sum + this.sent(from, to), 0) / bytes;
  }
}

const large = (bytes: number) => ({ ...add(), note: 'x'.repeat(bytes) });

/**
 * Appends a small entry at `id` every 50 ms until `isOver` returns true. Returns the time in ms until each entry was applied, in
 * ascending order.
 */
async function appendBeside(cluster: TestCluster, id: string, isOver: () => boolean): Promise<readonly number[]> {
  const times: number[] = [];
  const appends: Promise<unknown>[] = [];
  // With tickets of their own, they have no place behind the large entry of their node, just like those of locks and clients.
  const session = await cluster.clock.run(cluster.node(id).session());
  const append = async (): Promise<void> => {
    const from = cluster.clock.now;
    const commit = await cluster.node(id).append(add(), { session: session.next() });
    await commit.applied();
    times.push(cluster.clock.now - from);
  };
  while (!isOver()) {
    appends.push(append());
    await cluster.clock.pass(50);
  }
  await cluster.clock.run(Promise.all(appends));
  return times.sort((x, y) => x - y);
}

test('H83: a 16 MiB entry is committed over 1 MB/s links while 99% of small appends take less than 1 s', async (t) => {
  const cluster = await SlowCluster.started();
  const bytes = 16 * mebibyte - 1_024;
  let isSettled = false;
  const from = cluster.clock.now;
  const commit = cluster.node('a').append(large(bytes), { retry: () => undefined });
  const applied = commit.then((done) => done.applied());
  void Promise.allSettled([applied]).then(() => {
    isSettled = true;
  });
  const times = await appendBeside(cluster, 'a', () => isSettled || cluster.clock.now - from > 60_000);
  await cluster.clock.run(applied);
  const tookMs = cluster.clock.now - from;
  const p99 = times[Math.floor(times.length * 0.99)] as number;
  t.log(
    `${tookMs} ms; ${times.length} small appends, p99 ${p99} ms; ${cluster.shareTo('b', bytes)} ${cluster.shareTo('c', bytes)}`,
  );
  t.true(tookMs < 25_000, `${tookMs} ms`);
  t.true(p99 < 1_000, `${p99} ms`);
  await cluster.level();
  for (const id of ['b', 'c']) t.true(cluster.shareTo(id, bytes) < 1.1);
  await cluster.stopAll();
});

test('H83: a large entry is committed even if 5 % of the frames are lost, and only the lost parts are sent again', async (t) => {
  const cluster = await SlowCluster.started();
  cluster.network.setAll({ loss: 0.05 });
  const bytes = 4 * mebibyte;
  await cluster.append('a', large(bytes));
  await cluster.level();
  t.log([cluster.shareTo('b', bytes), cluster.shareTo('c', bytes)]);
  for (const id of ['b', 'c']) t.true(cluster.shareTo(id, bytes) < 1.25);
  cluster.network.setAll({ loss: 0 });
  await cluster.stopAll();
});

test('H83: a node that restarts while receiving a large entry gets the entry afterwards', async (t) => {
  const cluster = await SlowCluster.started({ disks: true });
  const bytes = 4 * mebibyte;
  const commit = cluster.node('a').append(large(bytes));
  await cluster.clock.pass(2_000);
  await cluster.restart('c');
  await cluster.clock.run(commit);
  await cluster.level();
  t.log([cluster.shareTo('b', bytes), cluster.shareTo('c', bytes)]);
  t.true(cluster.shareTo('b', bytes) < 1.1);
  t.true(cluster.shareTo('c', bytes) < 1.7);
  await cluster.stopAll();
});

test('H83: a follower asks a new leader for only the missing parts of a large entry', async (t) => {
  const cluster = await SlowCluster.started({ disks: true });
  const entry = large(4 * mebibyte);
  const lost = cluster.node('a').append(entry);
  lost.catch(() => {});
  await cluster.clock.pass(2_000);
  cluster.kill('a');
  const bytes = 4 * mebibyte;
  await cluster.append('b', entry);
  await cluster.level('b', 'c');
  t.log([cluster.shareTo('b', bytes), cluster.shareTo('c', bytes)]);
  t.deepEqual(cluster.ledger('b').log.slice(-1), [entry.id]);
  t.true(cluster.shareTo('c', bytes) < 1.2);
  await cluster.stopAll();
});

test('H83: a node behind a slow link receives a large entry only once, even if the leader dies during the transfer', async (t) => {
  const cluster = await SlowCluster.started({ disks: true });
  for (const [from, to] of ['ab', 'ba'])
    cluster.network.link(from as string, to as string).set({ bytesPerSecond: 1e9 });
  const bytes = 8 * mebibyte;
  const from = cluster.clock.now;
  await cluster.append('a', large(bytes));
  t.true(cluster.clock.now - from < 1_000);
  await cluster.clock.pass(3_000);
  cluster.kill('a');
  await cluster.append('b', add());
  await cluster.level('b', 'c');
  t.log(cluster.shareTo('c', bytes));
  t.true(cluster.shareTo('c', bytes) < 1.1);
  await cluster.stopAll();
});

test('H83: a large entry is committed even if frames overtake one another', async (t) => {
  const cluster = await SlowCluster.started();
  cluster.network.setAll({ jitterMs: 100 });
  const bytes = 4 * mebibyte;
  await cluster.append('a', large(bytes));
  await cluster.level();
  t.log([cluster.shareTo('b', bytes), cluster.shareTo('c', bytes)]);
  for (const id of ['b', 'c']) t.true(cluster.shareTo(id, bytes) < 1.5);
  await cluster.stopAll();
});

test('proposals for many small appends are not resent while they are still in flight on slow links', async (t) => {
  const cluster = await SlowCluster.started();
  const note = 'x'.repeat(1_000);
  const appends = Array.from({ length: 5_000 }, () => cluster.node('a').append({ ...add(), note } as never));
  await cluster.clock.run(Promise.all(appends));
  await cluster.level();
  const bytes = 5_000 * 1_060;
  t.log([cluster.shareTo('b', bytes), cluster.shareTo('c', bytes)]);
  for (const id of ['b', 'c']) t.true(cluster.shareTo(id, bytes) < 1.3);
  await cluster.stopAll();
});

test('an append of a large entry fails quickly if no majority can receive the entry', async (t) => {
  const cluster = await SlowCluster.started();
  cluster.kill('b');
  cluster.kill('c');
  const from = cluster.clock.now;
  const error = await cluster.clock.failure(cluster.node('a').append(large(4 * mebibyte), { retry: () => undefined }));
  t.like(error, { code: 'PAXAKOS_NO_QUORUM', effect: 'none' });
  t.true(cluster.clock.now - from < 3_000);
  await cluster.stopAll();
});
