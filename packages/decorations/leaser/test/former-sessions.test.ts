// Goal: a restarted node frees the claims of its former run at once, but only if its storage proves that this very run has ended. Method:
// storages that name their holders as the test says. `lock-restarts.test.ts` in `examples` uses real directories and processes.
import type { Storage, StorageHolders, Voter } from '@paxakos/core/contracts';
import { TestDisk } from '@paxakos/testing';
import test from 'ava';
import { LeaseCluster } from './lease-cluster.ts';
import type { LeasingEntry } from './leasing-state.ts';

function storageOf(disk: TestDisk, holders: StorageHolders): Storage {
  const storage = disk.storage();
  const open = storage.open.bind(storage);
  return Object.assign(storage, {
    open: async (...args: Parameters<Storage['open']>) => ({ ...(await open(...args)), holders }),
  });
}

/** Node a holds x and waits for y under the storage holder `first`, and b holds y. Each restart kills a. */
async function holding() {
  const cluster = new LeaseCluster();
  const disk = new TestDisk();
  const start = (holders: StorageHolders, voter: Voter<LeasingEntry> = {}) =>
    cluster.start('a', { storage: storageOf(disk, holders), voter });
  const other = storageOf(new TestDisk(), { current: 'first', ended: undefined });
  await Promise.all([
    start({ current: 'first', ended: undefined }),
    cluster.start('b', { storage: other }),
    cluster.start('c'),
  ]);
  await cluster.clock.run(cluster.node('b').leaser.takeLease('y'));
  await cluster.clock.run(cluster.node('a').leaser.takeLease('x'));
  void cluster.node('a').leaser.takeLease('y', { durationMs: 20_000 });
  await cluster.clock.until(() => cluster.table('b').size === 3);
  const restart = (holders: StorageHolders, voter: Voter<LeasingEntry> = {}) => {
    cluster.kill('a');
    disk.crash();
    return start(holders, voter);
  };
  return { cluster, restart };
}

test('leaser: a restarted node frees all claims of the run that its storage proves to have ended', async (t) => {
  const { cluster, restart } = await holding();
  await restart({ current: 'second', ended: 'first' });
  await cluster.clock.pass(1_000);
  t.deepEqual(
    Array.from(cluster.table('b').claims(), ({ holder }) => holder),
    ['b'],
  );
});

test('H26: a lease that outlives its process is not freed by the restart, and expires', async (t) => {
  const { cluster, restart } = await holding();
  await cluster.clock.run(cluster.node('a').leaser.takeLease('z', { outlivesProcess: true }));
  const { leaser } = await restart({ current: 'second', ended: 'first' });
  await cluster.clock.pass(1_000);
  t.is(cluster.table('b').holderOf('x'), undefined);
  t.like(await cluster.failure(leaser.takeLease('z', { waitMs: 0 })), { reason: 'held' });
  t.true((await cluster.clock.run(leaser.takeLease('z'))).isHeld);
});

test('leaser: a restarted node gets its former lease with waitMs 0, even in its first call', async (t) => {
  const { cluster, restart } = await holding();
  // The session cannot end before the first claim has met it.
  const contemplateProposal: Voter<LeasingEntry>['contemplateProposal'] = (proposal) => ({
    vote: proposal.entry()?.type === 'lease/end' && cluster.applied('b', 'lease/take').length < 4 ? 'nay' : 'yea',
  });
  const { leaser } = await restart({ current: 'second', ended: 'first' }, { contemplateProposal });
  t.true((await cluster.clock.run(leaser.takeLease('x', { waitMs: 0 }))).isHeld);
});

for (const [what, ended] of [
  ['a copy of its storage', undefined],
  ['a proof about another holder', 'copy'],
  ['a proof about a holder with a similar id', 'irst'],
] as const)
  test(`H26: a node that starts with ${what} frees no claim`, async (t) => {
    const { cluster, restart } = await holding();
    const { leaser } = await restart({ current: 'second', ended });
    t.like(await cluster.failure(leaser.takeLease('x', { waitMs: 0 })), { reason: 'held' });
    await cluster.clock.pass(3_000);
    t.is(cluster.table('b').size, 3);
  });
