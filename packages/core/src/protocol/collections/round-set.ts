import type { RoundNum, RoundRange } from '../../contracts/index.ts';

/**
 * A set of rounds that is contiguous from round 0 up to its first gap. It stores ranges, so the cost of a call depends on the number of
 * gaps, and not on the number of rounds.
 */
export class RoundSet {
  /** The ranges in ascending order, with gaps between them. Round 0 is always in the set, so the first range begins there. */
  readonly #runs: { from: RoundNum; to: RoundNum }[];

  constructor(other?: RoundSet) {
    this.#runs = other === undefined ? [{ from: 0, to: 0 }] : other.#runs.map(({ from, to }) => ({ from, to }));
  }

  /** The greatest round in the set. */
  get last(): RoundNum {
    return (this.#runs[this.#runs.length - 1] as RoundRange).to;
  }

  /** The number of gaps between rounds of the set. */
  get gapCount(): number {
    return this.#runs.length - 1;
  }

  /** Returns the first `countMax` gaps in the set, in order. */
  gaps(countMax: number): RoundRange[] {
    const runs = this.#runs.slice(0, countMax + 1);
    return runs.slice(1).map(({ from }, index) => ({ from: (runs[index] as RoundRange).to + 1, to: from - 1 }));
  }

  /** Returns the index of the first range that ends at `round` or later. */
  #indexOf(round: RoundNum): number {
    let low = 0;
    let high = this.#runs.length;
    // Skip the search if the round lies beyond the last range. That is the common case, because rounds are mostly added in order.
    if (round > this.last) return high;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#runs[middle] as RoundRange).to < round) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  has(round: RoundNum): boolean {
    const run = this.#runs[this.#indexOf(round)];
    return run !== undefined && run.from <= round;
  }

  /** Returns the first round from `round` on that is not in the set. */
  firstMissing(round: RoundNum): RoundNum {
    const run = this.#runs[this.#indexOf(round)];
    return run !== undefined && run.from <= round ? run.to + 1 : round;
  }

  /** Returns the last round up to `round` that is not in the set; -1 if the set contains them all. */
  lastMissing(round: RoundNum): RoundNum {
    const run = this.#runs[this.#indexOf(round)];
    return run !== undefined && run.from <= round ? run.from - 1 : round;
  }

  /** Returns the last round up to `round` that is in the set. */
  lastUpTo(round: RoundNum): RoundNum {
    const index = this.#indexOf(round);
    const run = this.#runs[index];
    return run !== undefined && run.from <= round ? round : (this.#runs[index - 1] as RoundRange).to;
  }

  /** Adds the rounds from `from` to `to`. */
  add(from: RoundNum, to: RoundNum = from): void {
    const runs = this.#runs;
    const index = this.#indexOf(from - 1);
    const run = runs[index];
    if (run === undefined || run.from > to + 1) {
      runs.splice(index, 0, { from, to });
      return;
    }
    let end = index + 1;
    while (end < runs.length && (runs[end] as RoundRange).from <= to + 1) end += 1;
    run.from = Math.min(run.from, from);
    run.to = Math.max((runs[end - 1] as RoundRange).to, to);
    if (end > index + 1) runs.splice(index + 1, end - index - 1);
  }

  privateFields(): object {
    return { '#runs': this.#runs };
  }
}
