import type { Case } from '../compare/cases.ts';
import { installed } from '../compare/compare.ts';
import { measureGroup } from '../compare/measure-group.ts';
import { figure, rateOf, timeOf } from '../compare/report.ts';
import type { SystemName } from '../compare/systems.ts';
import type { OperationName } from '../participant.ts';
import type { Row, ToolName } from './tools.ts';

type ToolCase = Case & { readonly tool: ToolName };

/** Redis has no row for a repeated get, because its client treats all gets alike. */
const calls: readonly (readonly [title: string, ToolName, SystemName, OperationName])[] = [
  ['lock', 'replica', 'replica', 'lock'],
  ['lock', 'Redis with syncs', 'sole-redlock', 'lock'],
  ['lock', 'proper-lockfile', 'lockfile', 'lock'],
  ['set', 'replica', 'replica', 'set'],
  ['set', 'Redis with syncs', 'sole-redis', 'set'],
  ['first get', 'replica', 'replica', 'firstGet'],
  ['first get', 'Redis with syncs', 'sole-redis', 'get'],
  ['repeated get', 'replica', 'replica', 'repeatedGet'],
];

/** Each case belongs to the row that its `group` names. */
function casesOf(condition: string, load: Pick<Case, 'inFlight' | 'isCold'>): readonly ToolCase[] {
  return calls.map(([title, tool, system, operation]) => {
    const group = `${title}, ${condition}`;
    return { name: `${group}: ${tool}`, tool, group, system, operation, place: 'client', ...load };
  });
}

/** Measures locks, sets and gets, in new processes and in warm ones. All tools run at the same time, and take turns. */
export async function measureCalls(scale: number): Promise<readonly Row[]> {
  const cold = casesOf('alone in a new process', { inFlight: 1, isCold: true });
  const warm = [...casesOf('alone and warm', { inFlight: 1 }), ...casesOf('64 in flight', { inFlight: 64 })];
  return [...(await measureRows(cold, scale)), ...(await measureRows(warm, scale))];
}

async function measureRows(cases: readonly ToolCase[], scale: number): Promise<readonly Row[]> {
  const timing = { seconds: 0.5 * scale, repeats: Math.ceil(5 * scale), warmUpSeconds: 5 * scale };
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
