/** Runs tasks one after another. A task that fails does not hold up the next one. */
export class SerialQueue {
  #last: Promise<unknown> = Promise.resolve();

  /** Resolves once all tasks so far have ended. */
  get ended(): Promise<unknown> {
    return this.#last;
  }

  run<Result>(task: () => Promise<Result>): Promise<Result> {
    const result = this.#last.then(task);
    this.#last = result.catch(() => {});
    return result;
  }
}
