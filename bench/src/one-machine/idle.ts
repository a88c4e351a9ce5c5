import { setTimeout as sleep } from 'node:timers/promises';
import type { RedisServer } from '@paxakos/servers';
import { figure } from '../compare/report.ts';
import { Scope } from '../scope.ts';
import { startLogs } from './logs.ts';
import { type Row, type ToolName, tools } from './tools.ts';

/** V8 has returned the garbage of a start after this many milliseconds. */
export const idleMs = 125_000;

const titles = [
  'idle memory of the first process, with its server',
  'idle memory of the second process',
  'idle memory of the fourth process',
  'idle share of a core of the first process, with its server',
];

/** Measures the memory, the processor time and the logs of idle processes. They mostly wait, so all tools are watched at the same time. */
export async function measureIdleTools(names: readonly ToolName[], scale: number): Promise<readonly Row[]> {
  await using scope = new Scope();
  const watchLogs = await startLogs(scope, names, scale);
  const watches = await Promise.all(names.map((name) => startIdle(scope, name)));
  await sleep(idleMs * Math.min(scale, 1));
  const [logs, columns] = await Promise.all([watchLogs(), Promise.all(watches.map((watch) => watch(60_000 * scale)))]);
  const cellsOf = (row: number): Row['cells'] =>
    Object.fromEntries(names.map((name, at) => [name, columns[at]?.[row]]));
  return [...titles.map((title, row) => ({ title, cells: cellsOf(row) })), ...logs];
}

/** Starts four processes: as replicas, they are a host, two heirs and a reserve. Resolves to a function that measures a cell for each title. */
async function startIdle(scope: Scope, name: ToolName): Promise<(ms: number) => Promise<readonly string[]>> {
  const { server, join } = await tools[name](scope, scope.newDirectory());
  const [first, second, , fourth] = [await join(), await join(), await join(), await join()];
  const cpuSeconds = async (): Promise<number> =>
    (await first.cpuUs()) / 1e6 + (await infoOf(server, 'used_cpu_sys')) + (await infoOf(server, 'used_cpu_user'));
  return async (ms) => {
    const before = await cpuSeconds();
    await sleep(ms);
    const share = ((await cpuSeconds()) - before) / (ms / 1_000);
    const sizes = [
      (await first.memory()).nowMb + (await infoOf(server, 'used_memory_rss')) / 1e6,
      (await second.memory()).nowMb,
      (await fourth.memory()).nowMb,
    ];
    return [...sizes.map((mb) => `${figure(mb)} MB`), `${(share * 100).toFixed(1)} %`];
  };
}

async function infoOf(server: RedisServer | undefined, field: string): Promise<number> {
  return server === undefined ? 0 : Number(new RegExp(`${field}:([\\d.]+)`).exec(await server.command('info'))?.[1]);
}
