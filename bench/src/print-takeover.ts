import type { ChildProcess } from 'node:child_process';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { type Replica, startReplica } from 'paxakos';
import type { BenchOptions } from './bench-options.ts';
import { ask, megabytes, pauseMs, start } from './print-replicas.ts';
import { Scope } from './scope.ts';

/** What each host writes to the same 100 keys before it is killed. */
const loads = [
  { name: 'new directory', writes: 0, valueBytes: 0, inFlight: 1 },
  { name: '12 MB in values of 4 kB', writes: 3_000, valueBytes: 4_000, inFlight: 16 },
  { name: '10,000 tiny values', writes: 10_000, valueBytes: 1, inFlight: 16 },
] as const;

type Values = { m: number | string };
type Load = (typeof loads)[number];

interface Takeover {
  readonly waitMs: number;
  readonly cpuMs: number;
}

/**
 * Prints what a takeover after SIGKILL costs in a new directory, and in one whose hosts have all been killed after many writes.
 * Three members take minutes, so a scale below 1 leaves them out. `PAXAKOS_MODULE` selects another release, as for `printReplicas`.
 */
export async function printTakeover({ scale }: BenchOptions): Promise<void> {
  console.log('| members | each life writes | longest write: median | worst | processor time: median | worst | disk |');
  console.log('| --- | --- | --- | --- | --- | --- | --- |');
  for (const members of scale < 1 ? [['a']] : [['a'], ['a', 'b', 'c']]) {
    let fresh: readonly Takeover[] | undefined;
    for (const load of loads) {
      const { takeovers, diskBytes } = await live(members, load, Math.ceil(12 * scale));
      const first = fresh ?? takeovers;
      fresh = first;
      const cells = (['waitMs', 'cpuMs'] as const).flatMap((figure) => {
        const [usual] = medianAndWorst(first, figure);
        return medianAndWorst(takeovers, figure).map((ms) => `${ms.toFixed(0)} ms (${(ms / usual).toFixed(1)}×)`);
      });
      console.log(`| ${[members.length, load.name, ...cells, megabytes(diskBytes)].join(' | ')} |`);
    }
  }
}

function medianAndWorst(takeovers: readonly Takeover[], figure: keyof Takeover): readonly [number, number] {
  const sorted = takeovers.map((takeover) => takeover[figure]).sort((one, other) => one - other);
  return [sorted[sorted.length >> 1] as number, sorted.at(-1) as number];
}

async function live(members: readonly string[], load: Load, lives: number) {
  await using scope = new Scope();
  const bus = members.length > 1 && { members, transport: `tcp+unix://${scope.directory}` };
  const all = members.map((id) => ({ id, storage: scope.newDirectory(), ...bus }));
  const own = all[0] as (typeof all)[number];
  let host = (await Promise.all(all.map((options) => start(scope, options))))[0] as ChildProcess;
  const script = { storage: own.storage, canHost: false, logger: false } as const;
  await using writer = await startReplica<Values>({ ...script, maps: { m: true } });
  const takeovers: Takeover[] = [];
  while (takeovers.length < lives) {
    const standby = await start(scope, own);
    await write(writer, load);
    const before = await ask(standby, 'cpu');
    const waitMs = await pauseMs(writer, host, 'SIGKILL');
    takeovers.push({ waitMs, cpuMs: (await ask(standby, 'cpu')) - before });
    host = standby;
  }
  const sizeOf = (name: string): number => statSync(join(own.storage, name), { throwIfNoEntry: false })?.size ?? 0;
  return { takeovers, diskBytes: readdirSync(own.storage).reduce((sum, name) => sum + sizeOf(name), 0) };
}

async function write(writer: Replica<Values>, { inFlight, valueBytes, writes }: Load): Promise<void> {
  const value = 'x'.repeat(valueBytes);
  let written = 0;
  const loop = async (): Promise<void> => {
    while (written < writes) await writer.maps.m.set(`${written++ % 100}`, value);
  };
  await Promise.all(Array.from({ length: inFlight }, loop));
}
