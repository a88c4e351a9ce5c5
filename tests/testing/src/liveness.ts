import { setTimeout as sleep } from 'node:timers/promises';
import { StarvationProbe } from './starvation-probe.ts';

/** The maximum time that a test waits for something that must happen, in ms. It is long enough for a slow machine. */
export const livenessMs = 60_000;
/** Starvation stretches a wait to at most this many ms, so that it ends before AVA's limit of ten minutes. */
const stretchedMsMax = 480_000;

/** Matches the whole lines that contain one of these patterns. */
export const linesWith = (...parts: readonly string[]): RegExp => new RegExp(`^.*(${parts.join('|')}).*\\n?`, 'gm');

const slowness = linesWith(
  'the event loop (of this node was|is no longer) blocked',
  'is (slow|busy): a ',
  'no recent (write|round trip)',
  'bytes are waiting to be written',
  '(They were late|It was slow) for ',
  'has not loaded the member module after',
  'this node (is still starting|has started) after ',
);

const waits = linesWith('paxakos warn .*(founders|is starting the member|completes no call|serves this client again)');

/** Removes the lines in which a node reports that the machine of the test is slow. */
export const withoutSlowness = (text: string): string => text.replace(slowness, '');

/**
 * Removes the warnings that a process prints once it has waited some seconds for the other founders or its host, and those of the end of that wait.
 * A wrong address causes them too, so a test that demands silence uses `Starvation`.
 */
export const withoutWaits = (text: string): string => text.replace(waits, '');

/**
 * Resolves when `isSo` returns `true`. Rejects after `limitMs`, with `what` and that limit in the message. After a sixth of the limit, the time
 * in which the machine starves does not count.
 */
export async function until(
  what: string | (() => string),
  isSo: () => boolean | Promise<boolean>,
  limitMs: number = livenessMs,
): Promise<void> {
  const began = performance.now();
  // A probe costs processor time, and few waits are long.
  const probe = new StarvationProbe({ delayMs: limitMs / 6 });
  try {
    while (!(await isSo())) {
      const waitedMs = performance.now() - began;
      const starvedMs = probe.starvedMs();
      if (waitedMs > limitMs && waitedMs > Math.min(limitMs + starvedMs, stretchedMsMax)) {
        const more = starvedMs === 0 ? '' : `, and ${Math.round(waitedMs - limitMs)} ms more for a starved machine`;
        throw new Error(`${typeof what === 'string' ? what : what()}: not within ${limitMs} ms${more}`);
      }
      // A condition that reads a file would take the processor from the processes that a long wait is for.
      await sleep(Math.min(5 + waitedMs / 20, 100));
    }
  } finally {
    await probe.stop();
  }
}

/** Settles as `promise` does, or rejects as `until` does. */
export function inTime<T>(what: string | (() => string), promise: Promise<T>, limitMs?: number): Promise<T> {
  let isSettled = false;
  const settling = promise.finally(() => {
    isSettled = true;
  });
  return Promise.race([settling, until(what, () => isSettled, limitMs).then(() => settling)]);
}
