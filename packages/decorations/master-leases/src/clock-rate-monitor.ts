/** A reading of another clock. It was taken between two moments on this node's clock. All values are in milliseconds. */
export interface ClockSample {
  readonly theirs: number;
  readonly earliest: number;
  readonly latest: number;
}

/** The rounding error to allow for between two readings, because a clock may report only whole milliseconds. */
const granularityMs = 2;

/**
 * Samples of a clock are compared over several time spans. Each span is the longest span divided by one of these numbers. A clock that has just begun
 * to run too fast shows first over a short span.
 */
const parts = [1, 8, 64, 512];

/** Holds the sample (`anchor`) with which later samples are compared. After `spanMs`, a newer sample replaces it. */
class Baseline {
  readonly #spanMs: number;
  #middle: ClockSample | undefined;
  anchor: ClockSample;

  constructor(spanMs: number, anchor: ClockSample) {
    this.#spanMs = spanMs;
    this.anchor = anchor;
  }

  /**
   * Takes note of a new sample, and replaces `anchor` if it is older than `spanMs`. A new fault then becomes visible even if the clock was correct
   * for a long time.
   */
  pass(sample: ClockSample): void {
    const least = sample.earliest - this.anchor.latest;
    if (least > this.#spanMs) {
      this.anchor = this.#middle ?? sample;
      this.#middle = sample;
    } else if (this.#middle === undefined && least > this.#spanMs / 2) {
      this.#middle = sample;
    }
  }
}

/**
 * Determines whether another clock runs at most `ratioMax` times as fast as this node's clock. The answer is unknown until two samples are
 * far enough apart that message delays do not matter. After that, the clock counts as good until samples show that it is too fast.
 */
export class ClockRateMonitor {
  readonly #ratioMax: number;
  /** The longest time between two samples that are compared, in milliseconds. */
  readonly #spanMs: number;
  /** The baselines for all spans, the longest first. */
  #baselines: readonly Baseline[] = [];
  #life: number | undefined;
  isWithinLimit = false;

  constructor(ratioMax: number, spanMs: number) {
    this.#ratioMax = ratioMax;
    this.#spanMs = spanMs;
  }

  /** Records a sample. `life` identifies the process, because its clock may reset on a restart. */
  note(sample: ClockSample, life: number): void {
    const anchor = this.#baselines[0]?.anchor;
    if (anchor === undefined || life !== this.#life || sample.theirs < anchor.theirs) {
      this.#life = life;
      this.#restart(sample);
      return;
    }
    if (this.#baselines.some((baseline) => this.#isTooFast(baseline.anchor, sample))) {
      this.#restart(sample);
      return;
    }
    const theirs = sample.theirs - anchor.theirs;
    const least = sample.earliest - anchor.latest;
    if (theirs + granularityMs <= least * this.#ratioMax) this.isWithinLimit = true;
    else if (!this.isWithinLimit && widthOf(sample) * 2 < widthOf(anchor)) this.#restart(sample);
    for (const baseline of this.#baselines) baseline.pass(sample);
  }

  /** Returns true if the other clock certainly ran too fast between the samples, regardless of the message delays. */
  #isTooFast(from: ClockSample, to: ClockSample): boolean {
    return to.theirs - from.theirs - granularityMs > (to.latest - from.earliest) * this.#ratioMax;
  }

  #restart(sample: ClockSample): void {
    this.#baselines = parts.map((part) => new Baseline(this.#spanMs / part, sample));
    this.isWithinLimit = false;
  }
}

function widthOf({ earliest, latest }: ClockSample): number {
  return latest - earliest;
}
