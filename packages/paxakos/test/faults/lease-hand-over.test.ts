// Goal: with the default features, the leases of a stopped node go to the next waiter immediately, even if that node was the leader.
// Many locks cost few entries. Method: run complete nodes on a virtual clock and an in-memory network.
import { type CoordinatedState, coordinated, type Locks, locks } from '@paxakos/coordination';
import { createNode, type NodeBuilder } from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import { RunningCluster } from '@paxakos/testing';
import test from 'ava';
import { type FeatureApis, loadFeatures } from '../../src/index.ts';

type Apis = FeatureApis<object> & { readonly locks: Locks };

const decorations = [...(await loadFeatures<CoordinatedState>({})), locks()];

class LockCluster extends RunningCluster<CoordinatedState, Apis> {
  override async start(id: string) {
    const clock = this.clock.view();
    const transport = this.network.transport(id);
    const builder = createNode({
      id,
      members: this.founders,
      state: coordinated(),
      transport,
      storage: volatileStorage(),
      clock,
      random: this.random,
    });
    const decorated = decorations.reduce((below, decoration) => below.with(decoration as never) as never, builder);
    const node = await this.clock.run((decorated as unknown as NodeBuilder<CoordinatedState, Apis>).start());
    this.lives.set(id, { node, clock, transport, events: [] });
    return node;
  }
}

for (const isLeader of [true, false])
  test(`H90: the leases of a stopped ${isLeader ? 'leader' : 'follower'} go to the next waiter within 50 ms`, async (t) => {
    for (let seed = 1; seed <= 10; seed += 1) {
      const cluster = new LockCluster({ ids: ['a', 'b', 'c'], seed });
      cluster.network.setAll({ delayMs: 1, jitterMs: 1 });
      await cluster.startAll();
      await cluster.clock.pass(10_000);
      const nodes = [...cluster.nodes].sort((one) => ((one.status === 'leading') === isLeader ? -1 : 1));
      const [stopped, waiting] = nodes as [(typeof nodes)[0], (typeof nodes)[0]];
      const lease = await cluster.clock.run(stopped.locks.take('job'));
      lease.signal.onabort = () => void lease.release();
      const next = waiting.locks.take('job');
      await cluster.clock.pass(1_000);
      const before = cluster.clock.now;
      void stopped.stop();
      t.true((await cluster.clock.run(next)).token > lease.token);
      t.log(`${cluster.clock.now - before} ms`);
      t.true(cluster.clock.now - before < 50, `${cluster.clock.now - before} ms`);
      await cluster.stopAll();
    }
  });

test('locks: with the default features, 10,000 held locks and 3,000 waiters cost under 30 log entries a second', async (t) => {
  const cluster = new LockCluster({ ids: ['a', 'b', 'c'], seed: 1 });
  const { clock } = await cluster.startAll();
  const locksAt = (at: number): Locks => cluster.node(cluster.ids[at % 3] as string).locks;
  const held = await clock.run(Promise.all(Array.from({ length: 10_000 }, (_, at) => locksAt(at).take(`n${at}`))));
  let queued = 0;
  const onPlace = (): number => ++queued;
  const waiting = Promise.allSettled(
    Array.from({ length: 3_000 }, (_, at) => locksAt(at + 1).take(`n${at}`, { onPlace })),
  );
  await clock.until(() => queued === 3_000);
  const { round } = cluster.node('a');
  await clock.pass(30_000);
  const perSecond = (cluster.node('a').round - round) / 30;
  t.log(`${perSecond.toFixed(2)} entries per second`);
  t.true(perSecond < 30);
  t.true(held.every(({ isHeld }) => isHeld));
  await cluster.stopAll();
  await waiting;
});
