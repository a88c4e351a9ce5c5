import type { Tuning } from '@paxakos/core';
import { SeededRandom } from '../engine/seeded-random.ts';
import type { Weather } from '../engine/simulated-network.ts';
import type { ProfileName } from '../options/profile-name.ts';
import type { Fault } from './fault.ts';
import { type FaultLimits, type PlanBasis, planFaults } from './plan-faults.ts';
import { confineFaults, planLastingFaults, planSlowLinks } from './plan-lasting-faults.ts';
import { type Opening, openingOf } from './plan-openings.ts';

/** All decisions that are made before a run begins. They depend only on the seed and on the options of the run. */
export interface Plan {
  readonly founders: readonly string[];
  /** Nodes that may become members later. */
  readonly spares: readonly string[];
  /** Nodes without durable storage. */
  readonly volatile: readonly string[];
  readonly window: number;
  /** The duration of the faults, in simulated milliseconds. */
  readonly horizonMs: number;
  readonly weather: Weather;
  readonly frameBytesMax: number;
  readonly segmentBytes: number;
  readonly retain: { readonly entries: number; readonly bytes: number };
  readonly snapshotEveryBytes: number;
  /** The number of pages added to enlarge the testbed's frozen state; 0 in most plans. */
  readonly pages: number;
  /** The maximum length of the padding that the testbed adds to some entries, in bytes. */
  readonly fillingBytesMax: number;
  /** True if the nodes declare their code version, so that they refuse new types of entry while a member has old code. */
  readonly statesVersions: boolean;
  readonly tuning: Partial<Tuning>;
  /** The speed of each node's clock, relative to simulated time. */
  readonly clockRates: ReadonlyMap<string, number>;
  /** True if nodes also have a wall clock. It is always correct, unless the option `wallClock` replaces it. */
  readonly hasWallClocks: boolean;
  /** The average number of appends per second. `burstMax` is the greatest number of appends at once. */
  readonly appendsPerSecond: number;
  readonly burstMax: number;
  /** True if the nodes know the cluster id when they start. They need this id if there is another cluster. */
  readonly namesCluster: boolean;
  /** True if all disks are lost at the end, so that the cluster must be restored from a backup. */
  readonly restores: boolean;
  readonly faults: readonly Fault[];
}

/** The parts of a plan that the options of a run decide. */
export interface PlanLimits extends FaultLimits {
  /** The number of founders; `undefined` if the seed determines it. */
  readonly nodes: number | undefined;
  /** True if clients append thousands of entries. The plan then has a wide window and large queues, so that the entries commit in time. */
  readonly isFlooded?: boolean;
  readonly horizonMs: number;
  readonly appendsPerSecond?: number;
  /** True if some seeds begin with scripted faults, because a campaign with these options must reach every branch. */
  readonly hasOpenings?: boolean;
}

const ids: readonly string[] = ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h', 'i'];

/** The fault phase lasts this many times longer in a plan of the kind `minority`, whose faults hit only a fixed minority of the nodes. */
const minorityFactor = 3;

/** A 2 MiB state and long entries. These are slow to simulate, so only one seed in every 64 uses them. */
const large = { pages: 64, fillingBytesMax: 100_000, snapshotEveryBytes: 1_000_000 } as const;

/** A 24 MiB state. Only one seed in every 512 uses it. */
const huge = { ...large, pages: 768 } as const;

/** The settings for thousands of entries. Each snapshot then contains a large session table, so snapshots are less frequent. */
const flooded = { window: 64, fillingBytesMax: 1, segmentBytes: 262_144, snapshotEveryBytes: 300_000 } as const;

/**
 * Returns true for the seeds with short lives, one in 32. In those runs, a node is killed again and again, each time before it has written enough to
 * trigger a snapshot.
 */
const hasShortLives = (seed: number, profile: ProfileName): boolean => profile !== 'none' && seed % 32 === 19;
const lifeMs = 250;
const terse = { appendsPerSecond: 80, snapshotEveryBytes: 6_000, fillingBytesMax: 1 } as const;
/**
 * Half of the seeds with short lives use these settings instead of `terse`. They cause many snapshots of a state that shares objects with the result
 * of its `freeze`. That state is large enough that encoding it takes two steps, between which it can change.
 */
