import type { SeededRandom } from '../engine/seeded-random.ts';
import type { Fault, LastingFault } from './fault.ts';
import type { PlanBasis } from './plan-faults.ts';

type Maker = (random: SeededRandom, nodes: readonly string[], plan: PlanBasis) => LastingFault;

const majorityOf = (nodes: readonly string[]): number => Math.floor(nodes.length / 2) + 1;

/** Functions that create a fault, each with its weight. Every fault except `refuseType` affects one of `nodes`. */
const makers: readonly (readonly [number, Maker])[] = [
  [
    2,
    (random, nodes, { founders }) => {
      const ends = [random.pick(nodes), random.pick(founders)] as const;
      const [from, to] = random.chance(0.5) ? ends : ([ends[1], ends[0]] as const);
      return { kind: 'linkLimited', from, to, bytesPerMs: random.pick([2, 20, 200]) };
    },
  ],
  [2, (random, nodes) => ({ kind: 'diskLimited', node: random.pick(nodes), bytesPerMs: random.pick([2, 20, 200]) })],
  [2, (random, nodes) => ({ kind: 'refuseAll', node: random.pick(nodes) })],
  // A majority rejects this type of entry, so every such entry is replaced by a no-op (H84).
  [2, (random, _nodes, { founders }) => ({ kind: 'refuseType', nodes: random.sample(founders, majorityOf(founders)) })],
];

/**
 * Returns faults that do not end by themselves. In half of the plans, the nodes are also restarted with old code, and later with
 * new code again.
 */
export function planLastingFaults(nodes: readonly string[], plan: PlanBasis, random: SeededRandom): readonly Fault[] {
  const at = (share: number): number => Math.round(random.next() * plan.horizonMs * share);
  const total = makers.reduce((sum, [weight]) => sum + weight, 0);
  const faults: Fault[] = [];
  for (let left = 1 + random.below(3); left > 0; left -= 1) {
    let place = random.next() * total;
    const [, make] = makers.find(([weight]) => {
      place -= weight;
      return place < 0;
    }) as (typeof makers)[number];
    faults.push({ at: at(0.5), ...make(random, nodes, plan) });
  }
  if (random.chance(0.5)) {
    const from = at(0.4);
    const everyMs = random.below(plan.horizonMs / 20);
    faults.push({ at: from, kind: 'downgrade', nodes, everyMs });
    faults.push({ at: from + at(0.5), kind: 'upgrade', nodes, everyMs });
  }
  if (random.chance(0.25)) faults.push({ at: at(1), kind: 'otherFormat', node: random.pick(nodes) });
  return faults;
}

/** Returns a fault that makes all links slow for a while. */
export function planSlowLinks({ horizonMs }: PlanBasis, random: SeededRandom): Fault {
  const weather = { latencyMs: 5, jitterMs: 0, loss: 0, duplication: 0, bytesPerMs: random.pick([2, 20, 200]) };
  return { at: random.below(horizonMs), kind: 'weather', forMs: random.below(horizonMs / 2), weather };
}

/** Kinds of faults that affect every node, or that keep other faults from happening. */
const general: ReadonlySet<Fault['kind']> = new Set<Fault['kind']>([
  'weather',
  'blackout',
  'deploy',
  'foreign',
  'clone',
]);

/** Restricts faults to these nodes. Leaves out the faults that cannot be restricted. */
export function confineFaults(faults: readonly Fault[], nodes: readonly string[], random: SeededRandom): Fault[] {
  return faults.flatMap((fault): readonly Fault[] => {
    if (general.has(fault.kind)) return [];
    if (fault.kind === 'cut') {
      const ways = fault.ways.filter(([from, to]) => nodes.includes(from) || nodes.includes(to));
      return ways.length === 0 ? [] : [{ ...fault, ways }];
    }
    if ('node' in fault) return [nodes.includes(fault.node) ? fault : { ...fault, node: random.pick(nodes) }];
    return [fault];
  });
}
