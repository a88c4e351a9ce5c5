import type { SeededRandom } from '../engine/seeded-random.ts';
import type { ProfileName } from '../options/profile-name.ts';
import type { Fault } from './fault.ts';

/** The parts of a plan that determine its faults. */
export interface PlanBasis {
  readonly founders: readonly string[];
  readonly spares: readonly string[];
  readonly horizonMs: number;
}

/** The options of a run that determine its faults. */
export interface FaultLimits {
  readonly profile: ProfileName;
  /**
   * True if the application has entries that change the members. `canResize` is true if it has entries that change the window.
   */
  readonly canAdmit: boolean;
  readonly canResize: boolean;
}

type Maker = (random: SeededRandom, plan: PlanBasis) => Omit<Fault, 'at'>;

const everyone = ({ founders, spares }: PlanBasis): string[] => [...founders, ...spares];
const newcomers = ({ founders, spares }: PlanBasis): readonly string[] => (spares.length > 0 ? spares : founders);

/**
 * Returns a set of links to cut together. The set is one of: a node's links (in one or both directions); all links except those between
 * neighbours in a chain; all links between two groups; or a random selection.
 */
function ways(random: SeededRandom, ids: readonly string[]): (readonly [string, string])[] {
  const pairs = ids.flatMap((from) => ids.filter((to) => to !== from).map((to) => [from, to] as const));
  const alone = random.pick(ids);
  const group = new Set(random.sample(ids, 1 + random.below(ids.length)));
  switch (random.below(6)) {
    case 0:
      return pairs.filter(([from, to]) => from === alone || to === alone);
    case 1:
      return pairs.filter(([from]) => from === alone);
    case 2:
      return pairs.filter(([, to]) => to === alone);
    case 3:
      return pairs.filter(([from, to]) => Math.abs(ids.indexOf(from) - ids.indexOf(to)) > 1);
    case 4:
      return pairs.filter(([from, to]) => group.has(from) !== group.has(to));
    default:
      return pairs.filter(() => random.chance(0.3));
  }
}

const windows: readonly number[] = [1, 2, 4, 16, 64];

const durationMs = (random: SeededRandom): number => Math.round(50 + 4_000 * random.next() ** 2);

const makers: readonly (readonly [number, Maker])[] = [
  [
    4,
    (random) => ({
      kind: 'weather',
      forMs: durationMs(random),
      weather: {
        latencyMs: random.pick([0.1, 5, 50, 200]),
        jitterMs: random.pick([0, 20, 300]),
        loss: random.pick([0.05, 0.2, 0.5]),
        duplication: random.pick([0, 0.2]),
      },
    }),
  ],
  [6, (random, plan) => ({ kind: 'cut', forMs: durationMs(random), ways: ways(random, everyone(plan)) })],
  [4, (random, plan) => ({ kind: 'pause', node: random.pick(everyone(plan)), forMs: durationMs(random) })],
  [
    9,
    (random, plan) => ({
      kind: 'crash',
      node: random.pick(everyone(plan)),
      downMs: durationMs(random),
      isPowerCut: random.chance(0.75),
      afterChanges: random.chance(0.6) ? 1 + random.below(12) : 0,
    }),
  ],
  [1, (random) => ({ kind: 'blackout', downMs: 50 + random.below(500) })],
  [2, (random, plan) => ({ kind: 'forget', node: random.pick(everyone(plan)), downMs: durationMs(random) })],
  [2, (random, plan) => ({ kind: 'stop', node: random.pick(everyone(plan)), downMs: durationMs(random) })],
  [3, (random, plan) => ({ kind: 'snapshot', from: random.pick(everyone(plan)), to: random.pick(everyone(plan)) })],
  [4, (random, plan) => ({ kind: 'clone', node: random.pick(everyone(plan)) })],
  [1, (random, plan) => ({ kind: 'rollBack', node: random.pick(everyone(plan)), backMs: durationMs(random) })],
  [
    1,
    (random, plan) => {
      const claims = random.pick(['cluster', 'cluster', 'another', 'none'] as const);
      const id = claims === 'another' ? random.pick(everyone(plan)) : 'stranger';
      return { kind: 'stranger', id, claims, forMs: durationMs(random) };
    },
  ],
  [
    1,
    (random, plan) => ({
      kind: 'slowState',
      node: random.pick(everyone(plan)),
      forMs: durationMs(random),
      entryMs: random.pick([1, 5, 30]),
    }),
  ],
  [
    0.7,
    (random, plan) => ({
      kind: 'deploy',
      members: random.chance(0.5) ? everyone(plan) : plan.founders.slice(Math.floor(plan.founders.length / 3)),
      everyMs: random.below(1_000),
    }),
  ],
  [0.7, (random) => ({ kind: 'foreign', forMs: 200 + durationMs(random) })],
  [0.5, (random, plan) => ({ kind: 'second', node: random.pick(everyone(plan)) })],
  [0.7, (random, plan) => ({ kind: 'eject', node: random.pick(everyone(plan)) })],
  [1, (random, plan) => ({ kind: 'clockRate', node: random.pick(everyone(plan)), rate: random.between(0.3, 3) })],
  [1, (random, plan) => ({ kind: 'clockJump', node: random.pick(everyone(plan)), aheadMs: random.below(20_000) })],
  [1, (random, plan) => ({ kind: 'diskFull', node: random.pick(everyone(plan)), forMs: durationMs(random) })],
  [1, (random, plan) => ({ kind: 'diskHung', node: random.pick(everyone(plan)), forMs: 4 * durationMs(random) })],
  [
    1.5,
    (random, plan) => ({
      kind: 'diskSlow',
      node: random.pick(everyone(plan)),
      forMs: durationMs(random),
      slowness: random.pick([10, 100, 1_000]),
    }),
  ],
  [1, (random, plan) => ({ kind: 'failSync', node: random.pick(everyone(plan)) })],
  [0.7, (random, plan) => ({ kind: 'failWrite', node: random.pick(everyone(plan)) })],
  [1.5, (random, plan) => ({ kind: 'flip', node: random.pick(everyone(plan)) })],
  [3, (random) => ({ kind: 'replay', count: 1 + random.below(40) })],
  [
    1,
    (random, plan) => ({
      kind: 'dissent',
      node: random.pick(everyone(plan)),
      forMs: durationMs(random),
      share: random.pick([0.2, 1]),
    }),
  ],
];

