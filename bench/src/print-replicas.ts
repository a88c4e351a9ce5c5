import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { type ReplicaOptions, startReplica } from 'paxakos';
import type { BenchOptions } from './bench-options.ts';
import { idleMs } from './one-machine/idle.ts';
import { Scope } from './scope.ts';

const program = fileURLToPath(new URL('./replica-process.js', import.meta.url));
const crowdSize = 30;

/** The time that each process has needed to import `paxakos`, in milliseconds. */
const importTimes: number[] = [];

type Writer = { readonly maps: { readonly m: { set(key: string, value: number): Promise<unknown> } } };

/** Prints the costs of replicas. If `PAXAKOS_MODULE` names the `index.js` of another release, compares the two instead. */
export async function printReplicas({ scale }: BenchOptions): Promise<void> {
  const other = process.env['PAXAKOS_MODULE'];
  if (other !== undefined) return await printComparison(other, scale);
  await printHandOvers(scale);
  await printCrowd(scale);
  console.log(`import: ${summary(importTimes)}`);
  await printDeaths(scale);
}

function summary(times: readonly number[]): string {
  const sorted = times.toSorted((one, other) => one - other);
  const [median, worst] = [sorted[sorted.length >> 1], sorted.at(-1)].map((ms) => ms?.toFixed(0));
  return `median ${median} ms, worst ${worst} ms of ${sorted.length}`;
}

/** Prints the longest wait of a writer while the host of its machine ends. */
async function printHandOvers(scale: number): Promise<void> {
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
      while (times.length < 9 * scale) {
        const standby = await start(scope, own);
        times.push(await pauseMs(writer, host, signal));
        host = standby;
      }
      console.log(`${members.length} member(s), ${signal}: ${summary(times)}`);
    }
  }
}

/** Lets a machine of each release take turns, so that the noise affects both alike. Each has a host, two heirs and a reserve. */
async function printComparison(other: string, scale: number): Promise<void> {
  const figures = new Map<string, [number[], number[]]>();
  for (let turn = 0; turn < 40 * scale; turn += 1) {
    const note = (name: string, value: number): void => {
      if (!figures.has(name)) figures.set(name, [[], []]);
      figures.get(name)?.[turn % 2]?.push(value);
    };
    await using scope = new Scope();
    const storage = scope.newDirectory();
    const crowd: ChildProcess[] = [];
    while (crowd.length < 4) crowd.push(await start(scope, { storage }, turn % 2 === 0 ? 'paxakos' : other));
    for (const [at, role] of ['host', 'heir', 'heir', 'reserve'].entries())
      note(`${role}, MB resident`, (await ask(crowd[at] as ChildProcess, 'memory')) / 1e6);
    for (const ms of importTimes.splice(0)) note('import, ms', ms);
    await using writer = await startReplica<{ m: number }>({
      storage,
      canHost: false,
      maps: { m: true },
      logger: false,
    });
    for (const signal of ['SIGTERM', 'SIGKILL'] as const) {
      const { host } = await writer.health();
      note(`${signal}, ms`, await pauseMs(writer, crowd.find(({ pid }) => pid === host?.pid) as ChildProcess, signal));
    }
  }
  for (const [name, both] of figures) {
    const [own = 0, others = 0] = both.map((all) => all.toSorted((x, y) => x - y)[all.length >> 1]);
    console.log(`${name}: median ${own.toFixed(0)} against ${others.toFixed(0)}, ratio ${(own / others).toFixed(2)}`);
  }
}

/** Prints the memory of many processes that share a directory, and the wait of a writer while their host ends. */
async function printCrowd(scale: number): Promise<void> {
  await using scope = new Scope();
  const storage = scope.newDirectory();
  const crowd: ChildProcess[] = [];
  while (crowd.length < crowdSize) crowd.push(await start(scope, { storage }));
  printPrivate(crowd, 'after their start');
  await sleep(idleMs * Math.min(scale, 1));
  printPrivate(crowd, 'idle');
  await using writer = await startReplica<{ m: number }>({ storage, canHost: false, maps: { m: true }, logger: false });
  const times: number[] = [];
  while (times.length < 5) {
    const { host } = await writer.health();
    times.push(await pauseMs(writer, crowd.find(({ pid }) => pid === host?.pid) as ChildProcess, 'SIGTERM'));
  }
  console.log(`${crowdSize} processes, SIGTERM: ${summary(times)}`);
}

export const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(0)} MB`;

function printPrivate(crowd: readonly ChildProcess[], when: string): void {
  if (process.platform !== 'linux') return;
  const bytes = crowd.reduce((sum, child) => sum + privateBytes(child), 0);
  console.log(`${crowd.length} processes, ${when}: ${megabytes(bytes)} private`);
}

function privateBytes({ pid }: ChildProcess): number {
  const sizes = readFileSync(`/proc/${pid}/smaps_rollup`, 'utf8').matchAll(/^Private_(?:Clean|Dirty): +(\d+) kB/gm);
  return [...sizes].reduce((sum, [, kB]) => sum + Number(kB) * 1_024, 0);
}

/** Prints the time from SIGKILL at the holder of a lock with `freeOnDeath` until the next waiter has the lock. */
async function printDeaths(scale: number): Promise<void> {
  for (const holderHosts of [false, true]) {
    await using scope = new Scope();
    const options = { storage: scope.newDirectory(), locks: { freeOnDeath: true } };
    let host = await start(scope, options);
    await using waiter = await startReplica({ storage: options.storage, canHost: false, logger: false });
    const times: number[] = [];
    while (times.length < 9 * scale) {
      const standby = await start(scope, options);
      const holder = holderHosts ? host : standby;
      await ask(holder, 'take');
      const taking = waiter.locks.take('lock');
      await sleep(300);
      const killedAt = performance.now();
      holder.kill('SIGKILL');
      const lock = await taking;
      times.push(performance.now() - killedAt);
      await lock.release();
      if (holderHosts) host = standby;
    }
    console.log(`freeOnDeath, SIGKILL at ${holderHosts ? 'the host' : 'a standby'}: ${summary(times)}`);
  }
}

export async function ask(child: ChildProcess, question: string): Promise<number> {
  child.send(question);
  return (await once(child, 'message'))[0];
}

export async function start(
  scope: Scope,
  options: ReplicaOptions,
  module: string | undefined = process.env['PAXAKOS_MODULE'],
): Promise<ChildProcess> {
  const child = fork(program, [JSON.stringify(options)], { env: { ...process.env, PAXAKOS_MODULE: module } });
  scope.own({ [Symbol.asyncDispose]: async () => void (child.kill('SIGKILL') && (await once(child, 'exit'))) });
  const [importMs] = await once(child, 'message', { signal: AbortSignal.timeout(60_000) });
  importTimes.push(importMs);
  return child;
}

/** Writes one key after the other, from before the signal until after the end of the host. Resolves to the longest write. */
export async function pauseMs(writer: Writer, host: ChildProcess, signal: NodeJS.Signals): Promise<number> {
  await sleep(500);
  let longestMs = 0;
  let writesLeft = 20;
  for (host.kill(signal); writesLeft > 0;) {
    const startedAt = performance.now();
    await writer.maps.m.set('key', 1);
    longestMs = Math.max(longestMs, performance.now() - startedAt);
    if (host.exitCode !== null || host.signalCode !== null) writesLeft -= 1;
  }
  return longestMs;
}
