import { whenAborted } from '@paxakos/core/plugin-kit';

const sparesMax = 1_024;
/**
 * A signal is reused at most this many times. An `EntryGuard` may leave a listener on the signal for each append, and Node.js
 * warns above ten listeners.
 */
const usesMax = 8;

/** Cancels one request. */
export interface Cancellation {
  readonly signal: AbortSignal;
  abort(reason?: unknown): void;
}

class SpareSignal implements Cancellation {
  readonly #controller = new AbortController();
  readonly signal = this.#controller.signal;
  uses = 0;

  constructor() {
    // This permanent registration keeps the shared listener of `whenAborted` attached, so that no request has to add it again.
    whenAborted(this.signal, () => {});
  }

  abort(reason?: unknown): void {
    this.#controller.abort(reason);
  }
}

/** A pool of abort signals, which requests reuse. Creating a signal and its listeners would take a sixth of the time of a request. */
export class SpareSignals {
  readonly #spares: SpareSignal[] = [];

  take(): Cancellation {
    let spare = this.#spares.pop();
    if (spare === undefined || spare.signal.aborted) spare = new SpareSignal();
    spare.uses += 1;
    return spare;
  }

  giveBack(used: Cancellation): void {
    if (used instanceof SpareSignal && used.uses < usesMax && this.#spares.length < sparesMax) this.#spares.push(used);
  }
}
