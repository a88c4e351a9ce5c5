// Goal: a wrong state does not spread, no membership change makes a node eject a correct state, and learners compare their states
// but have no vote.
// Method: clusters with catchUp whose states a test corrupts.
import { catchUp } from '@paxakos/catch-up';
import test from 'ava';
import { DivergedError } from '../src/index.ts';
import { type StartOptions, startedCluster, type TestCluster } from './test-cluster.ts';
import { add, setMembers } from './test-state.ts';

const windows = [1, 3, 1_024];
const verify = { everyRounds: 5, intervalMs: Number.POSITIVE_INFINITY };

const repairing = (): NonNullable<StartOptions['below']> => catchUp() as never;

const started = (concurrency: number, ids: readonly string[] = ['a', 'b', 'c']): Promise<TestCluster> =>
  startedCluster({ ids, concurrency, verify }, { below: repairing() });

/** Appends entries up to a round, and waits until the last checkpoint is confirmed on every node. */
async function confirmed(cluster: TestCluster, round: number): Promise<void> {
  await cluster.appendTo('a', round);
  await cluster.level();
  const last = round - (round % 5);
  await cluster.clock.until(() => cluster.ids.every((id) => cluster.node(id).verify.lastConfirmed === last));
}

/** Waits until the nodes have applied the same rounds. Resolves to true if their states are equal. */
async function equal(cluster: TestCluster, ...ids: readonly string[]): Promise<boolean> {
  await cluster.level(...ids);
  const [first, ...others] = ids.map((id) => JSON.stringify(cluster.state(id).freeze()));
  return others.every((other) => other === first);
}

for (const size of windows)
  test(`verify: a corrupted state is never confirmed and never spreads (window of ${size})`, async (t) => {
    const cluster = await started(size, ['a', 'b', 'c', 'd', 'e']);
    await confirmed(cluster, 12);
    cluster.state('c').sum += 1_000_000;
    // `d` has no state, and `c` is the only node that it can ask for one.
    for (const id of ['a', 'b', 'e']) for (const other of ['c', 'd']) cluster.network.cut(other, id);
    await cluster.clock.run(cluster.node('d').eject('by hand'));
    const asked = cluster.node('c').verify.confirms();
    await cluster.clock.pass(30_000);
    t.false(await cluster.clock.run(asked));
    t.deepEqual(cluster.events('d', 'install'), []);
    cluster.network.heal();
    await cluster.clock.until(() => cluster.node('d').status !== 'disoriented');
    t.true(cluster.state('d').sum < 1_000_000);
    await cluster.appendTo('a', 20);
    await cluster.clock.until(() => cluster.events('c', 'eject').length > 0);
    t.true(cluster.events('c', 'eject')[0]?.reason instanceof DivergedError);
    t.true(await equal(cluster, 'a', 'b', 'c', 'd', 'e'));
    await cluster.stopAll();
  });

/** Calls `replace`, which changes the members and returns the ids of the remaining nodes. Returns how these nodes judge their states. */
async function changing(
  size: number,
  replace: (cluster: TestCluster, join: (id: string) => Promise<void>) => Promise<readonly string[]>,
) {
  const cluster = await started(size);
  const join = async (id: string): Promise<void> => {
    await cluster.start(id, { below: repairing() });
  };
  await confirmed(cluster, 12);
  const left = await replace(cluster, join);
  const [first] = left as [string];
  const from = cluster.node(first).round;
  await cluster.appendTo(first, from + 12);
  await cluster.level(...left);
  const ejected = left.filter((id) => cluster.events(id, 'eject').length > 0);
  const undecided = left.filter((id) => cluster.checks(id, 'undecided').length > 0);
  const confirms = await Promise.all(left.map((id) => cluster.clock.run(cluster.node(id).verify.confirms())));
  const unconfirmed = left.filter((id) => (cluster.node(id).verify.lastConfirmed ?? 0) < from);
  const isEqual = await equal(cluster, ...left);
  await cluster.stopAll();
  return { ejected, undecided, confirms: confirms.every(Boolean), unconfirmed, isEqual };
}

const sound = { ejected: [], undecided: [], confirms: true, unconfirmed: [], isEqual: true };

const isIn = (cluster: TestCluster, ...ids: readonly string[]): Promise<void> =>
  cluster.clock.until(() => ids.every((id) => cluster.node(id).participation.type === 'active'));

for (const size of windows) {
  test(`verify: no node ejects a correct state while the members are replaced one by one (window of ${size})`, async (t) => {
    const result = await changing(size, async (cluster, join) => {
      const members = ['a', 'b', 'c'];
      for (const [old, young] of [
        ['c', 'd'],
        ['b', 'e'],
        ['a', 'f'],
      ] as const) {
        members.splice(members.indexOf(old), 1, young);
        const stays = members.find((id) => id !== young) as string;
        await cluster.append(stays, setMembers(...members));
        await join(young);
        await isIn(cluster, young);
        cluster.kill(old);
        // The other members continue without the node that was replaced.
        await cluster.append(stays, add());
      }
      return members;
    });
    t.deepEqual(result, sound);
  });

  test(`verify: no node ejects a correct state while all members are replaced at once (window of ${size})`, async (t) => {
    const result = await changing(size, async (cluster, join) => {
      await cluster.append('a', setMembers('d', 'e', 'f'));
      for (const id of ['d', 'e', 'f']) await join(id);
      await isIn(cluster, 'd');
      // The former leader has left, and the last new member does not become active until another entry is committed.
      await cluster.append('d', add());
      await isIn(cluster, 'e', 'f');
      for (const id of ['a', 'b', 'c']) cluster.kill(id);
      return ['d', 'e', 'f'];
    });
    t.deepEqual(result, sound);
  });

  test(`verify: confirms the state of a node that joins, and of the last node that remains (window of ${size})`, async (t) => {
    const joining = await changing(size, async (cluster, join) => {
      await cluster.append('a', setMembers('a', 'b', 'c', 'd'));
      await join('d');
      await isIn(cluster, 'd');
      return ['a', 'b', 'c', 'd'];
    });
    t.deepEqual(joining, sound);
    const alone = await changing(size, async (cluster) => {
      await cluster.append('a', setMembers('a'));
      await cluster.clock.pass(1_000);
      for (const id of ['b', 'c']) cluster.kill(id);
      return ['a'];
    });
    t.deepEqual(alone, sound);
  });
}

test("verify: a learner has no vote, but ejects its state if it differs from the majority's", async (t) => {
  const cluster = await started(3);
  await cluster.clock.run(cluster.node('a').members.add({ id: 'd', votes: false }));
  await cluster.start('d', { below: repairing() });
  await confirmed(cluster, 12);
  await cluster.level();
  // Two of four states are wrong, but only one of three voters.
  for (const id of ['c', 'd']) cluster.state(id).sum += 1;
  await cluster.appendTo('a', 15);
  for (const id of ['c', 'd']) {
    await cluster.clock.until(() => cluster.events(id, 'eject').length > 0);
    t.true(cluster.events(id, 'eject')[0]?.reason instanceof DivergedError);
  }
  t.true(await equal(cluster, 'a', 'b', 'c', 'd'));
  await cluster.stopAll();
});
