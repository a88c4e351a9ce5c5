/** Keeps the writes of `plan` and `cancel` in the order of their calls, although a plan may have to wait for an asynchronous schema. */
export class CallOrder {
  /** Resolves once the last call that had to wait has begun its write. Absent while no call waits. */
  #last: Promise<unknown> | undefined;

  /** Calls `write` with the value of `input`, after the writes of all earlier calls have begun. If nothing has to be awaited, it does so at once. */
  run<Value, Result>(input: Value | Promise<Value>, write: (value: Value) => Promise<Result>): Promise<Result> {
    if (this.#last === undefined && !(input instanceof Promise)) return write(input);
    // Wrap the promise in an object, so that the next call does not wait for the commit.
    const begun = Promise.all([input, this.#last]).then(([value]) => ({ commit: write(value as Value) }));
    const last = Promise.allSettled([this.#last, begun]).then(() => {
      if (this.#last === last) this.#last = undefined;
    });
    this.#last = last;
    return begun.then(({ commit }) => commit);
  }
}
