import { setTimeout as sleep } from 'node:timers/promises';

/** The limits of a load. Without `perSecond`, a new call begins as soon as an earlier one has ended. */
export interface Pace {
  readonly inFlight: number;
  readonly perSecond?: number;
}

/** The calls per second that a load has achieved, and the median duration of a call. */
export interface PacedResult {
  readonly perSecond: number;
  readonly medianMs: number;
}

/** Makes calls at the given pace for `ms` milliseconds. */
export async function runPaced(call: () => Promise<unknown>, pace: Pace, ms: number): Promise<PacedResult> {
  const { inFlight, perSecond = Number.POSITIVE_INFINITY } = pace;
  const durations: number[] = [];
  const startedAt = performance.now();
  let begun = 0;
  let tick: Promise<void> | undefined;
  // All waiting workers share one timer, because a timer for each call would cost more than a read.
  const nextTick = (): Promise<void> =>
    (tick ??= sleep(1).then(() => {
      tick = undefined;
    }));
  const worker = async (): Promise<void> => {
    for (let now = performance.now(); now < startedAt + ms; now = performance.now()) {
      if (now < startedAt + (begun * 1_000) / perSecond) await nextTick();
      else {
        begun += 1;
        await call();
        durations.push(performance.now() - now);
      }
    }
  };
  await Promise.all(Array.from({ length: inFlight }, worker));
  const seconds = (performance.now() - startedAt) / 1_000;
  return {
    perSecond: durations.length / seconds,
    medianMs: Float64Array.from(durations).sort()[durations.length >> 1] ?? 0,
  };
}
