import type { DecorationHost } from '@paxakos/core/contracts';
import { TimeLimit, whenAborted } from '@paxakos/core/plugin-kit';

/** A condition to wait for. */
export interface Wait {
  readonly isMet: () => boolean;
  /** Calls `check` whenever the condition may have changed. Returns a function that ends these calls. */
  readonly subscribe: (check: () => void) => () => void;
  readonly limitMs: number;
  /** Sends a request. It is called at the start, and again at growing intervals, because messages can be lost. */
  readonly request?: () => void;
}

const firstRepeatMs = 20;
const repeatMsMax = 160;

/** Resolves to true once the condition is met. Resolves to false if the time is up, or if the node stops. */
export function waitUntil(
  { clock, signal }: DecorationHost,
  { isMet, subscribe, limitMs, request }: Wait,
): Promise<boolean> {
  if (isMet() || signal.aborted) return Promise.resolve(isMet());
  return new Promise((resolve) => {
    let cancelRepeat = (): void => {};
    const end = (): void => {
      for (const cancel of [cancelRepeat, ...cancels]) cancel();
      resolve(isMet());
    };
    const repeat = (delayMs: number): void => {
      cancelRepeat = clock.after(delayMs, () => repeat(Math.min(delayMs * 2, repeatMsMax)));
      request?.();
    };
    const cancels = [
      subscribe(() => isMet() && end()),
      new TimeLimit(clock, limitMs, end).cancel,
      whenAborted(signal, end),
    ];
    if (request !== undefined) repeat(firstRepeatMs);
  });
}
