import { eventLoopTurn } from '../engine/event-loop-turn.ts';
import { type FrameCost, FrameCosts, type Meter } from './frame-costs.ts';
import { FrameSource } from './frame-source.ts';
import { adversary, FuzzedCluster } from './fuzzed-cluster.ts';

/** The interval between two frames, in simulated milliseconds. */
const everyMs = 0.5;

/**
 * The maximum number of frames to send before the measurement begins. During this time, the compiler is still optimising the
 * code.
 */
const warmUpFramesMax = 100_000;

/**
 * During the warm-up, every 50th frame is accompanied by a request for entries from the storage. Random frames rarely make such a request,
 * so the code that serves it would otherwise stay unoptimised.
 */
const storedEvery = 50;

/** The period over which the normal append rate is measured, in simulated milliseconds. */
const quietMs = 20_000;

/** The effects of all frames from one sender. Sizes are in bytes, rates in appends per simulated second. */
export interface AttackResult {
  readonly who: string;
  readonly frames: number;
  readonly meanMs: number;
  readonly slow: readonly FrameCost[];
  readonly heapBefore: number;
  readonly heapAfter: number;
  readonly rate: number;
}

/** The result of one run. `normalRate` is the append rate before the attack begins. */
export interface FuzzRun {
  readonly normalRate: number;
  readonly attacks: readonly AttackResult[];
  readonly failures: readonly string[];
}

/**
 * Sends false frames to a working cluster, first from a member and then from a stranger. The same seed always produces the same frames, and
 * each arrives with the cluster in the same state.
 */
export async function attackCluster(frames: number, seed: number, meter: Meter): Promise<FuzzRun> {
  const cluster = await FuzzedCluster.found(seed);
  const { scheduler } = cluster;
  const before = cluster.appended;
  await scheduler.runUntil(scheduler.now + quietMs);
  const normalRate = ((cluster.appended - before) / quietMs) * 1_000;
  const attacks: AttackResult[] = [];
  for (const [who, id] of Object.entries({ member: adversary, stranger: 'stranger' }))
    attacks.push({ who, frames, ...(await attack(cluster, id, frames, meter)) });
  return { normalRate, attacks, failures: cluster.failures.map(String) };
}

async function attack(
  cluster: FuzzedCluster,
  id: string,
  frames: number,
  meter: Meter,
): Promise<Omit<AttackResult, 'frames' | 'who'>> {
  const { random, scheduler } = cluster;
  const source = await FrameSource.open(cluster, id, random.fork(id));
  const costs = new FrameCosts(meter);
  const heapBefore = meter.heapBytes();
  const startedAt = scheduler.now;
  const before = cluster.appended;
  const warmUpFrames = Math.min(warmUpFramesMax, frames / 10);
  for (let count = 0; count < frames && cluster.failures.length === 0; count += 1) {
    const { frame, type } = source.next(cluster.publicFacts);
    const handle = (): Promise<void> => {
      cluster.deliver(frame);
      return new Promise(eventLoopTurn);
    };
    if (count < warmUpFrames) {
      if (count % storedEvery === 0) cluster.deliver(source.requestForStored(cluster.publicFacts));
      await handle();
    } else await costs.measure(type, handle);
    await scheduler.runUntil(scheduler.now + everyMs);
  }
  const rate = ((cluster.appended - before) / (scheduler.now - startedAt)) * 1_000;
  return { meanMs: costs.meanMs, slow: costs.slow, heapBefore, heapAfter: meter.heapBytes(), rate };
}
