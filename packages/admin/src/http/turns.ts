import { realTime } from '@paxakos/core/plugin-kit';

/** After this many milliseconds of work for large answers, timers and the bus come first. All endpoints of a process share the time. */
const turnMs = 10;

let spentMs = 0;
let nextTurn: Promise<void> | undefined;

/** Runs `work` in the first turn of the event loop that has time left. Only the synchronous part of `work` counts. */
export async function inTurn<Result>(signal: AbortSignal, work: () => Result | Promise<Result>): Promise<Result> {
  while (spentMs >= turnMs) await nextTurn;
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
