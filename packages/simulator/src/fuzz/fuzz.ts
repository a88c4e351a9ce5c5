import type { AttackResult, FuzzRun } from './attack-cluster.ts';
import { slowInAll } from './frame-costs.ts';

const framesDefault = 5_000_000;

/** The minimum rate of appends during the attack, as a fraction of the normal rate. */
const rateShareMin = 0.5;

const frameMsMax = 1;
const heapGrowthMax = 64 * 1024 * 1024;

const usage = `usage: npm run fuzz -- [frames] [--seed=1]
  frames: the number of frames from each sender, first a member and then a stranger; default: 5,000,000`;

/**
 * Sends false frames to a working cluster, first from a member and then from a stranger. Prints the results. Resolves to the exit
 * code. The code is 1 if a node fails, if a frame takes too long, if memory grows by more than 64 MiB, or if appends become too
 * slow. It is 2 if an argument is invalid.
 *
 * `repeat` performs identical runs of `attackCluster`, each in its own process.
 */
export async function fuzz(
  args: readonly string[],
  repeat: (frames: number, seed: number) => Promise<readonly FuzzRun[]>,
  print: (line: string) => void,
): Promise<number> {
  const [frames = framesDefault, ...more] = args.filter((arg) => /^\d[\d_,]*$/.test(arg)).map(numberOf);
  const [seed = 1, ...seeds] = args.filter((arg) => /^--seed=\d+$/.test(arg)).map((arg) => numberOf(arg.slice(7)));
  if (more.length + seeds.length > 0 || args.some((arg) => !/^(--seed=)?\d[\d_,]*$/.test(arg))) {
    print(usage);
    return 2;
  }
  const runs = await repeat(frames, seed);
  const [{ attacks, failures, normalRate }] = runs as readonly [FuzzRun];
  print(`without frames: ${normalRate.toFixed(1)} appends per simulated second`);
  const results = attacks.map((attack, index) => {
    const slow = slowInAll(runs.map((run) => run.attacks[index]?.slow ?? []));
    return judge({ ...attack, slow }, normalRate, print);
  });
  for (const error of failures) print(`FAILED: ${error}`);
  return results.every(Boolean) && failures.length === 0 ? 0 : 1;
}

function numberOf(text: string): number {
  return Number(text.replace(/[_,]/g, ''));
}

/** Prints the effects of all frames from one sender. Returns true if the cluster stayed within its limits. */
function judge(
  { frames, heapAfter, heapBefore, meanMs, rate, slow, who }: AttackResult,
  normalRate: number,
  print: (line: string) => void,
): boolean {
  const growth = heapAfter - heapBefore;
  const share = rate / normalRate;
  const slowest = slow.slice(0, 3).map(({ index, ms, type }) => `${ms.toFixed(2)} ms (${type}, frame ${index})`);
  print(`${frames.toLocaleString('en')} frames from a ${who}: ${(meanMs * 1_000).toFixed(1)} µs per frame`);
  print(`  slowest   ${slowest.join(', ') || 'under 0.5 ms'}`);
  print(`  heap      ${(heapBefore / 1e6).toFixed(1)} MB before, ${(growth / 1e6).toFixed(1)} MB more after`);
  print(`  appends   ${rate.toFixed(1)} per simulated second, ${(100 * share).toFixed(0)} % of the normal rate`);
  return (slow[0]?.ms ?? 0) <= frameMsMax && growth <= heapGrowthMax && share > rateShareMin;
}
