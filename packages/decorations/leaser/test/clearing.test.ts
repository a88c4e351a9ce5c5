// Goal: a leaser needs no other decoration, and refuses a state or an entry that it cannot work with. Method: nodes on a virtual clock.
import { applyWith } from '@paxakos/core';
import test from 'ava';
import { LeaseTable } from '../src/index.ts';
import { LeaseCluster, startedCluster } from './lease-cluster.ts';
import { take } from './lease-entries.ts';
import { LeasingState, leasingStates } from './leasing-state.ts';

for (const clearExpired of [undefined, false])
  test(`leaser: ${clearExpired === false ? 'keeps' : 'clears'} the lease of a dead node if clearExpired is ${clearExpired}`, async (t) => {
    const cluster = await startedCluster({ leasing: clearExpired === undefined ? {} : { clearExpired } });
    await cluster.clock.run(cluster.node('a').leaser.takeLease('x', { durationMs: 3_000 }));
    await cluster.level();
    cluster.kill('a');
    await cluster.clock.pass(3_000);
    t.is(cluster.table('b').size, 1);
    await cluster.clock.pass(10_000);
    t.is(cluster.table('b').size, clearExpired === false ? 1 : 0);
    await cluster.stopAll();
  });

test('leaser: while the log stands still, tries to clear one session at a time, and then clears the others', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  // Each duration has its own session. The sessions expire one after another.
  for (let at = 0; at < 20; at += 1)
    await clock.run(cluster.node('a').leaser.takeLease(`x${at}`, { durationMs: 3_000 + at * 200 }));
  await cluster.level();
  cluster.kill('a');
  // A majority still answers shortly before the first sessions expire.
  await clock.pass(2_800);
  network.cut('b', 'c');
  let queuedMax = 0;
  for (let step = 0; step < 150; step += 1) {
    await clock.pass(100);
    const { queuedAppends } = await clock.run(cluster.node('b').health({ waitMs: 1 }));
    queuedMax = Math.max(queuedMax, queuedAppends);
  }
  t.is(queuedMax, 1);
  network.heal();
  await clock.until(() => cluster.table('b').size === 0, 3_000);
  await cluster.stopAll();
});

/** Returns a cluster in which c has taken a lease and died, and a function that measures the time until that lease is cleared. */
async function withDeadHolder(durationMs: number) {
  const cluster = await startedCluster();
  const { clock } = cluster;
  await clock.run(cluster.node('c').leaser.takeLease('x', { durationMs }));
  cluster.kill('c');
  await clock.run(cluster.node('a').leaser.takeLease('own', { durationMs: 600_000 }));
  const timeToClear = async (): Promise<number> => {
    let ms = 0;
    for (; cluster.table('a').holderOf('x') !== undefined && ms < 60_000; ms += 10) await clock.pass(10);
    return ms;
  };
  return { cluster, timeToClear };
}

for (const durationMs of [300, 1_000, 10_000])
  test(`leaser: without an outage, the question for a majority does not delay the clearing after ${durationMs} ms`, async (t) => {
    const { cluster, timeToClear } = await withDeadHolder(durationMs);
    // The margin is 500 ms, and the beginning and the end may each be noticed one check late.
    t.true((await timeToClear()) <= durationMs * 1.01 + 500 + 2 * 200);
    await cluster.stopAll();
  });

test('leaser: after an outage, the clearing waits for the renewals, for up to a second', async (t) => {
  const { cluster, timeToClear } = await withDeadHolder(10_000);
  cluster.network.cut('b');
  await cluster.clock.pass(15_000);
  cluster.network.heal();
  await cluster.clock.run(cluster.node('a').read(() => {}, { consistency: 'linearizable' }));
  const ms = await timeToClear();
  t.true(ms >= 800 && ms <= 1_200, `${ms} ms`);
  await cluster.stopAll();
});

test('leaser: a node does not start if its state lacks the table or a handler', async (t) => {
  await t.throwsAsync(new LeaseCluster().start('a', { leasing: { table: () => null as never } }), {
    code: 'PAXAKOS_INVALID',
    message: /^leaser\.table\(\) is null: it must return the LeaseTable/,
  });
  const { 'lease/clear': _, ...others } = new LeaseTable().handlers;
  const create = (): LeasingState => Object.assign(new LeasingState(), { apply: applyWith(others as never) });
  await t.throwsAsync(new LeaseCluster().start('a', { state: { ...leasingStates, create } }), {
    code: 'PAXAKOS_INVALID',
    message: /^state has no handlers for lease\/clear: leaser needs them; add/,
  });
});

test('leaser: entries carry a version, and a node keeps its state but becomes outdated at an unknown one', async (t) => {
  const cluster = await startedCluster();
  await cluster.clock.run(cluster.node('a').leaser.takeLease('x'));
  t.is(cluster.applied('a', 'lease/take')[0]?.version, 1);
  const table = cluster.table('a');
  await cluster.clock.run(cluster.node('a').append({ ...take([{ claim: 'new' }]), version: 2 as never }));
  await cluster.clock.until(() => cluster.node('a').status === 'outdated');
  t.is(table.size, 1);
  t.deepEqual(cluster.events('a', 'eject'), []);
  await cluster.stopAll();
});
