// Goal: the protocol, the node and the log withstand every fault of the simulator. Method: a fixed campaign. It also fails if it
// does not reach every branch of the protocol and every fault. It runs in parts, so that no test takes long on a slow machine.
import { seedCount } from '@paxakos/testing';
import test from 'ava';
import { branches, type CampaignResult, campaign, type SimulationResult } from '../../src/index.ts';
import { HealingTimes } from '../../src/run/healing-times.ts';

function report(failures: readonly SimulationResult[]): string {
  return failures
    .map(
      ({ replay, transcript, violation }) =>
        `${violation?.checker}: ${violation?.problem}\n${replay}\n${transcript.slice(-40).join('\n')}`,
    )
    .join('\n\n');
}

/** These reach the branches that the first 8 seeds miss. If a change moves a branch, `SEEDS=250` logs the seeds that reach it now. */
const rareSeeds = [11, 13, 14, 25, 27, 29, 31, 35, 44, 53, 93, 125, 237];
const firstSeeds = seedCount(250, 8);
const ranges = rareSeeds.filter((seed) => seed >= firstSeeds).map((from) => ({ from, count: 1 }));
const seeds = firstSeeds + ranges.length;
for (let from = 0; from < firstSeeds; from += 50) ranges.push({ from, count: Math.min(50, firstSeeds - from) });
const unreached = new Set(branches);
const parts: CampaignResult[] = [];
const healingTimes = new HealingTimes();

for (const { from, count } of ranges.toSorted((one, other) => one.from - other.from)) {
  test.serial(`fixed campaign: seeds ${from} to ${from + count - 1} pass`, async (t) => {
    t.timeout(3_600_000);
    const part = await campaign({
      from,
      seeds: count,
      requires: [],
      onResult({ coverage, levelAfterMs, passed, seed }) {
        for (const branch of coverage.keys())
          if (unreached.delete(branch) && seed >= 8) t.log(`seed ${seed} is the first to reach ${branch}`);
        if (passed && levelAfterMs !== undefined) healingTimes.add(levelAfterMs);
        return true;
      },
    });
    parts.push(part);
    t.is(report(part.failures), '');
    t.true(part.passed);
    // The linearizability checker first tries the order of the log. If it cannot decide a history, this order is probably wrong.
    t.is(part.undecided, 0, `${part.undecided} histories were not decided`);
  });
}

// This must be the last serial test, because it evaluates the results of all parts.
test.serial(
  'H20: fixed campaign: all seeds together reach every protocol branch and every fault, and recover in time',
  (t) => {
    const sum = (of: (part: CampaignResult) => number): number => parts.reduce((total, part) => total + of(part), 0);
    const runs = sum((part) => part.runs);
    t.is(runs, seeds, 'every part has run: select this test together with those of the parts');
    t.deepEqual([...unreached], [], 'see rareSeeds');
    const beyondHealing = sum((part) => part.beyondHealing);
    t.is(beyondHealing, 0, `in ${beyondHealing} of ${runs} runs, the cluster could not continue`);
    const [most, worst] = [healingTimes.within(0.95), healingTimes.within(1)];
    // After a lost disk, core waits 2 s for other clusters and 5 s for the former incarnation. A second process under one id ends
    // after 30 s.
    t.true((most ?? Infinity) <= 3_500 + 2_000 + 5_000, `19 of 20 runs recovered within ${most} ms`);
    t.true((worst ?? Infinity) <= 10_000 + 30_000, `the slowest run recovered after ${worst} ms`);
    const committed = sum((part) => part.committed);
    t.true(committed > 80 * seeds, `${committed} appends were acknowledged`);
  },
);
