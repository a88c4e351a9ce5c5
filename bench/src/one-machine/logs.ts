import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { figure } from '../compare/report.ts';
import type { Scope } from '../scope.ts';
import { until } from '../until.ts';
import { type Row, schedulers, type ToolName } from './tools.ts';

const dayMs = 86_400_000;

/**
 * Starts each scheduler twice: with a job that is not due, and with a frequent one. Resolves to a function that watches their directories
 * for whole periods of that job, and extrapolates the growth to a day. A scale below 1 shortens the period from a minute to a second.
 */
export async function startLogs(
  scope: Scope,
  names: readonly ToolName[],
  scale: number,
): Promise<() => Promise<readonly Row[]>> {
  const [period, frequent, windowMs] =
    scale < 1 ? ['second', '* * * * * *', 1_000] : ['minute', '* * * * *', Math.round(scale) * 60_000];
  const jobs = [
    { title: 'logged in a day, with no job due', expression: `0 ${(new Date().getUTCHours() + 12) % 24} * * *` },
    { title: `logged in a day, with a job each ${period}`, expression: frequent },
  ];
  const start = async (name: keyof typeof schedulers, expression: string) => {
    const directory = scope.newDirectory();
    const scheduler = await (await schedulers[name](scope, directory)).join();
    await scheduler.schedule(expression);
    return async (): Promise<readonly [ToolName, string]> => {
      const before = usedBytesIn(directory);
      await sleep(windowMs);
      const bytes = usedBytesIn(directory) - before;
      await until(
        async () => expression !== frequent || (await scheduler.runs()) > 0,
        () => `${name} has not run its job`,
      );
      return [name, `${figure((bytes * dayMs) / windowMs / 1e6)} MB`];
    };
  };
  const present = (['replica', 'BullMQ'] as const).filter((name) => names.includes(name));
  const rows = await Promise.all(
    jobs.map(async ({ title, expression }) => {
      const watches = await Promise.all(present.map((name) => start(name, expression)));
      return async () => ({ title, cells: Object.fromEntries(await Promise.all(watches.map((watch) => watch()))) });
    }),
  );
  return () => Promise.all(rows.map((watch) => watch()));
}

/** Zeros at the end of a file do not count, because a replica fills its log with them in advance. Neither do snapshots. */
export function usedBytesIn(directory: string): number {
  const paths = readdirSync(directory, { recursive: true, encoding: 'utf8' })
    .filter((name) => !name.startsWith('snapshot-'))
    .map((name) => join(directory, name));
  const hasBytes = (path: string): boolean => {
    const stats = statSync(path, { throwIfNoEntry: false });
    // A replica renames an empty file after its syncs, so that file may be gone before it is read.
    return stats?.isFile() === true && stats.size > 0;
  };
  return paths
    .filter(hasBytes)
    .reduce((sum, path) => sum + readFileSync(path).findLastIndex((byte) => byte !== 0) + 1, 0);
}
