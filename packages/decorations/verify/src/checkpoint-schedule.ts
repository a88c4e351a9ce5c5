import type { RoundNum } from '@paxakos/core/contracts';

/** The maximum number of announced checkpoints that wait, and the maximum number of rounds by which one may be ahead of the state. */
const announcedMax = 16;
const aheadMax = 1 << 17;

/** The rounds after which the state must be checked: the multiples of `everyRounds`, and the rounds that a node has announced. */
export class CheckpointSchedule {
  readonly #everyRounds: () => number;
  readonly #announced = new Set<RoundNum>();
  #multiple: RoundNum = Number.POSITIVE_INFINITY;
  /** The next checkpoint. */
  due: RoundNum = 0;

  constructor(everyRounds: () => number) {
    this.#everyRounds = everyRounds;
  }

  /**
   * Schedules a check after `round`. `at` is the current round of the state. Returns false if `round` has passed or is too far away, or if too many
   * checks are scheduled.
   */
  announce(round: RoundNum, at: RoundNum): boolean {
    if (round <= at || round > at + aheadMax || this.#announced.size >= announcedMax) return false;
    this.#announced.add(round);
    this.due = Math.min(this.due, round);
    return true;
  }

  /** Records that the state has just reached `round`. Returns true if the round is a checkpoint. */
  reach(round: RoundNum): boolean {
    const isDue = round === this.#multiple || this.#announced.has(round);
    this.skip(round);
    return isDue;
  }

  /** Records that the state is at `round`, and drops all checkpoints up to this round. */
  skip(round: RoundNum): void {
    const every = this.#everyRounds();
    this.#multiple = (Math.floor(round / every) + 1) * every;
    this.due = this.#multiple;
    for (const announced of this.#announced)
      if (announced <= round) this.#announced.delete(announced);
      else this.due = Math.min(this.due, announced);
  }
}
