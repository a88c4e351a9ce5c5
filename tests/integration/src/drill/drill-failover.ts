import { setTimeout as sleep } from 'node:timers/promises';
import { describeAppends } from './describe-appends.ts';
import type { DrillCluster } from './drill-cluster.ts';
import type { DrillReport } from './drill-node.ts';

/** The fault that strikes the leader. */
export type LeaderFault = 'kill' | 'cut' | 'pause';

interface FailoverRun {
  /** The time from the fault until the other nodes name the new leader. */
  readonly failoverMs: number;
  /** The time from the end of the fault until the former leader names the leader, too. */
  readonly returnMs: number;
  readonly followers: readonly DrillReport[];
  /** Empty if the leader was killed. */
  readonly formerLeader: readonly DrillReport[];
}

/** Strikes the leader `count` times under load. Prints how long the leader hints were wrong, and how the appends ended. */
export async function drillFailover(cluster: DrillCluster, fault: LeaderFault, count: number): Promise<void> {
  const runs: FailoverRun[] = [];
  while (runs.length < count) runs.push(await strike(cluster, fault));
  if (count === 0) return;
  const times = (name: 'failoverMs' | 'returnMs'): string => {
    const sorted = runs.map((run) => Math.round(run[name])).sort((a, b) => a - b);
    return `median ${sorted[count >> 1]} ms, at most ${sorted.at(-1)} ms, ${sorted.filter((ms) => ms > 1_000).length} over 1 s`;
  };
  console.log(`${fault}, ${count} times`);
  console.log(`  right leader hint on the other nodes: ${times('failoverMs')}`);
  console.log(`  right leader hint on the former leader, once it is back: ${times('returnMs')}`);
  console.log(`  on the other nodes: ${describeAppends(runs.flatMap((run) => run.followers))}`);
  if (fault !== 'kill')
    console.log(`  on the former leader: ${describeAppends(runs.flatMap((run) => run.formerLeader))}`);
}

async function strike(cluster: DrillCluster, fault: LeaderFault): Promise<FailoverRun> {
  await cluster.load(cluster.ids);
  await sleep(100 + Math.random() * 200);
  const leader = await cluster.agreement(cluster.ids);
  const others = cluster.ids.filter((id) => id !== leader);
  const child = cluster.process(leader);
  const struckAt = performance.now();
  if (fault === 'kill') await child.kill();
  else if (fault === 'cut') await child.ask({ type: 'cut', isCut: true });
  else child.signal('SIGSTOP');
  await cluster.agreement(others);
  const failoverMs = performance.now() - struckAt;
  if (fault === 'kill') await cluster.start(leader);
  else if (fault === 'cut') await child.ask({ type: 'cut', isCut: false });
  else child.signal('SIGCONT');
  const backAt = performance.now();
  await cluster.agreement(cluster.ids);
  const returnMs = performance.now() - backAt;
  const [followers, former] = await Promise.all([cluster.drain(others), cluster.drain([leader])]);
  return { failoverMs, returnMs, followers, formerLeader: fault === 'kill' ? [] : former };
}
