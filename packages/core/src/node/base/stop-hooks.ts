import type { Clock } from '../../contracts/index.ts';
import { endWithin } from '../../plugin-kit/index.ts';
import { callHook } from './call-hook.ts';

/** The maximum time that all preparations without a limit of their own may delay a stop, in milliseconds. */
const prepareMsMax = 5_000;

interface Preparation {
  /** Must not reject. */
  run(this: void): Promise<void>;
  readonly msMax: number | undefined;
}

/** The functions that a node calls when it stops. */
export class StopHooks {
  /** Called before the node stops, the last one first. */
  readonly preparations: Preparation[] = [];
  /** Called when the node begins to stop. */
  readonly listeners: Set<() => void> = new Set();

  /** Runs the preparations. Never rejects. */
  async prepare(clock: Clock): Promise<void> {
    let leftMs = prepareMsMax;
    for (let next = this.preparations.pop(); next !== undefined; next = this.preparations.pop()) {
      const { run, msMax } = next;
      const from = clock.now();
      // Deferred, because a preparation may itself call `stop`.
      const hasEnded = await endWithin(clock, msMax ?? leftMs, Promise.resolve().then(run));
      if (msMax !== undefined) continue;
      if (!hasEnded) break;
      leftMs = Math.max(0, leftMs - (clock.now() - from));
    }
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