/** Cluster changes made by an operator. */
const operations: readonly (readonly [number, Maker])[] = [
  [1, (random, plan) => ({ kind: 'add', node: random.pick(everyone(plan)), votes: random.chance(0.6) })],
  [1, (random, plan) => ({ kind: 'remove', node: random.pick(everyone(plan)), force: random.chance(0.2) })],
  [
    0.7,
    (random, plan) => ({
      kind: 'replace',
      node: random.pick(plan.founders),
      by: random.pick(newcomers(plan)),
      force: random.chance(0.2),
    }),
  ],
  [1.5, (random, plan) => ({ kind: 'promote', node: random.pick(newcomers(plan)) })],
  [0.3, (random, plan) => ({ kind: 'setAddress', node: random.pick(everyone(plan)), address: `${random.below(99)}` })],
  [1, (random) => ({ kind: 'setConcurrency', concurrency: random.pick(windows) })],
  [1, (random, plan) => ({ kind: 'reinstall', node: random.pick(everyone(plan)), downMs: durationMs(random) })],
];

/** Cluster changes made by application entries. */
const admissions: readonly (readonly [number, Maker])[] = [
  [2, (random, plan) => ({ kind: 'admit', node: random.pick(everyone(plan)) })],
  [1, (random, plan) => ({ kind: 'dismiss', node: random.pick(everyone(plan)) })],
];

const resizings: readonly (readonly [number, Maker])[] = [
  [2, (random) => ({ kind: 'window', concurrency: random.pick(windows) })],
];

/** Returns a plan's faults in chronological order. */
export function planFaults(plan: PlanBasis, limits: FaultLimits, random: SeededRandom): Fault[] {
  const { horizonMs } = plan;
  const count = { none: 0, calm: 3, rough: 12, storm: 40 }[limits.profile];
  // 60 % of the runs mix all kinds of faults. The others use only three kinds, chosen at random.
  const isMixed = random.chance(0.6);
  const own = [...(limits.canAdmit ? admissions : []), ...(limits.canResize ? resizings : [])];
  const all = [...makers, ...operations, ...own];
  const chosen = isMixed ? all : random.sample(all, 3);
  const total = chosen.reduce((sum, [weight]) => sum + weight, 0);
  const faults: Fault[] = [];
  for (let left = Math.ceil(count * random.between(0.5, 1.5)); left > 0; left -= 1) {
    let at = random.next() * total;
    for (const [weight, make] of chosen) {
      at -= weight;
      if (at >= 0) continue;
      faults.push({ at: Math.round(random.next() * horizonMs), ...make(random, plan) } as Fault);
      break;
    }
  }
  return faults.sort((a, b) => a.at - b.at);
}
