import { whenAborted } from '@paxakos/core/plugin-kit';

const sparesMax = 1_024;
/** A guard may leave a listener on the signal of each append, and Node.js warns of more than ten. */
const usesMax = 8;

/** Cancels one request. */
export interface Cancellation {
  readonly signal: AbortSignal;
  abort(): void;
}

class SpareSignal implements Cancellation {
  readonly #controller = new AbortController();
  readonly signal = this.#controller.signal;
  uses = 0;

  constructor() {
    // Keeps the listener that all calls of `whenAborted` share.
    whenAborted(this.signal, () => {});
  }

  abort(): void {
    this.#controller.abort();
  }
}

/** Passes the signal of an answered append on to a later one. A new signal and its listeners would be a sixth of the cost of an append. */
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
