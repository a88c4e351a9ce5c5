// Goal: the loops of a node wait until the node is added, and end once it is removed. Method: `startNode` on a virtual clock. The members
// restart while the node waits, so that it learns a log which does not list it.
import '@paxakos/schedules';
import test from 'ava';
import type { StartedNode } from '../src/index.ts';
import { member } from './bank.ts';
import { MemberCluster, type MemberNode } from './member-cluster.ts';

type FullNode = MemberNode &
  StartedNode<{ maps: { config: number }; schedules: true; elections: true; presence: true }>;

const options = { elections: true, schedules: true, presence: true };
const exiled = { code: 'PAXAKOS_EXILED' };

/** Each call runs `done` once it works. */
const loops = (node: FullNode, name: string, done: (call: string) => void) => ({
  handle: () => node.schedules.handle(name, () => done('handle')),
  run: () => node.schedules.run(name, 5_000, () => done('run')),
  election: () => node.elections.run(name, () => done('election')),
  lock: () => node.locks.using(name, () => done('lock')),
  join: () => node.presence.join(name, 1).then(() => done('join')),
});

const watches = (node: FullNode, name: string): Record<string, AsyncIterator<unknown>> => ({
  queryWatch: node.watch('balance', name),
  keyWatch: node.maps.config.watch(name),
  prefixWatch: node.maps.config.watch({ prefix: name }),
  electionWatch: node.elections.watch(name),
  presenceWatch: node.presence.watch(name),
});

async function withWaitingNode(): Promise<{ cluster: MemberCluster; node: FullNode }> {
  const cluster = await new MemberCluster().startAll(member, options);
  // In a cluster that has never had a job, the node would wait for the versions of the members, and get no refusal.
  await cluster.clock.run((cluster.node('a') as FullNode).schedules.plan('other', '1'));
  return { cluster, node: (await cluster.start('d', member, options)) as FullNode };
}

for (const votes of [true, false]) {
  const role = votes ? 'voter' : 'learner';

  test(`jobs, schedules, elections, locks, presence and watches wait until their node is added as a ${role}`, async (t) => {
    const { cluster, node } = await withWaitingNode();
    const { clock } = cluster;
    const results: Record<string, unknown> = {};
    const begin = (name: string): void => {
      const note = (call: string, result: unknown = 'works'): void => {
        results[`${name} ${call}`] = result;
      };
      const calls: Record<string, () => Promise<unknown>> = loops(node, name, note);
      for (const [call, watch] of Object.entries(watches(node, name)))
        calls[call] = () => watch.next().then(() => note(call));
      for (const [call, start] of Object.entries(calls)) {
        note(call, 'waits');
        start().catch((error: { code: string }) => note(call, error.code));
      }
    };
    begin('early');
    await clock.pass(3_000);
    // Only a member that hears no other member tells its time to a stranger, whose jobs and schedules then go on to their first read.
    for (const [one, other] of ['ab', 'ac', 'bc']) cluster.network.cut(one as string, other);
    for (const id of ['a', 'b', 'c']) await cluster.restart(id, member, options);
    await clock.pass(15_000);
    cluster.network.heal();
    await clock.pass(10_000);
    t.like(await clock.failure(node.query('balance', 'ada')), exiled);
    begin('late');
    for (const waitMs of [0, 1_000]) t.like(await clock.failure(node.locks.take('brief', { waitMs })), exiled);
    await clock.pass(40_000);
    const a = cluster.node('a') as FullNode;
    await clock.run(a.members.add({ id: 'd', votes }));
    for (const name of ['early', 'late'])
      await clock.run(Promise.all([a.schedules.plan(name, '1'), a.maps.config.set(name, 1)]));
    await clock.pass(15_000);
    t.deepEqual(
      Object.entries(results).filter(([, result]) => result !== 'works'),
      [],
    );
  });

  test(`the first election, lock and presence entry of a removed ${role} are refused${votes ? ', also after its restart' : ''}`, async (t) => {
    const { cluster } = await withWaitingNode();
    const { clock } = cluster;
    await clock.run(cluster.node('a').members.add({ id: 'd', votes }));
    await clock.pass(5_000);
    await clock.run(cluster.node('a').members.remove('d'));
    await clock.pass(5_000);
    if (votes) await cluster.restart('d', member, options);
    const { election, lock, join } = loops(cluster.node('d') as FullNode, 'x', t.fail);
    for (const start of [election, lock, join]) t.like(await clock.failure(start()), exiled);
  });
}
