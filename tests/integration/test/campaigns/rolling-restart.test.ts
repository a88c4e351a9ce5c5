// Goal: a rolling restart under load causes only the elections of the hand-overs, and costs no append on a running node more than 100 ms.
// Method: clusters with the default features of `startNode`, on a virtual clock. As over ZeroMQ, each peer needs up to 500 ms to reconnect
// to a restarted node. SEEDS sets the number of seeds, and FROM the first seed.
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import { agreedLeader } from '../../src/drill/agreed-leader.ts';
import { FailingCluster } from './failing-cluster.ts';

const appendMsMax = 100;
const reconnectMsMax = 500;

/** Restarts a node. Resolves to the problems that this causes. */
async function restart(cluster: FailingCluster, id: string): Promise<readonly string[]> {
  const { clock, load, network, random } = cluster;
  const others = cluster.ids.filter((other) => other !== id);
  load.resting.add(id);
  await clock.until(() => load.appends.every(({ node, result }) => node !== id || result !== undefined));
  const first = load.appends.length;
  await cluster.stop(id);
  await clock.pass(100 + random() * 500);
  const leader = agreedLeader(cluster.nodes);
  for (const other of others) {
    const link = network.link(other, id);
    link.set({ loss: 1 });
    clock.view().after(random() * reconnectMsMax, () => link.set({ loss: 0 }));
  }
  await cluster.startFromDisk(id);
  const bidders = new Set<string>();
  const onDirective = ({ kind, leader: bidder }: { readonly kind: string; readonly leader: string }): void => {
    if (kind === 'prepare') bidders.add(bidder);
  };
  for (const node of cluster.nodes) node.on('directive', onDirective);
  load.resting.delete(id);
  await clock.pass(reconnectMsMax + 700);
  const slow = load.appends.slice(first).filter(({ node, tookMs }) => node !== id && tookMs > appendMsMax);
  return [
    ...(leader === undefined ? ['no node leads after the stop'] : []),
    ...[...bidders].map((bidder) => `${bidder} bids against ${leader}`),
    ...slow.slice(0, 1).map(({ node, tookMs }) => `an append on ${node} takes ${Math.round(tookMs)} ms`),
  ];
}

test('H56: a rolling restart deposes no running leader, fails no append, and delays none on another node by more than 100 ms', async (t) => {
  t.timeout(3_600_000);
  const [from, seeds] = [Number(process.env['FROM'] ?? 1), seedCount(4, 1)];
  const problems: string[] = [];
  for (let seed = from; seed < from + seeds; seed += 1) {
    const cluster = await FailingCluster.loaded(seed);
    for (const id of cluster.ids)
      for (const problem of await restart(cluster, id)) problems.push(`seed ${seed}, restart of ${id}: ${problem}`);
    for (const { id, result } of cluster.load.appends)
      if (result !== undefined && 'error' in result)
        problems.push(`seed ${seed}: ${id} fails: ${String(result.error)}`);
  }
  t.deepEqual(problems, []);
});
