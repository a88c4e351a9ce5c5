import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { startReplica } from 'paxakos';
import type { BenchOptions } from './bench-options.ts';
import { callAll, keyOf } from './maps-load.ts';
import type { MapsFigures } from './maps-process.ts';
import { ask, megabytes, pauseMs, start } from './print-replicas.ts';
import { Scope } from './scope.ts';

const program = fileURLToPath(new URL('./maps-process.js', import.meta.url));
const columns = [
  ['keys', 'get', 'set', 'expiry', 'snapshot', 'longest pause', 'memory'],
  ['takeover: SIGTERM', 'SIGKILL', 'memory of the new host'],
].flat();

/** Prints what maps cost at two sizes. Each key has a small value, and a time to live. */
export async function printMaps({ scale }: BenchOptions): Promise<void> {
  for (const cells of [columns, columns.map(() => '---')]) console.log(`| ${cells.join(' | ')} |`);
  for (const keys of [100_000, 1_000_000].map((count) => Math.ceil(count * scale))) {
    await using scope = new Scope();
    const storage = scope.newDirectory();
    const child = fork(program, [storage, `${keys}`], { execArgv: ['--expose-gc'] });
    scope.own({ [Symbol.asyncDispose]: async () => void child.kill('SIGKILL') });
    const [[figures]] = (await Promise.all([once(child, 'message'), ended(child)])) as [[MapsFigures], unknown];
    const { getUs, setUs, expiryUs, snapshotMs, snapshotBytes, pauseMs: longestMs, bytes } = figures;
    const takeover = await takeovers(scope, storage, keys);
    const cells = [
      keys.toLocaleString('en'),
      ...[getUs, setUs, expiryUs].map((us) => `${us.toFixed(1)} µs`),
      `${megabytes(snapshotBytes)} in ${seconds(snapshotMs)}`,
      `${longestMs.toFixed(0)} ms`,
      megabytes(bytes),
      ...takeover,
    ];
    console.log(`| ${cells.join(' | ')} |`);
  }
}

const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`;

async function ended(child: ChildProcess): Promise<void> {
  const [code] = await once(child, 'exit');
  if (code !== 0) throw new Error(`the process with the maps has ended with ${code}`);
}

/** Ends the host of the directory twice. Before each end, a quarter of the keys change, so that a log follows the last snapshot. */
async function takeovers(scope: Scope, storage: string, keys: number): Promise<readonly string[]> {
  const options = { id: 'a', storage };
  let host = await start(scope, options);
  const maps = { m: true } as const;
  await using writer = await startReplica<{ m: number }>({ storage, canHost: false, maps, logger: false });
  const times: string[] = [];
  for (const signal of ['SIGTERM', 'SIGKILL'] as const) {
    const standby = await start(scope, options);
    await callAll(keys / 4, (at) => writer.maps.m.set(keyOf(at), 2, { ttlMs: 86_400_000 }));
    times.push(seconds(await pauseMs(writer, host, signal)));
    host = standby;
  }
  if ((await writer.maps.getLimits()).keyCount < keys) throw new Error('a takeover has lost keys');
  return [...times, megabytes(await ask(host, 'memory'))];
}
