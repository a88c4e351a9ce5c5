// Goal: the errors and the health of a member that has failed, or has discarded its state, name the true cause. Method: three nodes on a virtual clock.
import { TestDisk } from '@paxakos/testing';
import test from 'ava';
import type { Replica } from '../src/index.ts';
import { member, pay } from './bank.ts';
import { MemberCluster, type MemberNode } from './member-cluster.ts';

type Member = MemberNode & Pick<Replica<{ m: number }>, 'maps' | 'schedules'>;

const features = { maps: { m: true }, schedules: true };
const calls: Readonly<Record<string, (node: Member) => Promise<unknown>>> = {
  set: ({ maps }) => maps.m.set('key', 2),
  increment: ({ maps }) => maps.m.increment('key'),
  transaction: ({ maps }) => maps.transaction(({ m }) => m.set('key', 2)),
  plan: ({ schedules }) => schedules.plan('kind', 'key'),
  lock: ({ locks }) => locks.using('lock', () => {}),
  append: (node) => node.append(pay('ada', 1)),
};

/** Starts a cluster that `a` leads, with a member whose next write fails after `breakDisk`. */
async function fragile(id: string) {
  const cluster = new MemberCluster();
  const storage = new TestDisk().storage();
  for (const each of ['a', 'b', 'c'])
    await cluster.start(each, member, { ...features, ...(each === id && { storage }) });
  const node = cluster.node(id) as Member;
  await cluster.clock.until(() => ['a', 'b', 'c'].every((each) => cluster.node(each).participation.type === 'active'));
  await cluster.clock.run(cluster.node('a').append(pay('ada', 1)));
  await cluster.clock.run(node.maps.m.set('key', 1));
  await cluster.clock.pass(1_000);
  const breakDisk = (): void => {
    storage.append = () => Promise.reject(new Error('the disk is on fire'));
  };
  return { cluster, node, breakDisk };
}

for (const [role, id] of Object.entries({ leader: 'a', follower: 'c' }))
  for (const [name, call] of Object.entries(calls))
    test(`${name}: a call in flight rejects at once with the cause, if its member fails as ${role}`, async (t) => {
      const { cluster, node, breakDisk } = await fragile(id);
      const { clock } = cluster;
      t.is(node.status === 'leading', role === 'leader');
      breakDisk();
      const calledAt = clock.now;
      const ofCall = await clock.failure(call(node));
      const ofLaterCall = await clock.failure(call(node));
      for (const error of [ofCall, ofLaterCall]) {
        const isWaiter = name === 'lock' && error === ofCall;
        t.like(error, { code: isWaiter ? 'PAXAKOS_STOPPED' : 'PAXAKOS_SHUT_DOWN' });
        t.regex((error as Error).message, /the disk is on fire/);
      }
      if (name !== 'lock') t.like([ofCall, ofLaterCall], [{ effect: 'unknown' }, { effect: 'none' }]);
      t.true(clock.now - calledAt < 1_000, `${clock.now - calledAt} ms`);
    });

test('health: a member that has failed blames no other member', async (t) => {
  const { cluster, node, breakDisk } = await fragile('c');
  breakDisk();
  await cluster.clock.run(cluster.node('a').append(pay('ada', 1)));
  await cluster.clock.until(() => node.status === 'failed');
  const { details, isHealthy } = await cluster.clock.run(node.health());
  t.deepEqual([isHealthy, details.map(({ code }) => code)], [false, ['failed']]);
});

test('append: a follower that discards its state does not blame the leader', async (t) => {
  const { cluster, node } = await fragile('c');
  const { clock, network } = cluster;
  await clock.run(node.append(pay('ada', 1)));
  network.partition(['a', 'b'], ['c']);
  const appended = node.append(pay('ada', 1));
  const failure = appended.catch((error: unknown) => error);
  await clock.pass(5);
  await clock.run(node.eject('a test'));
  t.like(await clock.run(failure), { code: 'PAXAKOS_DISORIENTED', effect: 'unknown' });
});
