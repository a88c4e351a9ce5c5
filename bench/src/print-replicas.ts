import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { type Replica, type ReplicaOptions, startReplica } from 'paxakos';
import type { BenchOptions } from './bench-options.ts';
import { Scope } from './scope.ts';

const program = fileURLToPath(new URL('./replica-process.js', import.meta.url));
/** The threads for files of an idle process have ended after this many milliseconds. */
const idleMs = 25_000;

type Writer = Replica<{ m: number }>;

/** Prints the longest wait of a writer while the host of its machine ends, and the memory of each kind of process. */
export async function printReplicas({ scale }: BenchOptions): Promise<void> {
  for (const members of [['a'], ['a', 'b', 'c']]) {
    await using scope = new Scope();
    const bus = members.length > 1 && { members, transport: `tcp+unix://${scope.directory}` };
    const [own, ...others] = members.map((id) => ({ id, storage: scope.newDirectory(), ...bus }));
    if (own === undefined) return;
    let [host] = await Promise.all([start(scope, own), ...others.map((options) => start(scope, options))]);
    const script = { storage: own.storage, canHost: false };
    await using writer = await startReplica<{ m: number }>({ ...script, maps: { m: true }, logger: false });
    for (const signal of ['SIGTERM', 'SIGKILL'] as const) {
      const times: number[] = [];
      while (times.length < 20 * scale) {
        const standby = await start(scope, own);
        times.push(await pauseMs(writer, host, signal));
        host = standby;
      }
      times.sort((one, other) => one - other);
      const [median, worst] = [times[times.length >> 1], times.at(-1)].map((ms) => ms?.toFixed(0));
      console.log(`${members.length} member(s), ${signal}: median ${median} ms, worst ${worst} ms of ${times.length}`);
    }
    if (bus !== false) continue;
    const kinds = { host, standby: await start(scope, own), 'canHost: false': await start(scope, script) };
    await sleep(idleMs);
    for (const [kind, child] of Object.entries(kinds)) {
      child.send('memory');
      const [bytes] = await once(child, 'message');
      console.log(`${kind}: ${(bytes / 1e6).toFixed(0)} MB resident`);
    }
  }
}

async function start(scope: Scope, options: ReplicaOptions): Promise<ChildProcess> {
  const child = fork(program, [JSON.stringify(options)]);
  scope.own({ [Symbol.asyncDispose]: async () => void (child.kill('SIGKILL') && (await once(child, 'exit'))) });
  await once(child, 'message', { signal: AbortSignal.timeout(60_000) });
  return child;
}

/** Writes one key after the other, from before the signal until after the end of the host. Resolves to the longest write. */
async function pauseMs(writer: Writer, host: ChildProcess, signal: NodeJS.Signals): Promise<number> {
  await sleep(500);
  let longestMs = 0;
  let writesLeft = 20;
  for (host.kill(signal); writesLeft > 0; ) {
    const startedAt = performance.now();
    await writer.maps.m.set('key', 1);
    longestMs = Math.max(longestMs, performance.now() - startedAt);
    if (host.exitCode !== null || host.signalCode !== null) writesLeft -= 1;
  }
  return longestMs;
}
