import type { Clock } from '../../contracts/index.ts';
import { TimeLimit } from '../../plugin-kit/index.ts';
import { callHook } from './call-hook.ts';

/** The time that the `beforeStop` hooks (preparations) may delay a stop in total, in milliseconds. A hook with its own `msMax` does not count. */
const prepareMsMax = 5_000;

interface Preparation {
  /** Must not reject. */
  run(this: void): Promise<void>;
  readonly msMax: number | undefined;
}

/**
 * Calls `run`, and waits for at most `ms` milliseconds. Resolves to the time that remains when `run` ends, or to `undefined` if the time is up first.
 */
function runWithin(clock: Clock, ms: number, run: Preparation['run']): Promise<number | undefined> {
  return new Promise((resolve) => {
    const limit = new TimeLimit(clock, ms, () => resolve(undefined));
    const end = (): void => {
      limit.cancel();
      // A `TimeLimit` grows a little after a block of the event loop. Capping the result at `ms` keeps this growth from adding up over many calls.
      resolve(Math.min(ms, limit.leftMs));
    };
    // Deferred, because a preparation may itself call `stop`.
    Promise.resolve().then(run).then(end, end);
  });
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
      const restMs = await runWithin(clock, msMax ?? leftMs, run);
      if (msMax !== undefined) continue;
      if (restMs === undefined) break;
      leftMs = restMs;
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
