import { SeededRandom } from '../engine/seeded-random.ts';
import type { Fault } from './fault.ts';
import { type Plan, type PlanLimits, planOf } from './plan.ts';
import { planFaults } from './plan-faults.ts';

/**
 * The faults that a run with `heals: 'majority'` omits. Some need an operator afterwards, which such a run lacks. The others reduce `concurrency`, so
 * that a slow cluster would need minutes to commit its queued appends.
 */
const leftOut: ReadonlySet<Fault['kind']> = new Set<Fault['kind']>([
  'clone',
  'second',
  'rollBack',
  'foreign',
  'flip',
  'eject',
  'window',
  'setConcurrency',
]);

const defaultSizes = {
  window: 1_024,
  segmentBytes: 65_536,
  snapshotEveryBytes: 1_000_000,
  retain: { entries: 100_000, bytes: 1_000_000 },
  tuning: {},
} as const;

/** With these sizes, a node that misses 80 entries is as far behind as one that misses 80,000 with the defaults. */
const smallSizes = {
  window: 16,
  segmentBytes: 4_096,
  snapshotEveryBytes: 3_000,
  retain: { entries: 20, bytes: 20_000 },
  tuning: { recentBytesMax: 1_000, acceptAheadMax: 32 },
} as const;

/**
 * Returns the plan for a run with `heals: 'majority'`. The nodes keep their default timeouts. The faults happen in the second half of the time, so
 * that the log grows first. In odd seeds, one node is down while the log grows.
 */
export function majorityPlanOf(seed: number, limits: PlanLimits): Plan {
  const random = new SeededRandom(seed, 'majority plan');
  const { horizonMs, profile, nodes = random.pick([3, 3, 3, 4, 5, 5]) } = limits;
  const usual = planOf(seed, { ...limits, nodes, profile: 'none' });
  const halfMs = Math.floor(horizonMs / 2);
  const faults = (profile === 'none' ? [] : planFaults({ ...usual, horizonMs: halfMs }, limits, random.fork('faults')))
    .filter(({ kind }) => !leftOut.has(kind))
    .map((fault): Fault => ({ ...fault, at: fault.at + halfMs }));
  const hasLaggard = seed % 2 === 1 && nodes > 2;
  const outage: Fault = {
    at: halfMs / 4,
    kind: 'crash',
    node: random.pick(usual.founders),
    downMs: horizonMs,
    isPowerCut: false,
    afterChanges: 0,
  };
  return {
    ...usual,
    ...(hasLaggard ? smallSizes : defaultSizes),
    volatile: [],
    appendsPerSecond: limits.appendsPerSecond ?? (hasLaggard ? 30 : 10),
    burstMax: 4,
    frameBytesMax: 1_048_576,
    faults: hasLaggard ? [outage, ...faults] : faults,
  };
}
