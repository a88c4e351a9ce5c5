// Goal: large entries and a fetched log cross a narrow link about once, and keep it mostly full (H83). Method: count bytes and time on a virtual
// clock.
import { cases } from '@paxakos/testing';
import test from 'ava';
import { measure } from '../costs/measure.ts';
import { MeteredCluster } from '../costs/metered-cluster.ts';
import { fill, uploads } from '../costs/narrow-links.ts';
import { member, note } from '../journal.ts';

for (const [workload, shareMin] of cases(
  [
    [uploads('client', 250_000), 0.9],
    [uploads('client', 250_000, true, 132_000), 0.9],
    [uploads('client', 50_000, false), 0.65],
  ],
  [
    [uploads('follower', 250_000), 0.7],
    [uploads('client', 250_000, false, 1_000_000), 0.9],
    [uploads('leader', 250_000, true, 263_000), 0.9],
  ],
))
  test(`H83: none fails, and the link is mostly full, with ${workload.title}`, async (t) => {
    const { bytes: sent, results, tookMs } = await measure(workload);
    t.deepEqual(
      results.flatMap(({ failure }) => failure ?? []),
      [],
    );
    const total = workload.calls.reduce((sum, { bytes = 0 }) => sum + bytes, 0);
    const share = (total * 1_000) / tookMs / Number(workload.bytesPerSecond);
    t.true(share > shareMin, `${share}`);
    // Each document must reach three members.
    t.true(sent / total < 3.75, `${sent / total} copies`);
  });

const keepsLog = { snapshotEveryBytes: 1e9 };

/** Returns a cluster in which one node lacks 8 MB of the log, and begins to fetch them now. */
async function fetching(ids: readonly string[], isNew: boolean, bytesPerSecond: number) {
  const cluster = await new MeteredCluster(true, ids).startAll(member, keepsLog);
  await cluster.clock.run(cluster.node('a').append(note('founding', 0)));
  const id = isNew ? 'n' : cluster.followers[0];
  cluster.network.cut(id);
  await fill(cluster);
  cluster.network.heal();
  cluster.setDistance(id, 20, bytesPerSecond);
  if (isNew) {
    await cluster.clock.run(cluster.node('a').members.add(id));
    await cluster.start(id, member, keepsLog);
  }
  return { cluster, node: cluster.node(id) };
}

for (const bytesPerSecond of cases([100_000], [400_000]))
  for (const [name, ids, isNew] of [
    ['the second member', ['a'], true],
    ['the fourth member', ['a', 'b', 'c'], true],
    ['a lagging member', ['a', 'b', 'c'], false],
  ] as const)
    test(`H83: ${name} fetches the log about once over ${bytesPerSecond / 1_000} kB/s`, async (t) => {
      const { cluster, node } = await fetching(ids, isNew, bytesPerSecond);
      const { rounds } = cluster.spent;
      cluster.bytesTo.clear();
      await cluster.clock.until(() => node.round >= rounds, 600_000);
      const copies = Number(cluster.bytesTo.get(node.id)) / 8_000_000;
      t.true(copies > 1 && copies < 1.25, `${copies}`);
    });

test('a member that fetches the log over a narrow link goes on within seconds, whichever peer dies', async (t) => {
  for (const dead of ['a', 'b', 'c']) {
    const { cluster, node } = await fetching(['a', 'b', 'c'], true, 400_000);
    await cluster.clock.pass(10_000);
    cluster.kill(dead);
    await cluster.clock.pass(1_000);
    const { round } = node;
    await cluster.clock.pass(3_000);
    t.true(node.round > round, dead);
  }
});
