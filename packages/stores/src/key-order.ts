// A Redis store sends one command for each call, so programs rely on the order of calls that they do not await. Here, a change may read
// before it writes, and a later call must not overtake it: a `destroy` after a `set` would leave the session alive.

interface QueuedChange {
  readonly result: Promise<unknown>;
  /** Never rejects. */
  readonly ended: Promise<unknown>;
}

const ignore = (): void => {};

/** Runs the changes of each key in the order of their calls. */
export class KeyOrder {
  readonly #last = new Map<string, QueuedChange>();
  /** The last change of each key, if it is a `put` that has not begun. */
  readonly #waiting = new Map<string, { steps: () => Promise<unknown> }>();
  #cleared: Promise<unknown> | undefined;

  /** Resolves once all changes of this key that are queued so far have ended. */
  after(key: string): Promise<unknown> | undefined {
    return this.#last.get(key)?.ended ?? this.#cleared;
  }

  enqueue<Result>(key: string, steps: () => Promise<Result>): Promise<Result> {
    const result = Promise.resolve(this.after(key)).then(steps);
    const change = { result, ended: result.then(ignore, ignore) };
    this.#waiting.delete(key);
    this.#last.set(key, change);
    void change.ended.then(() => this.#last.get(key) === change && this.#last.delete(key));
    return result;
  }

  /** Queues a write that does not depend on the old value. It replaces a `put` that still waits, so a thousand cache misses cost two writes. */
  put(key: string, steps: () => Promise<unknown>): Promise<unknown> {
    const earlier = this.#waiting.get(key);
    if (earlier !== undefined) {
      earlier.steps = steps;
      return (this.#last.get(key) as QueuedChange).result;
    }
    const write = { steps };
    const result = this.enqueue(key, () => {
      if (this.#waiting.get(key) === write) this.#waiting.delete(key);
      return write.steps();
    });
    this.#waiting.set(key, write);
    return result;
  }

  /** Queues a change of all keys, such as `clear`. It runs after all earlier changes, and before all later ones. */
  all(steps: () => Promise<unknown>): Promise<unknown> {
    const result = Promise.all([this.#cleared, ...[...this.#last.values()].map(({ ended }) => ended)]).then(steps);
    this.#last.clear();
    this.#waiting.clear();
    this.#cleared = result.catch(ignore);
    return result;
  }
}
