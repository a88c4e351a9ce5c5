import type { Clock } from '../contracts/index.ts';
import { callHook } from './call-hook.ts';

/** The maximum time that all preparations together may delay a stop, in milliseconds. */
const prepareMsMax = 5_000;

/** The functions that a node calls when it stops. */
export class StopHooks {
  /** Called before the node stops, the last one first. They must not reject. */
  readonly preparations: (() => Promise<void>)[] = [];
  /** Called when the node begins to stop. */
  readonly listeners: Set<() => void> = new Set();

  /** Runs the preparations. Never rejects. */
  async prepare(clock: Clock): Promise<void> {
    const run = async (): Promise<void> => {
      for (let next = this.preparations.pop(); next !== undefined; next = this.preparations.pop()) await next();
    };
    // Deferred, because a preparation may itself call `stop`.
    await isInTime(clock, prepareMsMax, Promise.resolve().then(run));
    this.preparations.length = 0;
  }

  /** Calls each listener once. */
  end(onError: (error: unknown) => void): void {
    for (const listener of this.listeners) {
      this.listeners.delete(listener);
      callHook(listener, onError);
    }
  }
}

/** Resolves to true once `work` resolves, or to false after `ms` milliseconds. */
export async function isInTime(clock: Clock, ms: number, work: Promise<void>): Promise<boolean> {
  let cancel = (): void => {};
  const late = new Promise<false>((resolve) => {
    cancel = clock.after(ms, () => resolve(false));
  });
  const result = await Promise.race([work, late]);
  cancel();
  return result !== false;
}
