import { setTimeout as sleep } from 'node:timers/promises';
import { describeAppends } from './describe-appends.ts';
import type { DrillCluster } from './drill-cluster.ts';
import type { DrillReport } from './drill-node.ts';

/** The time between the start of one node and the stop of the next one, in milliseconds. */
const settleMs = 3_000;

/**
 * Restarts all nodes one after another, `count` times, and prints the slowest append. A node has no load of its own while it stops. Its
 * load begins again once it is ready, as behind a readiness probe. An earlier append would wait until the node has caught up.
 */
export async function drillRestart(cluster: DrillCluster, count: number): Promise<void> {
  if (count === 0) return;
  const stayed: DrillReport[] = [];
  const restarted: DrillReport[] = [];
  let leaders = 0;
  let readyMs = 0;
  // The first election of a new cluster is not part of a restart.
  await cluster.load(cluster.ids);
  await sleep(settleMs);
  await cluster.drain(cluster.ids);
  for (const id of Array.from({ length: count }, () => cluster.ids).flat()) {
    const others = cluster.ids.filter((other) => other !== id);
    await cluster.load(others);
    await sleep(100);
    if ((await cluster.agreement(cluster.ids)) === id) leaders += 1;
    await cluster.process(id).ask({ type: 'stop' });
    await cluster.process(id).ended;
    await cluster.start(id);
    const startedAt = performance.now();
    await cluster.process(id).ask({ type: 'ready' });
    readyMs = Math.max(readyMs, performance.now() - startedAt);
    await cluster.load([id]);
    await sleep(settleMs);
    const [ofOthers, own] = await Promise.all([cluster.drain(others), cluster.drain([id])]);
    stayed.push(...ofOthers);
    restarted.push(...own);
  }
  const elections = [...stayed, ...restarted].reduce((sum, { elected }) => sum + elected, 0);
  console.log(`rolling restart, ${count} times: ${leaders} stops of a leader, ${elections} elections`);
  console.log(`  on the nodes that stay up: ${describeAppends(stayed)}`);
  console.log(`  on the restarted node: ${describeAppends(restarted)}`);
  console.log(`  the restarted node was ready at most ${Math.round(readyMs)} ms after its start`);
}
