// Goal: after an outage of the majority, live servers stay listed, a dead one goes, and the log names what a process has lost in the words of its
// program. Method: nodes and clients with their defaults, on a virtual clock.
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import type { Elections, Locks, Presence, Schedules } from '../../src/index.ts';
import { collect, MemberCluster } from '../member-cluster.ts';

import '@paxakos/schedules';

type Process = {
  readonly locks: Locks;
  readonly presence: Presence;
  readonly elections: Elections;
  readonly schedules: Schedules;
};

const features = { presence: true, elections: true, schedules: true };

/** The member `survivor` runs all the time, and is one of the servers. Two others are `delayMs` away from the members. */
async function started(survivor: string, delayMs: number) {
  const cluster = await new MemberCluster().startAll(undefined, features);
  const connect = async (id: string) =>
    (await cluster.connect(undefined, id, { schedules: true })) as unknown as Process;
  const servers = [cluster.node(survivor) as unknown as Process];
  for (const id of ['s1', 's2', 's3', 's4']) servers.push(await connect(id));
  const [dead, gateway] = [await connect('dead'), await connect('gateway')];
  for (const id of ['s3', 's4'])
    for (const member of ['a', 'b', 'c'])
      for (const link of [cluster.network.link(id, member), cluster.network.link(member, id)]) link.set({ delayMs });
  return { cluster, servers, dead, gateway };
}

const outages: Readonly<Record<string, (cluster: MemberCluster, ids: string[], ms: number) => Promise<void>>> = {
  async 'are down'(cluster, ids, ms) {
    cluster.network.partition(...ids.map((id) => [id]), ['dead']);
    for (const id of ids) await cluster.stop(id);
    await cluster.clock.pass(ms);
    cluster.network.partition(['dead']);
    for (const id of ids) await cluster.start(id, undefined, features);
  },
  async 'are cut off'(cluster, ids, ms) {
    cluster.network.partition(...ids.map((id) => [id]), ['dead']);
    await cluster.clock.pass(ms);
    cluster.network.partition(['dead']);
  },
};

for (const [what, outage] of Object.entries(outages))
  test(`presence: live servers stay listed if two of three members ${what}, and a dead one goes`, async (t) => {
    for (let seed = 0; seed < seedCount(40, 4); seed += 1) {
      const ids = ['a', 'b', 'c'];
      const [survivor = ''] = ids.splice(seed % 3, 1);
      const { cluster, servers, dead, gateway } = await started(survivor, 50 * (seed % 4));
      const { clock } = cluster;
      for (const server of [...servers, dead]) await clock.run(server.presence.join('api'));
      const { items } = collect(gateway.presence.watch('api'));
      await clock.pass(1_000 + 731 * seed);
      const outageMs = 6_000 + ((9_000 + seed * 3_217) % 38_000);
      await outage(cluster, ids, outageMs);
      await clock.pass(15_000);
      const lists = [...new Set(items.map((entries) => entries.map(({ node }) => node).join(' ')))];
      t.deepEqual(lists, [`${survivor} dead s1 s2 s3 s4`, `${survivor} s1 s2 s3 s4`], `seed ${seed}, ${outageMs} ms`);
    }
  });

for (const entrance of ['startNode', 'connect'])
  test(`${entrance}: after an outage, the log names a lock only if the program has taken it`, async (t) => {
    const { cluster, servers } = await started('a', 0);
    const { clock, warnings } = cluster;
    const { presence, elections, schedules, locks } = servers[entrance === 'startNode' ? 0 : 1] as Process;
    const reasons: string[] = [];
    const work = ({ signal }: { readonly signal: AbortSignal }): Promise<void> =>
      new Promise((resolve) =>
        signal.addEventListener('abort', () => resolve(void reasons.push(signal.reason.message))),
      );
    void elections.run('indexer', work);
    void schedules.run('sweep', 1_000, work);
    void schedules.handle('mail', work);
    await clock.run(Promise.all([presence.join('api'), schedules.plan('mail', 'ada'), locks.take('report')]));
    await clock.pass(3_000);
    await outages['are cut off']?.(cluster, ['b', 'c'], 25_000);
    const lost = warnings.filter((line) => line.includes('has lost')).join('\n');
    const purposes = [
      'the term in the election "indexer"',
      'the right to run the jobs "mail"',
      'the right to run the schedule "sweep"',
    ];
    for (const purpose of [...purposes, 'the entry in the group "api"', 'the lock "report"'])
      t.true(lost.includes(purpose), `${purpose} in ${lost}`);
    t.deepEqual(
      reasons.sort(),
      purposes.sort().map((purpose) => `${purpose} is no longer held: it could not be extended in time`),
    );
    // An operator needs the name of a lock only to revoke it.
    t.notRegex(warnings.join('\n'), /(?<!revoke the lock ")(paxakos|election)\//);
  });
