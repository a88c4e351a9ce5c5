import type { RedisServer } from '@paxakos/servers';
import { figure, median } from '../compare/report.ts';
import { Scope } from '../scope.ts';
import { type Row, type ToolName, tools } from './tools.ts';

const figures = [
  ['firstMs', 'start of the first process, with its server', 'ms'],
  ['secondMs', 'start of the second process', 'ms'],
  ['firstMb', 'memory of the first process, with its server', 'MB'],
  ['secondMb', 'memory of the second process', 'MB'],
] as const;

type Start = Readonly<Record<(typeof figures)[number][0], number>>;

/** Starts two processes of each tool in a new directory, `repeats` times in turns. */
export async function measureStarts(names: readonly ToolName[], repeats: number): Promise<readonly Row[]> {
  const starts = new Map(names.map((name): [ToolName, Start[]] => [name, []]));
  for (let turn = 0; turn < repeats; turn += 1) for (const [name, all] of starts) all.push(await measureStart(name));
  return figures.map(([key, title, unit]) => {
    const cells = [...starts].map(([name, all]) => [name, `${figure(median(all.map((each) => each[key])))} ${unit}`]);
    return { title, cells: Object.fromEntries(cells) };
  });
}

async function measureStart(name: ToolName): Promise<Start> {
  await using scope = new Scope();
  const startedAt = performance.now();
  const { server, join } = await tools[name](scope, scope.newDirectory());
  const first = await join();
  const firstAt = performance.now();
  const second = await join();
  const secondAt = performance.now();
  return {
    firstMs: firstAt - startedAt,
    secondMs: secondAt - firstAt,
    firstMb: (await first.memory()).nowMb + (server === undefined ? 0 : await residentMbOf(server)),
    secondMb: (await second.memory()).nowMb,
  };
}

async function residentMbOf(server: RedisServer): Promise<number> {
  return Number(/used_memory_rss:(\d+)/.exec(await server.command('info', 'memory'))?.[1]) / 1e6;
}
