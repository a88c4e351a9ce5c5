// What the runs of jobs add to the log, by the size of their data.
import type { Schedules } from '@paxakos/schedules';
import '@paxakos/schedules';
import { upTo } from '../journal.ts';
import { MeteredCluster } from './metered-cluster.ts';
import { line } from './table.ts';

const jobCount = 4;

/** Returns the bytes by which the leader's log grows for each run. Each job fails once, and then succeeds. */
async function loggedBytesPerRun(dataBytes: number, formatVersionMax: number): Promise<number> {
  const cluster = new MeteredCluster(true);
  const { clock } = cluster;
  await cluster.startAll(undefined, { schedules: true, formatVersionMax });
  await clock.pass(2_000);
  const schedules: Schedules = Reflect.get(cluster.node(cluster.leader), 'schedules');
  for (const key of upTo(jobCount)) await clock.run(schedules.plan('mail', `${key}`, { data: 'x'.repeat(dataBytes) }));
  await clock.pass(1_000);
  const before = cluster.loggedBytes;
  let runs = 0;
  const job = ({ attempt }: { attempt: number }): void => {
    runs += 1;
    // The stack has the paths of this machine.
    if (attempt === 1) throw Object.assign(new Error('it is down'), { stack: undefined });
  };
  void schedules.handle('mail', job, { failed: 'retry', concurrency: 1 });
  await clock.until(() => runs === 2 * jobCount);
  await clock.pass(100);
  return Math.round((cluster.loggedBytes - before) / runs);
}

export async function jobRunLines(): Promise<string> {
  const lines = [
    `${jobCount} jobs that each fail once, and then succeed: the bytes by which the log grows for a run, by the size of the data`,
    line('', ['30 bytes', '200 kB']),
  ];
  for (const format of [11, 10])
    lines.push(
      line(`  format ${format}`, [await loggedBytesPerRun(30, format), await loggedBytesPerRun(200_000, format)]),
    );
  return lines.join('\n');
}
