import { figure, median } from '../compare/report.ts';
import { Scope } from '../scope.ts';
import { type Row, type ToolName, tools } from './tools.ts';

const figures = [
  ['firstMs', 'start of the first process, with its server'],
  ['secondMs', 'start of the second process'],
] as const;

type Start = Readonly<Record<(typeof figures)[number][0], number>>;

/** Starts two processes of each tool in a new directory, `repeats` times in turns. */
export async function measureStarts(names: readonly ToolName[], repeats: number): Promise<readonly Row[]> {
  const starts = new Map(names.map((name): [ToolName, Start[]] => [name, []]));
  for (let turn = 0; turn < repeats; turn += 1) for (const [name, all] of starts) all.push(await measureStart(name));
  return figures.map(([key, title]) => {
    const cells = [...starts].map(([name, all]) => [name, `${figure(median(all.map((each) => each[key])))} ms`]);
    return { title, cells: Object.fromEntries(cells) };
  });
}

async function measureStart(name: ToolName): Promise<Start> {
  await using scope = new Scope();
  const startedAt = performance.now();
  const { join } = await tools[name](scope, scope.newDirectory());
  await join();
  const firstAt = performance.now();
  await join();
  return { firstMs: firstAt - startedAt, secondMs: performance.now() - firstAt };
}
