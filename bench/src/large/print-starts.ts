import { once } from 'node:events';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { BenchOptions } from '../bench-options.ts';
import { startSyncedRedis } from '../peers/servers.ts';
import { megabytes } from '../print-replicas.ts';
import { Scope } from '../scope.ts';
import { type Life, live } from './life.ts';
import type { Store } from './start-process.ts';

/** The keys and the length of each value, beside Redis, and then at the default limits and at the highest ones. */
const compared = [300_000, 500] as const;
const corners = [
  [65_536, 970],
  [4_000_000, 1],
  [65_536, 32_700],
  [4_000_000, 485],
] as const;

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;

async function end({ child }: Life, isClean: boolean): Promise<void> {
  if (isClean) child.send('stop');
  else child.kill('SIGKILL');
  await once(child, 'exit');
}

const bytesIn = (directory: string): number =>
  readdirSync(directory, { recursive: true, encoding: 'utf8' }).reduce(
    (sum, name) => sum + (statSync(join(directory, name), { throwIfNoEntry: false })?.size ?? 0),
    0,
  );

/** Fills a store, kills it at once, and starts it. Then stops it cleanly, and starts it again. Resolves to the cells of a row. */
async function measure(store: Store, keys: number, valueLength: number): Promise<readonly string[]> {
  await using scope = new Scope();
  const directory = scope.newDirectory();
  const server = store === 'redis' ? await startSyncedRedis(scope, directory) : undefined;
  const args = [store, server?.url ?? directory, keys, valueLength];
  const again = async (last: Life, isClean: boolean): Promise<Life> => {
    await end(last, isClean);
    // Redis reads the same log after any end.
    await server?.kill();
    return (await Promise.all([live(scope, args), server?.start()]))[0];
  };
  const filled = await live(scope, args);
  const killed = await again(filled, false);
  const diskBytes = bytesIn(directory);
  const stopped = await again(killed, true);
  const memory = [filled, killed].map(({ bytes }) => (server === undefined ? megabytes(bytes) : ''));
  return [seconds(stopped.ms), seconds(killed.ms), ...memory, megabytes(diskBytes)];
}

/** Prints how long a process with a large state needs until its first write. */
export async function printStarts({ all, scale }: BenchOptions): Promise<void> {
  const columns = [
    'store',
    'keys',
    'value',
    'after a stop',
    'after SIGKILL',
    'memory: filling',
    'starting',
    'directory',
  ];
  for (const cells of [columns, columns.map(() => '---')]) console.log(`| ${cells.join(' | ')} |`);
  const rows: readonly (readonly [Store, number, number])[] = [
    ...(['redis', 'replica', 'node'] as const).map((store) => [store, ...compared] as const),
    ...(all !== undefined ? corners.map((corner) => ['node', ...corner] as const) : []),
  ];
  for (const [store, count, valueLength] of rows) {
    const keys = Math.ceil(count * scale);
    console.log(`| ${[store, keys, valueLength, ...(await measure(store, keys, valueLength))].join(' | ')} |`);
  }
}
