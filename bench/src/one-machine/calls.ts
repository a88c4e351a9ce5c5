import type { Case } from '../compare/cases.ts';
import { installed } from '../compare/compare.ts';
import { measureGroup } from '../compare/measure-group.ts';
import { figure, rateOf, timeOf } from '../compare/report.ts';
import type { SystemName } from '../compare/systems.ts';
import type { Row, ToolName } from './tools.ts';

const stores = { replica: 'replica', 'Redis with syncs': 'sole-redis' } as const;
const systemsOf: Readonly<Record<'lock' | 'set' | 'get', Partial<Record<ToolName, SystemName>>>> = {
  lock: { replica: 'replica', 'Redis with syncs': 'sole-redlock', 'proper-lockfile': 'lockfile' },
  set: stores,
  get: stores,
};

/** Each case belongs to the row that its `group` names. */
const cases = [1, 64].flatMap((inFlight) =>
  (['lock', 'set', 'get'] as const).flatMap((operation) => {
    const group = inFlight === 1 ? `one ${operation} at a time` : `${operation}s, ${inFlight} in flight`;
    return Object.entries(systemsOf[operation]).map(([tool, system]): Case & { readonly tool: string } => ({
      name: `${group}: ${tool}`,
      tool,
      group,
      system,
      operation,
      inFlight,
      place: 'client',
    }));
  }),
);

/** Measures locks, sets and gets. All tools run at the same time, and take turns. */
export async function measureCalls(scale: number): Promise<readonly Row[]> {
  const timing = { seconds: 0.3 * scale, repeats: Math.ceil(5 * scale), warmUpSeconds: scale };
  const wanted = installed(cases, {});
  const samples = await measureGroup(wanted, timing, undefined);
  const failed = wanted.find(({ name }) => !(name in samples));
  if (failed !== undefined) throw new Error(`this case has failed: ${failed.name}`);
  return [...new Set(cases.map(({ group }) => group))].map((title) => {
    const cells = cases.flatMap(({ name, group, tool, inFlight }) => {
      const all = samples[name];
      if (group !== title || all === undefined) return [];
      return [[tool, inFlight === 1 ? `${figure(timeOf(all))} ms` : `${figure(rateOf(all))}/s`]];
    });
    return { title, cells: Object.fromEntries(cells) };
  });
}
