import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { checkedInteger } from '@paxakos/core/plugin-kit';
import { DrillCluster } from './drill-cluster.ts';
import { drillFailover } from './drill-failover.ts';
import { drillRestart } from './drill-restart.ts';
import { drillSchedules } from './drill-schedules.ts';

const warmUpMs = 1_000;

/** Kills, cuts off, pauses and restarts the nodes of a cluster of three processes under load, and prints what their users would notice. */
export async function drill(args: readonly string[]): Promise<void> {
  const option = { type: 'string' } as const;
  const options = { kills: option, cuts: option, pauses: option, restarts: option, appends: option, schedules: option };
  const { appends = '600', schedules, ...given } = parseArgs({ args: [...args], options }).values;
  if (schedules !== undefined)
    return console.log(await drillSchedules(checkedInteger('--schedules', Number(schedules), 1, 3_600)));
  const counts = Object.keys(given).length > 0 ? given : { kills: '50', cuts: '10', pauses: '10', restarts: '3' };
  const [kills = 0, cuts = 0, pauses = 0, restarts = 0] = (['kills', 'cuts', 'pauses', 'restarts'] as const).map(
    (name) => checkedInteger(`--${name}`, Number(counts[name] ?? 0), 0, 10_000),
  );
  // Each node appends from one timer, whose shortest interval is 1 ms.
  const cluster = new DrillCluster(checkedInteger('--appends', Number(appends), 1, 3_000));
  try {
    await Promise.all(cluster.ids.map((id) => cluster.start(id)));
    await cluster.load(cluster.ids);
    await sleep(warmUpMs);
    await cluster.drain(cluster.ids);
    await drillRestart(cluster, restarts);
    await drillFailover(cluster, 'kill', kills);
    await drillFailover(cluster, 'cut', cuts);
    await drillFailover(cluster, 'pause', pauses);
  } finally {
    await cluster.close();
  }
}
