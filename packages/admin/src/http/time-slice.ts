import { realTime } from '@paxakos/core/plugin-kit';

/**
 * The milliseconds that large answers may use per turn of the event loop, before timers and the bus run again. All endpoints of a process
 * share this budget.
 */
const sliceMs = 10;

let spentMs = 0;
let nextTurn: Promise<void> | undefined;

/** Runs `work` in the first turn of the event loop that has budget left. Only the synchronous part of `work` is charged. */
export async function inTimeSlice<Result>(signal: AbortSignal, work: () => Result | Promise<Result>): Promise<Result> {
  while (spentMs >= sliceMs) await nextTurn;
  signal.throwIfAborted();
  nextTurn ??= new Promise((resolve) => {
    realTime.setImmediate(() => {
      spentMs = 0;
      nextTurn = undefined;
      resolve();
    });
  });
  const beganAt = performance.now();
  try {
    return work();
  } finally {
    spentMs += performance.now() - beganAt;
  }
}
