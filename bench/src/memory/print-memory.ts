import type { BenchOptions } from '../bench-options.ts';
import { figure, table } from '../compare/report.ts';
import { startRemote } from '../remote.ts';
import { Scope } from '../scope.ts';

/** The second load nearly reaches both default limits of the maps. */
const loads = [
  { keys: 1_000, valueBytes: 1_500 },
  { keys: 65_000, valueBytes: 980 },
];

/** Prints the peak memory of a process whose member rewrites its keys for a minute. */
export async function printMemory({ scale }: BenchOptions): Promise<void> {
  const rows: string[][] = [];
  for (const { keys, valueBytes } of loads) {
    const row = [`${figure(keys)} of ${figure(valueBytes)} bytes`];
    for (const isReplica of [true, false]) {
      await using scope = new Scope();
      const member = await startRemote(scope, 'busy', { storage: scope.newDirectory(), isReplica });
      row.push(`${figure(await member.rewrite(keys, valueBytes, 60_000 * scale))} MB`);
    }
    rows.push(row);
  }
  console.log(table(['keys', 'the host of startReplica', 'startNode'], rows));
}
