import { setTimeout as sleep } from 'node:timers/promises';

/** The maximum time that a test waits for something that must happen, in ms. It is long enough for a slow machine. */
export const livenessMs = 60_000;

/** Removes the lines in which a node reports that the machine of the test is slow. */
export function withoutSlowness(text: string): string {
  return text.replace(
    /^.*(the event loop (of this node was|is no longer) blocked|is (slow|busy): a |no recent (write|round trip)|has not loaded the member module after).*\n?/gm,
    '',
  );
}

/** Resolves when `isSo` returns `true`. Rejects after `livenessMs`, with `what` in the message. */
export async function until(what: string, isSo: () => boolean): Promise<void> {
  const began = performance.now();
  while (!isSo()) {
    const waitedMs = performance.now() - began;
    if (waitedMs > livenessMs) throw new Error(`${what}: not within ${livenessMs} ms`);
    // A condition that reads a file would take the processor from the processes that a long wait is for.
    await sleep(Math.min(5 + waitedMs / 20, 100));
  }
}
