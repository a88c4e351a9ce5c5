import type { HealthProblem } from '../../contracts/index.ts';
import { hasFakeTimers } from '../../platform/real-time.ts';
import { problem, remedies, seconds } from '../runtime/health-problem.ts';
import type { LoopWatch } from '../runtime/loop-watch.ts';
import type { CheckedOptions } from '../runtime/node-options.ts';
import type { PaceMeter } from '../runtime/pace-meter.ts';

/** The parts of a node that measure its delays. */
export interface SlownessParts {
  readonly options: CheckedOptions;
  readonly loop: LoopWatch;
  readonly pace: PaceMeter;
}

/** Writes, round trips and blocks of the event loop are problems from these durations on, in milliseconds. */
const slowWriteMs = 300;
const slowTripMs = 400;
const longBlockMs = 750;
/** `health()` reports a block of the event loop for this many milliseconds after its end. */
const blockShownMs = 30_000;
/** Short blocks of the event loop are reported as a problem if together they fill more than half of a period of this many milliseconds. */
const busyMs = 5_000;

export type WriteDelay = 'blockedLoop' | 'busyPool' | 'slowDisk';

/** Returns true if the event loop was blocked for most of the `busyMs` before a time, as in a process that gets too little processor time. */
const isStarved = (loop: LoopWatch, at: number): boolean => loop.explains({ from: at - busyMs, to: at });

/** Returns what the latest write has mostly waited for. */
export function writeDelayOf({ loop, options, pace }: SlownessParts): WriteDelay {
  const { from, to } = pace.latestWrite;
  // A block of the event loop is detected only if it makes a timer late, and no timer may be due during a short write. So a short write is also
  // blamed on the event loop if the loop was blocked for most of the last `busyMs`.
  if (loop.explains({ from, to }) || (to - from < busyMs && isStarved(loop, to))) return 'blockedLoop';
  // A write waits for libuv's thread pool up to six times. The pool is the cause if six such waits make up more than half of the write's time.
  return (options.storage.poolWaitMs ?? 0) * 12 > to - from ? 'busyPool' : 'slowDisk';
}

/** Returns the shortage for which the writes wait, if there is one. It explains late writes better than any measurement. */
export function shortageOf({ options }: Pick<SlownessParts, 'options'>): Omit<HealthProblem, 'code'> | undefined {
  const { shortage } = options.storage;
  return (
    shortage && { message: `the writes of this node are late, for a lack of ${shortage.lack}`, remedy: shortage.remedy }
  );
}

/** Returns the cause of late writes and its remedy; `undefined` if the disk is the cause. */
export function adviceOnWrites(parts: SlownessParts): string | undefined {
  const shortage = shortageOf(parts);
  if (shortage !== undefined) return `${shortage.message}: ${shortage.remedy}`;
  const code = writeDelayOf(parts);
  if (code === 'slowDisk') return undefined;
  const cause = code === 'busyPool' ? "libuv's thread pool is busy" : 'its event loop is blocked';
  return `the writes of this node are late, because ${cause}: ${remedies[code]}`;
}

/** Returns the causes of delays. A blocked event loop lengthens every measurement, so the disk and the network are not blamed for it. */
export function slownessOf(parts: SlownessParts): readonly HealthProblem[] {
  // Reports nothing under fake timers, because a test that advances them makes each write and round trip look slow.
  if (hasFakeTimers()) return [];
  const now = parts.options.clock.now();
  return [loopProblem(parts, now), writeProblem(parts), networkProblem(parts, now)].filter(
    (each) => each !== undefined,
  );
}

function loopProblem({ loop }: SlownessParts, now: number): HealthProblem | undefined {
  const longestMs = Math.max(0, ...loop.since(now - blockShownMs).map(({ from, to }) => to - from));
  const blocked = 'the event loop of this node was blocked';
  if (longestMs >= longBlockMs) return problem('blockedLoop', `${blocked} for ${seconds(longestMs)}`);
  if (!isStarved(loop, now)) return undefined;
  return problem('blockedLoop', `${blocked} most of the time, for up to ${seconds(longestMs)} at once`);
}

function writeProblem(parts: SlownessParts): HealthProblem | undefined {
  const { usualMs } = parts.pace.latestWrite;
  const code = usualMs < slowWriteMs ? undefined : writeDelayOf(parts);
  if (code === undefined || code === 'blockedLoop') return undefined;
  const usual = code === 'busyPool' ? "libuv's thread pool is busy" : 'the disk of this node is slow';
  const { message: cause, remedy } = shortageOf(parts) ?? { message: usual, remedy: remedies[code] };
  return { ...problem(code, `${cause}: a write takes ${seconds(usualMs)}`), remedy };
}

function networkProblem({ loop, pace: { roundTripMs } }: SlownessParts, now: number): HealthProblem | undefined {
  if (roundTripMs < slowTripMs || isStarved(loop, now)) return undefined;
  if (loop.since(now - busyMs).some(({ from, to }) => 3 * (to - from) > roundTripMs)) return undefined;
  return problem('slowNetwork', `the network is slow: a round trip takes ${seconds(roundTripMs)}`);
}
