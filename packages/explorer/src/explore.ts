import type { ExploredWorld } from './explored-world.ts';
import { type Exploration, Explorer } from './explorer.ts';
import { worlds as allWorlds } from './worlds.ts';

/** A run must reach all of its world's goals if it is exhaustive or explores at least this many states. */
const statesOfWholeRun = 5_000_000;

const usage = `usage: npm run explore -- [states] [world ...] [--first]
  states:  the maximum number of states per world; default: 5,000,000
           with a lower limit, a run need not reach the goals of its world
  world:   ${allWorlds.map(({ name }) => JSON.stringify(name)).join(', ')}; default: all
  --first: end at the first broken rule`;

/** Explores worlds and prints the results. Returns the exit code. */
export function explore(
  args: readonly string[],
  now: () => number,
  print: (line: string) => void,
  worlds: readonly ExploredWorld[] = allWorlds,
): number {
  const limits = args.filter((arg) => /^\d[\d_,]*$/.test(arg)).map((arg) => Number(arg.replace(/[_,]/g, '')));
  const names = args.filter((arg) => !/^\d/.test(arg) && arg !== '--first');
  const chosen = worlds.filter(({ name }) => names.length === 0 || names.includes(name));
  if (limits.length > 1 || names.some((name) => !worlds.some((world) => world.name === name))) {
    print(usage);
    return 2;
  }
  let code = 0;
  for (const world of chosen) {
    const began = now();
    const found = new Explorer(world).run({ states: limits[0] ?? statesOfWholeRun });
    printFigures(found, Math.max(now() - began, 1) / 1_000, print);
    if (!isGood(found, print)) code = 1;
    if (found.violation !== undefined && args.includes('--first')) break;
  }
  return code;
}

function printFigures(found: Exploration, seconds: number, print: (line: string) => void): void {
  const figures = [
    `${found.states.toLocaleString('en')} states${found.isWhole ? ' (all of them)' : ''}`,
    `${found.transitions.toLocaleString('en')} events`,
    `paths of up to ${found.depth} events`,
    `${found.localStates.toLocaleString('en')} states of individual nodes`,
    `${seconds.toFixed(1)} s, ${Math.round(found.states / seconds).toLocaleString('en')} states/s`,
  ];
  print(`${found.world}: ${figures.join('; ')}`);
}

/**
 * Prints the broken rule, if any. Otherwise, prints which goals were reached and which were not. Returns true if the run is successful. A
 * run that ends early need not reach all goals.
 */
function isGood(
  { violation, reached, unreached, states, isWhole }: Exploration,
  print: (line: string) => void,
): boolean {
  if (violation !== undefined) {
    print(`  BROKEN: ${violation.rule}`);
    for (const [index, line] of violation.trace.entries()) print(`  ${index + 1}. ${line}`);
    return false;
  }
  for (const { name, states: count } of reached) print(`  reached after ${count.toLocaleString('en')} states: ${name}`);
  const isLong = isWhole || states >= statesOfWholeRun;
  for (const name of unreached) print(`  ${isLong ? 'NEVER REACHED' : 'not reached so far'}: ${name}`);
  return unreached.length === 0 || !isLong;
}