const sharing = { ...terse, burstMax: 4, pages: 4, fillingBytesMax: 60_000 } as const;

/** Returns the plan of a seed. */
export function planOf(seed: number, limits: PlanLimits): Plan {
  const random = new SeededRandom(seed, 'plan');
  const { profile } = limits;
  // A sole member commits the most entries between its crashes, so half of the seeds with short lives get one.
  const sizes = hasShortLives(seed, profile) && seed % 128 < 64 ? [1] : [1, 2, 3, 3, 3, 3, 4, 5, 5, 6, 7];
  const size = limits.nodes ?? random.pick(sizes);
  const founders = ids.slice(0, size);
  const spares = ids.slice(size, size + random.below(3));
  const all = [...founders, ...spares];
  const isForgetful = profile !== 'calm' && size > 2 && random.chance(0.3);
  const volatile = isForgetful ? random.sample(all, random.chance(0.3) ? all.length : 1 + random.below(2)) : [];
  const isSmall = random.chance(0.3) && limits.isFlooded !== true;
  const planKind = planKindOf(seed, size, profile);
  const opening = limits.hasOpenings === true ? openingOf(seed) : undefined;
  const plan: Omit<Plan, 'faults' | 'namesCluster' | 'statesVersions'> = {
    founders,
    spares,
    volatile,
    window: random.pick([1, 2, 3, 8, 16, 64]),
    horizonMs: limits.horizonMs * (planKind === 'minority' ? minorityFactor : 1),
    weather: {
      latencyMs: random.pick([0.1, 1, 5]),
      jitterMs: random.pick([0, 2, 20]),
      ...lossesOf(profile, random),
      ...(planKind === 'minority' && { loss: 0 }),
    },
    frameBytesMax: random.pick([400, 1_500, 1_048_576]),
    segmentBytes: random.pick([4_096, 16_384]),
    retain: random.chance(0.4) ? { entries: 20, bytes: 20_000 } : { entries: 100_000, bytes: 1_000_000 },
    snapshotEveryBytes: random.pick([3_000, 20_000, 1_000_000]),
    pages: 0,
    fillingBytesMax: 1_200,
    tuning: {
      recentBytesMax: random.chance(0.4) ? 1_000 : 1_000_000,
      messageEntryBytesMax: random.chance(0.3) ? 120 : 1_000_000,
      acceptAheadMax: random.chance(0.1) ? 4 : 65_536,
      ...(isSmall && { queuedBytesMax: 400, openBytesMax: 400 }),
    },
    clockRates: new Map(all.map((id) => [id, random.chance(0.5) ? 1 : random.between(0.8, 1.25)])),
    hasWallClocks: random.fork('wall clocks').chance(0.5),
    appendsPerSecond: random.pick([20, 40, 80]),
    burstMax: random.pick([1, 4, 12]),
    restores: profile !== 'none' && random.fork('restore').chance(0.1),
    ...(hasShortLives(seed, profile) && (seed % 64 === 51 ? sharing : terse)),
    ...(limits.appendsPerSecond !== undefined && { appendsPerSecond: limits.appendsPerSecond }),
    ...(limits.isFlooded === true && flooded),
    ...(profile !== 'none' && seed % 64 === 11 && (seed % 512 === 267 ? huge : large)),
    ...opening?.settings,
  };
  const faults = [
    ...faultsOf(plan, limits, planKind, random),
    ...secondSetOf(seed, plan, profile),
    ...(hasShortLives(seed, profile) ? shortLivesOf(plan) : []),
  ];
  const has = (kind: Fault['kind']): boolean => faults.some((fault) => fault.kind === kind);
  const statesVersions = has('downgrade') && random.fork('versions').chance(0.5);
  const whole = { statesVersions, ...plan, faults, namesCluster: has('foreign') };
  return withOpening(whole, opening ?? rollBackOf(seed, plan, profile));
}

/**
 * Returns scripted faults that roll a disk back to an earlier copy, for one seed in 32. A rollback happens only if the node has voted for a new
 * leader since the copy, and the cluster can survive the loss of its data. With stable leaders, that rarely happens by chance. So the run begins with
 * 6 otherwise calm seconds, in which a blackout forces an election.
 */
