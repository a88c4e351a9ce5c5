// Keeps the calls of a store in order. A Redis store sends one command for each call, so programs rely on the order even of calls that they do not
// await. In this store, a change may have to read before it writes, so a later call could overtake it. For example, a `destroy` that overtook an
// earlier `set` would leave the session alive.

interface QueuedChange {
  readonly result: Promise<unknown>;
  /** Resolves when the change has succeeded or failed. Unlike `result`, it never rejects. */
  readonly ended: Promise<unknown>;
}

const ignore = (): void => {};

/** Runs the changes of each key in the order of their calls. */
export class KeyOrder {
  readonly #last = new Map<string, QueuedChange>();
  /** For each key whose last queued change is a `put` that has not begun: that `put`. A newer `put` replaces its `steps`. */
  readonly #waiting = new Map<string, { steps: () => Promise<unknown> }>();
  #cleared: Promise<unknown> | undefined;

  /** Resolves once all changes of this key that are queued so far have ended. */
  after(key: string): Promise<unknown> | undefined {
    return this.#last.get(key)?.ended ?? this.#cleared;
  }

  /** Resolves once all changes that are queued so far have ended. */
  afterAll(): Promise<unknown> {
    return Promise.all([this.#cleared, ...[...this.#last.values()].map(({ ended }) => ended)]);
  }

  enqueue<Result>(key: string, steps: () => Promise<Result>): Promise<Result> {
    const result = Promise.resolve(this.after(key)).then(steps);
    const change = { result, ended: result.then(ignore, ignore) };
    this.#waiting.delete(key);
    this.#last.set(key, change);
    void change.ended.then(() => this.#last.get(key) === change && this.#last.delete(key));
    return result;
  }

  /**
   * Queues a write that does not depend on the old value. If the key's last change is a `put` that has not begun, this write replaces it. So a
   * thousand concurrent writes of one key, as after a cache miss, cost only two.
   */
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
    const result = this.afterAll().then(steps);
    this.#last.clear();
    this.#waiting.clear();
    this.#cleared = result.catch(ignore);
    return result;
  }
}
