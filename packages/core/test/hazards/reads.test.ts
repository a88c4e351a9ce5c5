// Goal: a linearizable read sees every entry that was acknowledged before the read began (H19 to H22). Method: whole nodes on a
// virtual clock. Most tests first use a stale read to show that the node lacks such an entry.

import test from 'ava';
import { type Commit, isPaxakosError } from '../../src/index.ts';
import { defineInternalDecoration } from '../../src/internal/index.ts';
import { startedCluster, type TestCluster } from '../node/test-cluster.ts';
import { add } from '../node/test-state.ts';

const linearizable = { consistency: 'linearizable' } as const;

const sumAt = (cluster: TestCluster, id: string): Promise<number> =>
  cluster.node(id).read((state) => state.sum, linearizable);

const staleSumAt = (cluster: TestCluster, id: string): Promise<number> =>
  cluster.node(id).read((state) => state.sum, { consistency: 'stale' });

/**
 * Returns a cluster in which node a has acknowledged an entry that adds 1,000, and was then cut off. Nodes b and c have accepted
 * this entry, but do not know that it is committed.
 */
async function acknowledgedAndUnlearnt(): Promise<TestCluster> {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  for (const id of ['b', 'c']) cluster.network.link(id, 'a').set({ delayMs: 40 });
  const acknowledged = cluster.node('a').append(add(1_000));
  await cluster.clock.pass(20);
  for (const id of ['b', 'c']) cluster.network.link('a', id).set({ isCut: true });
  await cluster.clock.run(acknowledged);
  cluster.network.cut('a');
  return cluster;
}

test('H19: a read on a new leader waits for acknowledged entries that the leader has not learned', async (t) => {
  const cluster = await acknowledgedAndUnlearnt();
  cluster.network.link('c', 'b').set({ delayMs: 20 });
  const first = sumAt(cluster, 'b');
  await cluster.clock.until(() => cluster.node('b').status === 'leading');
  t.is(await staleSumAt(cluster, 'b'), 1, 'b leads, but has not applied the entry');
  const second = sumAt(cluster, 'b');
  t.deepEqual(await cluster.clock.run(Promise.all([first, second])), [1_001, 1_001]);
  await cluster.stopAll();
});

test('H19: a read on a new leader waits until all committed entries are applied', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('b');
  for (let count = 0; count < 30; count += 1) await cluster.append('a', add());
  cluster.network.heal();
  cluster.network.cut('a');
  t.is(await staleSumAt(cluster, 'b'), 1);
  t.is(await cluster.clock.run(sumAt(cluster, 'b')), 31);
  await cluster.stopAll();
});

test('H21: a replaced leader that is unaware of its successor serves no linearizable reads', async (t) => {
  const cluster = await startedCluster({ tuning: { attemptMs: 500 } });
  await cluster.append('a', add());
  await cluster.level();
  // Two reads are in flight while the leadership changes, and another one begins afterwards.
  for (const id of ['b', 'c']) cluster.network.link(id, 'a').set({ isCut: true });
  const settled: unknown[] = [];
  const reads = [sumAt(cluster, 'a'), sumAt(cluster, 'a')].map((read) => read.then((sum) => settled.push(sum)));
  await cluster.clock.pass(5);
  cluster.network.cut('a');
  await cluster.append('b', add(1_000));
  t.is(cluster.node('a').status, 'leading');
  t.is(await staleSumAt(cluster, 'a'), 1, 'node a lacks the entry that b has acknowledged');
  reads.push(sumAt(cluster, 'a').then((sum) => settled.push(sum)));
  await cluster.clock.pass(3_000);
  t.deepEqual(settled, []);
  cluster.network.heal();
  await cluster.clock.run(Promise.all(reads));
  t.is(settled.length, 3);
  t.is(settled.at(-1), 1_001);
  await cluster.stopAll();
});

test('H22: a read rejects, and does not call its function, if the node stops before the read is confirmed', async (t) => {
  const cluster = await startedCluster({ disks: true });
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('a');
  let calls = 0;
  const read = cluster.node('a').read(() => {
    calls += 1;
  }, linearizable);
  read.catch(() => {});
  await cluster.clock.pass(5);
  await cluster.stop('a');
  t.true(isPaxakosError(await cluster.clock.failure(read), 'PAXAKOS_SHUT_DOWN'));
  t.is(calls, 0);
  await cluster.stopAll();
});

test('H22: a read on a restarted node sees everything that was applied before the read began', async (t) => {
  const cluster = await startedCluster({ disks: true });
  await cluster.append('a', add());
  await cluster.level();
  for (const id of ['b', 'c']) cluster.network.link(id, 'a').set({ delayMs: 40 });
  let calls = 0;
  const lost = cluster.node('a').read(() => {
    calls += 1;
  }, linearizable);
  lost.catch(() => {});
  await cluster.clock.pass(20);
  cluster.kill('a');
  cluster.network.setAll({ delayMs: 0 });
  for (let count = 0; count < 10; count += 1) await cluster.append('b', add());
  cluster.network.cut('a');
  await cluster.start('a');
  t.true((await staleSumAt(cluster, 'a')) <= 1, 'node a lacks the entries that were appended while it was down');
  const read = sumAt(cluster, 'a');
  cluster.network.heal();
  t.is(await cluster.clock.run(read), 11);
  t.is(calls, 0);
  await cluster.stopAll();
});

