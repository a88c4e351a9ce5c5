import type { RoundNum } from '../../contracts/index.ts';
import type { Tuning } from './settings.ts';

/** A pass is a gain if it takes at most this share of the time of the last gain. */
const gainFactor = 0.95;

/**
 * Decides when a node that fetches a growing log is level enough to vote.
 *
 * The node catches up in passes. Each pass ends at the round that was the end of the log when the pass began. So the node then lacks only what was
 * written during that pass, and a short pass means that it is nearly level, whatever the size of the entries and the speed of its link.
 *
 * If the passes stop getting shorter, the log grows as fast as the node fetches it. The wait then ends too, because it would only add to the lag.
 */
export class CatchUpPasses {
  #pass: { readonly to: RoundNum; readonly beganAt: number } | undefined;
  /** The last pass that was a gain, and the time at which the wait ends without a further gain. */
  #best: { readonly ms: number; readonly givesUpAt: number } | undefined;
  #reached: RoundNum = 0;
  #reachedAt = 0;
  #isOver = false;
  readonly #shortFactor: number;

  /** A pass is short if it takes at most `shortFactor` times `retransmitMs`. */
  constructor(shortFactor = 1.5) {
    this.#shortFactor = shortFactor;
  }

  /** Notes that the node has the log up to `reached`, and that the log ends at `end`. Once the result is true, it stays true. */
  isOver(reached: RoundNum, end: RoundNum, now: number, { attemptMs, retransmitMs }: Tuning): boolean {
    this.#isOver ||= reached >= end;
    if (this.#isOver || (this.#pass !== undefined && reached === this.#reached)) return this.#isOver;
    // A pass with an outage in it does not show that the node is too slow.
    if (now > this.#reachedAt + attemptMs * 2) this.#best = undefined;
    this.#reached = reached;
    this.#reachedAt = now;
    this.#pass ??= { to: end, beganAt: now };
    if (reached >= this.#pass.to) {
      const ms = now - this.#pass.beganAt;
      this.#isOver = ms <= retransmitMs * this.#shortFactor;
      // Short passes vary by chance, so several of them may go by without a gain.
      if (this.#best === undefined || ms <= this.#best.ms * gainFactor)
        this.#best = { ms, givesUpAt: now + Math.max(ms, attemptMs * 2) };
      this.#pass = { to: end, beganAt: now };
    }
    this.#isOver ||= this.#best !== undefined && now >= this.#best.givesUpAt;
    return this.#isOver;
  }

  privateFields(): object {
    return [this.#shortFactor, this.#pass, this.#best, this.#reached, this.#reachedAt, this.#isOver];
  }
}
