import type { BenchOptions } from '../bench-options.ts';
import { table } from '../compare/report.ts';
import { versionOf } from '../peers/servers.ts';
import { measureIdleTools } from './idle.ts';
import { type ToolName, toolNames } from './tools.ts';

/** Prints a table that compares an idle replica with the tools that a user of one machine would choose instead. */
export async function printTools({ scale }: BenchOptions): Promise<void> {
  const redis = versionOf('redis-server');
  const names: readonly ToolName[] = redis === undefined ? ['replica', 'proper-lockfile'] : toolNames;
  const rows = (await measureIdleTools(names, scale)).map(({ title, cells }) => [
    title,
    ...names.map((name) => cells[name] ?? ''),
  ]);
  if (redis !== undefined) console.log(`redis-server ${redis}\n`);
  console.log(table(['', ...names], rows));
}
