/**
 * Lets the appends of a client go on in the order of their arrival, however long their checks take. All that are ready go on at once, so
 * they become one run. In a chain of promises, each would come too late for the run of its predecessor.
 */
export class ArrivalOrder {
  readonly #waiting = new Set<{ goOn: (() => void) | undefined }>();
  #retryAt = Number.NEGATIVE_INFINITY;

  /** Returns the pause before the next attempt of an append. With pauses of their own, the appends would overtake one another. */
  sharedPause(now: number, wantedMs: number): number {
    if (now >= this.#retryAt) this.#retryAt = now + wantedMs;
    return this.#retryAt - now;
  }

  /** Settles as `checking` does, but not before all earlier checks have settled. */
  keep<Result>(checking: Promise<Result>): Promise<Result> {
    return new Promise((resolve) => {
      const turn: { goOn: (() => void) | undefined } = { goOn: undefined };
      const onChecked = (): void => {
        turn.goOn = () => resolve(checking);
        for (const next of this.#waiting) {
          if (next.goOn === undefined) return;
          this.#waiting.delete(next);
          next.goOn();
        }
      };
      this.#waiting.add(turn);
      checking.then(onChecked, onChecked);
    });
  }
}