function rollBackOf(
  seed: number,
  { founders, volatile }: Pick<Plan, 'founders' | 'volatile'>,
  profile: ProfileName,
): Opening | undefined {
  if (profile === 'none' || seed % 32 !== 14 || founders.length < 3 || volatile.length > 0) return undefined;
  // Try two nodes, because one of them may become the leader, whose disk is not rolled back.
  const copies = founders.slice(-2).map((node): Fault => ({ at: 1_000, kind: 'rollBack', node, backMs: 4_000 }));
  return { forMs: 6_000, faults: [...copies, { at: 1_100, kind: 'blackout', downMs: 50 }] };
}

/**
 * Returns a plan in which the scripted faults of `opening` happen first, and the plan's own faults are postponed. The scripted faults still come last
 * in the list, because the `keep` option selects faults by their index.
 */
function withOpening(plan: Plan, opening: Opening | undefined): Plan {
  if (opening === undefined) return plan;
  const later = plan.faults.map((fault) => ({ ...fault, at: fault.at + opening.forMs }));
  return { ...plan, horizonMs: plan.horizonMs + opening.forMs, faults: [...later, ...opening.faults] };
}

/**
 * The kind of a plan. `ordinary`: every fault ends by itself. `lasting`: there are also faults that do not end by themselves. `minority`:
 * like `lasting`, but faults can stop only a fixed minority of the nodes, so the others must make progress throughout.
 */
type PlanKind = 'ordinary' | 'lasting' | 'minority';

/** Returns which kind of plan a seed gets. At most two of any 16 consecutive seeds get lasting faults. */
function planKindOf(seed: number, size: number, profile: ProfileName): PlanKind {
  if (profile === 'none') return 'ordinary';
  if (seed % 16 === 5 && size > 2) return 'minority';
  return seed % 16 === 13 ? 'lasting' : 'ordinary';
}

function faultsOf(plan: PlanBasis, limits: PlanLimits, kind: PlanKind, random: SeededRandom): readonly Fault[] {
  if (limits.profile === 'none') return [];
  const faults = planFaults(plan, limits, random.fork('faults'));
  if (kind === 'ordinary') return faults;
  const { founders, spares } = plan;
  const lasting = random.fork('lasting faults');
  // The additional faults come last, so the other faults keep their positions in the plan. The `keep` option refers to these positions.
  if (kind === 'lasting')
    return [...faults, planSlowLinks(plan, lasting), ...planLastingFaults([...founders, ...spares], plan, lasting)];
  const minority = lasting.sample(founders, Math.ceil(founders.length / 2) - 1);
  return [...confineFaults(faults, minority, lasting), ...planLastingFaults(minority, plan, lasting)];
}

/**
 * For one seed in 32, plans a fault that starts a second process, with an empty disk, for each founder. Such a run is long, because the library stops
 * these processes only after 30 s.
 */
function secondSetOf(seed: number, { horizonMs }: PlanBasis, profile: ProfileName): readonly Fault[] {
  if (profile === 'none' || seed % 32 !== 27) return [];
  return [{ at: new SeededRandom(seed, 'second set').below(horizonMs / 2), kind: 'secondSet' }];
}

function shortLivesOf({
  founders,
  horizonMs,
  volatile,
}: Pick<Plan, 'founders' | 'horizonMs' | 'volatile'>): readonly Fault[] {
  const node = founders.findLast((id) => !volatile.includes(id));
  if (node === undefined) return [];
  const crash = { kind: 'crash', node, downMs: 10, isPowerCut: false, afterChanges: 0 } as const;
  // A long run gets no more crashes than one of the default length, because each of them takes time to simulate.
  const length = Math.min(Math.floor(horizonMs / lifeMs) - 1, 31);
  return Array.from({ length }, (_, index) => ({ ...crash, at: (index + 1) * lifeMs }));
}

function lossesOf(profile: ProfileName, random: SeededRandom): Pick<Weather, 'loss' | 'duplication'> {
  if (profile === 'none' || profile === 'calm') return { loss: 0, duplication: 0 };
  return { loss: random.pick([0, 0, 0.02, 0.1]), duplication: random.pick([0, 0.05]) };
}
