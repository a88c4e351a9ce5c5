import type { BenchOptions } from './bench-options.ts';
import { machine } from './compare/compare.ts';
import { table } from './compare/report.ts';
import { measureCalls } from './one-machine/calls.ts';
import { startLogs } from './one-machine/logs.ts';
import { measureStarts } from './one-machine/starts.ts';
import { type ToolName, toolNames } from './one-machine/tools.ts';
import { versionOf } from './peers/servers.ts';
import { Scope } from './scope.ts';

/** Prints a table that compares a replica with the tools that a user of one machine would choose instead. */
export async function printOneMachine({ scale }: BenchOptions): Promise<void> {
  const redis = versionOf('redis-server');
  const names: readonly ToolName[] = redis === undefined ? ['replica', 'proper-lockfile'] : toolNames;
  await using scope = new Scope();
  // The logs start first, so that what follows a start has been written before they are watched.
  const watchLogs = await startLogs(scope, names, scale);
  const starts = await measureStarts(names, Math.ceil(3 * scale));
  // The watched processes mostly wait, so the calls can be measured meanwhile.
  const [logs, calls] = await Promise.all([watchLogs(), measureCalls(scale)]);
  const rows = [...calls, ...starts, ...logs].map(({ title, cells }) => [
    title,
    ...names.map((name) => cells[name] ?? ''),
  ]);
  console.log(`${machine()}${redis === undefined ? '' : `, redis-server ${redis}`}\n\n${table(['', ...names], rows)}`);
}
