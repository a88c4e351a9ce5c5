import type { Tuning } from '@paxakos/core';
import type { Weather } from '../engine/simulated-network.ts';
import type { Fault } from './fault.ts';

/** The settings of a plan that an `Opening` (a script of faults at the start of a run) may prescribe. The seed decides the rest. */
interface OpeningSettings {
  readonly founders: readonly string[];
  readonly spares: readonly string[];
  readonly volatile: readonly string[];
  readonly weather: Weather;
  readonly window: number;
  readonly appendsPerSecond: number;
  readonly burstMax: number;
  readonly fillingBytesMax?: number;
  readonly frameBytesMax?: number;
  readonly pages?: number;
  readonly retain?: { readonly entries: number; readonly bytes: number };
  readonly segmentBytes?: number;
  readonly snapshotEveryBytes?: number;
  readonly statesVersions?: boolean;
  readonly tuning?: Partial<Tuning>;
}

/**
 * Scripted faults that come before the random ones. Some branches need several faults in the right order on a calm cluster. Random faults produce
 * that order in about one seed of 100, so a campaign that must reach these branches would often fail although nothing is wrong.
 */
export interface Opening {
  /** The time by which the random faults are postponed, in simulated milliseconds. */
  readonly forMs: number;
  readonly settings?: OpeningSettings;
  readonly faults: readonly Fault[];
}

const calmCluster = {
  founders: ['a', 'b', 'c'],
  spares: ['d'],
  volatile: [],
  weather: { latencyMs: 1, jitterMs: 2, loss: 0, duplication: 0 },
  window: 16,
  appendsPerSecond: 40,
  burstMax: 4,
} as const;

const repeated = (count: number, faultOf: (index: number) => Fault): Fault[] =>
  Array.from({ length: count }, (_, index) => faultOf(index));

/**
 * The nodes declare their code versions, and so refuse a new type of entry while any member has old code. They refuse a type only until its first
 * use, so the node `c` has old code from the start. Later `c` misses more entries than its peers retain, and an operator sends it a snapshot.
 */
const declaredVersions: Opening = {
  forMs: 7_000,
  settings: {
    ...calmCluster,
    statesVersions: true,
    retain: { entries: 20, bytes: 20_000 },
    segmentBytes: 4_096,
    snapshotEveryBytes: 3_000,
    tuning: { recentBytesMax: 1_000 },
  },
  faults: [
    { at: 0, kind: 'downgrade', nodes: ['c'], everyMs: 0 },
    { at: 0, kind: 'crash', node: 'c', downMs: 10, isPowerCut: false, afterChanges: 0 },
    { at: 2_000, kind: 'upgrade', nodes: ['c'], everyMs: 0 },
    { at: 2_500, kind: 'setAddress', node: 'b', address: '1' },
    { at: 3_000, kind: 'stop', node: 'c', downMs: 2_500 },
    { at: 6_400, kind: 'snapshot', from: 'a', to: 'c' },
    { at: 6_700, kind: 'deploy', members: ['a', 'b', 'c', 'd'], everyMs: 50 },
  ],
};

/** A node with old code receives the new type of entry. Then each kind of lasting fault begins. */
const lastingFaults: Opening = {
  forMs: 7_000,
  settings: { ...calmCluster, statesVersions: false, appendsPerSecond: 80, fillingBytesMax: 4_000 },
  faults: [
    { at: 500, kind: 'downgrade', nodes: ['c'], everyMs: 0 },
    { at: 2_000, kind: 'upgrade', nodes: ['c'], everyMs: 0 },
    { at: 2_500, kind: 'refuseType', nodes: ['a', 'b'] },
    { at: 4_000, kind: 'diskLimited', node: 'c', bytesPerMs: 200 },
    ...['a', 'b'].map((from): Fault => ({ at: 4_000, kind: 'linkLimited', from, to: 'c', bytesPerMs: 2 })),
    { at: 6_500, kind: 'refuseAll', node: 'c' },
    { at: 6_500, kind: 'otherFormat', node: 'c' },
  ],
};

/** Power cuts interrupt the writes of a node, and then it restarts with flipped bits. */
const damagedDisk: Opening = {
  forMs: 5_000,
  settings: { ...calmCluster, fillingBytesMax: 4_000, snapshotEveryBytes: 1_000_000 },
  faults: [
    ...repeated(16, (index) => {
      const [at, afterChanges] = [500 + 200 * index, 1 + (index % 4)];
      return { at, kind: 'crash', node: 'c', downMs: 10, isPowerCut: true, afterChanges };
    }),
    ...repeated(8, () => ({ at: 4_200, kind: 'flip', node: 'c' })),
    { at: 4_300, kind: 'crash', node: 'c', downMs: 10, isPowerCut: false, afterChanges: 0 },
  ],
};

/** A node without a disk resumes, and an operator changes the members. */
const newMembers: Opening = {
  forMs: 7_000,
  settings: { ...calmCluster, spares: ['d', 'e'], volatile: ['c'], appendsPerSecond: 20 },
  faults: [
    { at: 500, kind: 'stop', node: 'c', downMs: 50 },
    { at: 1_000, kind: 'promote', node: 'd' },
    { at: 4_000, kind: 'replace', node: 'c', by: 'e', force: false },
  ],
};

/** A second process starts for each founder. */
const secondSet: Opening = {
  forMs: 3_000,
  settings: { ...calmCluster, appendsPerSecond: 20 },
  faults: [{ at: 1_000, kind: 'secondSet' }],
};

/** A node stores a state of more than a megabyte, and the disk of another one is cloned. */
const largeState: Opening = {
  forMs: 3_000,
  settings: {
    ...calmCluster,
    appendsPerSecond: 20,
    pages: 40,
    snapshotEveryBytes: 1_000_000,
    frameBytesMax: 1_048_576,
  },
  faults: [
    { at: 500, kind: 'stop', node: 'c', downMs: 50 },
    { at: 1_500, kind: 'clone', node: 'b' },
  ],
};

/**
 * The openings, keyed by the seed modulo 64. Each opening has two keys, so it occurs at least six times in 250 consecutive seeds. The keys avoid the
 * seeds whose plans must stay as they are: those with another special plan, the first 40 (which must detect the bugs that mutation tests insert), and
 * those that once revealed a bug.
 */
const openings: ReadonlyMap<number, Opening> = new Map([
  [42, declaredVersions],
  [44, lastingFaults],
  [47, damagedDisk],
  [48, newMembers],
  [49, secondSet],
  [50, largeState],
  [52, declaredVersions],
  [54, lastingFaults],
  [55, damagedDisk],
  [56, newMembers],
  [57, secondSet],
  [58, largeState],
]);

/** Returns the opening of a seed of the default campaign, if it has one. */
export const openingOf = (seed: number): Opening | undefined => openings.get(seed % 64);
