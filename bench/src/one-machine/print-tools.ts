import type { BenchOptions } from '../bench-options.ts';
import { table } from '../compare/report.ts';
import { versionOf } from '../peers/servers.ts';
import { measureCalls } from './calls.ts';
import { measureIdleTools } from './idle.ts';
import { measureStarts } from './starts.ts';
import { type ToolName, toolNames } from './tools.ts';

/** Prints a table that compares a replica with the tools that a user of one machine would choose instead. */
export async function printTools({ scale }: BenchOptions): Promise<void> {
  const redis = versionOf('redis-server');
  const names: readonly ToolName[] = redis === undefined ? ['replica', 'proper-lockfile'] : toolNames;
  const rows = [
    ...(await measureCalls(scale)),
    ...(await measureStarts(names, Math.ceil(5 * scale))),
    ...(await measureIdleTools(names, scale)),
  ].map(({ title, cells }) => [title, ...names.map((name) => cells[name] ?? '')]);
  if (redis !== undefined) console.log(`redis-server ${redis}\n`);
  console.log(table(['', ...names], rows));
}
