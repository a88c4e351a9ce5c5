// Goal: after a block of its event loop, a node blames no disk or peer whose answer is waiting. Method: a virtual clock jumps, and the
// overdue timers run before the answers arrive, as in Node.js.
import test from 'ava';
import { defineDecoration, never } from '../../src/index.ts';
import { startedCluster, type TestCluster } from './test-cluster.ts';
import type { TestDisk } from './test-disk.ts';
import { add } from './test-state.ts';

/** Resolves to the result of a call of `a`, whose answers wait during a block. */
async function acrossBlock<Result>(cluster: TestCluster, ms: number, call: () => Promise<Result>): Promise<Result> {
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.pause('a');
  const result = call();
  result.catch(() => {});
  await cluster.clock.pass(10);
  await cluster.clock.jump(ms);
  cluster.network.resume('a');
  return await cluster.clock.run(result);
}

/** Begins to stop a node whose disk has not confirmed its last write. */
async function stopping() {
  const cluster = await startedCluster({ disks: true });
  await cluster.append('a', add());
  const disk = cluster.disks.get('b') as TestDisk;
  disk.mode = 'hangs';
  await cluster.append('a', add());
  const stopped = cluster.node('b').stop();
  stopped.catch(() => {});
  await cluster.clock.pass(10);
  return { clock: cluster.clock, disk, stopped };
}

test('H64: stop: gives the disk its time after a block', async (t) => {
  const { clock, disk, stopped } = await stopping();
  await clock.jump(6_000);
  await clock.pass(3_000);
  disk.resume();
  t.truthy(await clock.run(stopped));
});

test('H47: stop: rejects if the disk hangs, even if the event loop stays blocked', async (t) => {
  const { clock, stopped } = await stopping();
  for (let turn = 0; turn < 17; turn += 1) await clock.jump(6_000);
  t.like(await clock.failure(stopped, 0), { code: 'PAXAKOS_STORAGE_FAILED' });
});

test('H64: beforeStop: a block takes the time of neither the running function nor the later ones', async (t) => {
  const log: string[] = [];
  const preparing = defineDecoration()({
    name: 'preparing',
    install({ beforeStop, clock }) {
      const sleep = (): Promise<void> => new Promise((resolve) => void clock.after(1_000, resolve));
      for (const name of ['second', 'first'])
        beforeStop(() =>
          sleep()
            .then(sleep)
            .then(() => void log.push(name)),
        );
      return {};
    },
  });
  const cluster = await startedCluster({ ids: ['a'] }, { build: (builder) => builder.with(preparing) });
  const stopped = cluster.node('a').stop();
  await cluster.clock.pass(10);
  await cluster.clock.jump(6_000);
  await cluster.clock.run(stopped);
  t.deepEqual(log, ['first', 'second']);
});

test('H64: health: counts the answers that have arrived during a block', async (t) => {
  const cluster = await startedCluster();
  t.like(await acrossBlock(cluster, 6_000, () => cluster.node('a').health()), { hasQuorum: true });
});

test('H64: append: commits with the votes that have arrived during a block, and its node stays the leader', async (t) => {
  const cluster = await startedCluster();
  await acrossBlock(cluster, 6_000, () => cluster.node('a').append(add(), { retry: never }));
  await cluster.clock.pass(1_000);
  t.is(cluster.node('a').status, 'leading');
});

test('H64: read: succeeds after a block of 31 s, although it needs more than the first answer', async (t) => {
  const cluster = await startedCluster({ ids: ['a', 'b', 'c', 'd', 'e'] });
  const read = () => cluster.node('a').read(() => 'read', { consistency: 'linearizable' });
  t.is(await acrossBlock(cluster, 31_000, read), 'read');
});
