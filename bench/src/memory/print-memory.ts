import type { BenchOptions } from '../bench-options.ts';
import { figure, table } from '../compare/report.ts';
import { startRemote } from '../remote.ts';
import { Scope } from '../scope.ts';

/** This load nearly reaches the default limit of bytes. `--features` measures a small load. */
const [keys, valueBytes] = [65_000, 980];

/** Prints the peak memory of a process whose member rewrites its keys for a minute. */
export async function printMemory({ scale }: BenchOptions): Promise<void> {
  const row = [`${figure(keys)} of ${figure(valueBytes)} bytes`];
  for (const isReplica of [true, false]) {
    await using scope = new Scope();
    const member = await startRemote(scope, 'busy', { storage: scope.newDirectory(), isReplica });
    row.push(`${figure(await member.rewrite(keys, valueBytes, 60_000 * scale))} MB`);
  }
  console.log(table(['keys', 'the host of startReplica', 'startNode'], [row]));
}