interface Call {
  readonly began: number;
  ended: number;
  /** The result of a read. It is `undefined` for an append, and for a read that has not returned. */
  sum: number | undefined;
}

/** Repeatedly appends entries that add 1, and reads the sum, at every node until `stop` is called. */
class Clients {
  readonly appends: Call[] = [];
  readonly reads: Call[] = [];
  readonly #cluster: TestCluster;
  readonly #pause: ReturnType<TestCluster['clock']['view']>;
  #isOn = true;
  readonly #working: Promise<unknown>;

  constructor(cluster: TestCluster) {
    this.#cluster = cluster;
    this.#pause = cluster.clock.view();
    this.#working = Promise.all(cluster.ids.flatMap((id) => [this.#work(id, 'append'), this.#work(id, 'read')]));
  }

  async #work(id: string, what: 'append' | 'read'): Promise<void> {
    const { clock } = this.#cluster;
    while (this.#isOn) {
      const call: Call = { began: clock.now, ended: Number.POSITIVE_INFINITY, sum: undefined };
      (what === 'append' ? this.appends : this.reads).push(call);
      try {
        if (what === 'append') await (await this.#cluster.node(id).append(add())).applied();
        else call.sum = await sumAt(this.#cluster, id);
        call.ended = clock.now;
      } catch (error) {
        if (!isPaxakosError(error)) throw error;
      }
      await new Promise<void>((resolve) => {
        this.#pause.after(3 + this.#cluster.random() * 20, resolve);
      });
    }
  }

  async stop(): Promise<void> {
    this.#isOn = false;
    await this.#cluster.clock.run(this.#working);
  }

  /** Describes each read whose result no order of the calls can explain. Each append adds 1, so a result is a number of appends. */
  get faults(): readonly string[] {
    const faults: string[] = [];
    const reads = this.reads.filter(({ sum }) => sum !== undefined);
    for (const { began, ended, sum = 0 } of reads) {
      const before = this.appends.filter((append) => append.ended < began).length;
      const possible = this.appends.filter((append) => append.began <= ended).length;
      const greatest = Math.max(0, ...reads.filter((read) => read.ended < began).map((read) => read.sum ?? 0));
      if (sum < before) faults.push(`the read at ${began} returned ${sum} after ${before} acknowledged appends`);
      if (sum > possible)
        faults.push(`the read that ended at ${ended} returned ${sum}, but at most ${possible} was possible`);
      if (sum < greatest) faults.push(`the read at ${began} returned ${sum}, but an earlier read returned ${greatest}`);
    }
    return faults;
  }
}

for (const seed of [1, 2, 3, 4]) {
  test(`H20, H21: reads are linearizable even if answers arrive twice and leaders change, seed ${seed}`, async (t) => {
    const cluster = await startedCluster({ seed });
    cluster.network.setAll({ loss: 0.05, duplication: 0.3, delayMs: 1, jitterMs: 30 });
    const clients = new Clients(cluster);
    for (let turn = 0; turn < 12; turn += 1) {
      await cluster.clock.pass(150);
      const id = cluster.ids[Math.floor(cluster.random() * 3)] ?? 'a';
      for (const other of cluster.ids) if (other !== id) cluster.network.link(other, id).set({ isCut: true });
      await cluster.clock.pass(cluster.random() * 200);
      cluster.network.cut(id);
      await cluster.clock.pass(cluster.random() * 400);
      cluster.network.heal();
    }
    cluster.network.setAll({ loss: 0, duplication: 0, delayMs: 0, jitterMs: 0 });
    await clients.stop();
    t.deepEqual(clients.faults, []);
    t.true(clients.reads.filter(({ sum }) => sum !== undefined).length > 50);
    t.true(clients.appends.filter(({ ended }) => Number.isFinite(ended)).length > 50);
    await cluster.stopAll();
  });
}

test('H20: a no-op append is not confirmed by a no-op that another node proposed', async (t) => {
  const noops = defineInternalDecoration()({
    name: 'noops',
    install: ({ appendNoop }) => ({ append: () => appendNoop() }),
  });
  const cluster = await startedCluster(
    { tuning: { messageEntryBytesMax: 1 } },
    { build: (builder) => builder.with(noops) },
  );
  const appendNoop = (id: string): Promise<Commit<void>> =>
    (cluster.node(id) as never as { noops: { append(): Promise<Commit<void>> } }).noops.append();
  await cluster.append('b', add());
  await cluster.level();
  cluster.network.cut('b');
  // Node b does not know that a has replaced it as the leader, and proposes a no-op. But in that round, a no-op of a is already
  // committed.
  await cluster.clock.run(appendNoop('a'));
  const { round } = await cluster.clock.run(cluster.node('a').append(add(1_000)));
  t.is(cluster.node('b').status, 'leading');
  const appended = appendNoop('b');
  await cluster.clock.pass(5);
  cluster.network.heal();
  t.true((await cluster.clock.run(appended)).round > round);
  await cluster.stopAll();
});
