/** The pause after a failure of a loop doubles from the first of these times to the second, in milliseconds. */
const delayMsMin = 1_000;
const delayMsMax = 30_000;

/** Counts the consecutive failures of a `poll` or a `dueTimer`. From a failure until the next success, it is in `failing`, which `health()` reads. */
export class LoopBackoff {
  readonly name: string;
  readonly #failing: Set<LoopBackoff>;
  readonly #report: (error: unknown) => void;
  #failures = 0;

  constructor(name: string, failing: Set<LoopBackoff>, report: (error: unknown) => void) {
    this.name = name;
    this.#failing = failing;
    this.#report = report;
  }

  /** Reports the error, and returns the pause before the next call. */
  failed(error: unknown): number {
    this.#failures += 1;
    this.#failing.add(this);
    this.#report(error);
    return Math.min(delayMsMin * 2 ** (this.#failures - 1), delayMsMax);
  }

  succeeded(): void {
    if (this.#failures > 0) this.#failing.delete(this);
    this.#failures = 0;
  }
}
