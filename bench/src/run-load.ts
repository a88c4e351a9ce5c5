import { setTimeout as sleep } from 'node:timers/promises';

/** The speed of a load. Without `perSecond`, a new call begins as soon as an earlier one has ended. */
export interface Pace {
  readonly inFlight: number;
  readonly perSecond?: number;
}

/** A load. It ends after `ms` milliseconds or after `operations` calls, whichever comes first. */
export interface Load extends Pace {
  readonly ms?: number;
  readonly operations?: number;
  /** If true, a call that rejects is counted, and the load goes on. */
  readonly mayFail?: boolean;
}

/** The calls that have succeeded, their rate, and the median and the 99th percentile of their duration. */
export interface LoadResult {
  readonly operations: number;
  readonly failures: number;
  readonly perSecond: number;
  readonly medianMs: number;
  readonly p99Ms: number;
}

/** What a load does again and again. */
export interface Operation<Result = unknown> {
  /** `index` counts the calls of one load, from 0. */
  call(index: number): PromiseLike<Result>;
  /** Returns false if a call has returned a wrong result. */
  isRight?(result: Result): boolean;
}

/** At most this many workers read the clock. For the fastest operations, a reading costs a good part of a call. */
const timedWorkersMax = 16;

/** Runs a load. A call costs the generator no closure, timer or string. Rejects if a call fails or returns a wrong result. */
export async function runLoad(operation: Operation, load: Load): Promise<LoadResult> {
  const { inFlight, perSecond = Infinity, ms = Infinity, operations = Infinity } = load;
  const durations: number[] = [];
  const startedAt = performance.now();
  let elapsedMs = 0;
  let begun = 0;
  let failures = 0;
  let tick: Promise<void> | undefined;
  // All waiting workers share one timer, because a timer for each call would cost more than a read.
  const nextTick = (): Promise<void> =>
    (tick ??= sleep(Math.max(1, (begun * 1_000) / perSecond - elapsedMs)).then(() => {
      tick = undefined;
      elapsedMs = performance.now() - startedAt;
    }));
  const work = async (isTimed: boolean): Promise<void> => {
    while (begun < operations && elapsedMs < ms) {
      if (begun * 1_000 > elapsedMs * perSecond) {
        await nextTick();
        continue;
      }
      const calledAt = isTimed ? performance.now() : 0;
      try {
        const result = await operation.call(begun++);
        if (operation.isRight?.(result) === false) throw new Error(`a call returned ${JSON.stringify(result)}`);
      } catch (error) {
        if (!load.mayFail) throw error;
        failures += 1;
      }
      if (!isTimed) continue;
      const now = performance.now();
      durations.push(now - calledAt);
      elapsedMs = now - startedAt;
    }
  };
  const stride = Math.ceil(inFlight / timedWorkersMax);
  await Promise.all(Array.from({ length: inFlight }, (_, worker) => work(worker % stride === 0)));
  const seconds = (performance.now() - startedAt) / 1_000;
  const sorted = Float64Array.from(durations).sort();
  const at = (share: number): number => sorted[Math.floor((sorted.length - 1) * share)] ?? 0;
  const succeeded = begun - failures;
  return { operations: succeeded, failures, perSecond: succeeded / seconds, medianMs: at(0.5), p99Ms: at(0.99) };
}
