import type { Clock } from '../../contracts/index.ts';
import { TimeLimit } from '../../plugin-kit/index.ts';
import { callHook } from './call-hook.ts';

/** The maximum time that all preparations without a limit of their own may delay a stop, in milliseconds. */
const prepareMsMax = 5_000;

interface Preparation {
  /** Must not reject. */
  run(this: void): Promise<void>;
  readonly msMax: number | undefined;
}

/** Resolves to the milliseconds that `run` has left over; to `undefined` if the time is up. */
function runWithin(clock: Clock, ms: number, run: Preparation['run']): Promise<number | undefined> {
  return new Promise((resolve) => {
    const limit = new TimeLimit(clock, ms, () => resolve(undefined));
    const end = (): void => {
      limit.cancel();
      // A block of the event loop extends the limit a little. The cap keeps these extensions from adding up over many preparations.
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
