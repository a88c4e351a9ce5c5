import type { Clock } from '@paxakos/core/contracts';

/** Resolves to true if a majority of the members answers within `waitMs`. `signal` is aborted when the answer is no longer needed. */
export type MajorityProbe = (waitMs: number, signal: AbortSignal) => Promise<boolean>;

const tickMs = 200;
/**
 * A waiting `takeLease` call fails after this many timer ticks in which no majority has answered. Time is counted in ticks, so that a paused process
 * does not mistake its own pause for an outage.
 */
const silentTicksMax = 9;
/**
 * The time that one probe waits for a majority, in milliseconds. The first probe begins at the first tick, and must end before tick `silentTicksMax`.
 */
const probeMs = 1_500;

/**
 * Distinguishes an outage from a slow cluster, for `takeLease` calls with `waitMs: 0`. While such a call waits, this class probes at each timer tick
 * whether a majority answers. A commit may be slow because of a disk or an election, but the members then still answer probes. A call that ends
 * before the first tick causes no probe.
 */
export class MajorityWatch {
  readonly #clock: Clock;
  readonly #probe: MajorityProbe;
  readonly #roundTripMs: () => number;
  /** The `onSilence` callback of each waiting call, with the tick at which the call began. The oldest call comes first. */
  readonly #calls = new Map<() => void, number>();
  #ticks = 0;
  #answeredAt = 0;
  #cancelTick: (() => void) | undefined;
  #probing: AbortController | undefined;

  constructor(clock: Clock, probe: MajorityProbe, roundTripMs: () => number = () => 0) {
    this.#roundTripMs = roundTripMs;
    this.#clock = clock;
    this.#probe = probe;
  }

  /**
   * Calls `onSilence` once no majority has answered for 1.8 s, or longer on a slow network. Returns a function that ends the watch. `onSilence` must
   * call that function.
   */
  watch(onSilence: () => void): () => void {
    this.#calls.set(onSilence, this.#ticks);
    this.#cancelTick ??= this.#clock.after(tickMs, () => this.#tick());
    return () => {
      if (!this.#calls.delete(onSilence) || this.#calls.size > 0) return;
      this.#cancelTick?.();
      this.#cancelTick = undefined;
      this.#probing?.abort();
      this.#probing = undefined;
    };
  }

  #tick(): void {
    this.#ticks += 1;
    this.#cancelTick = this.#clock.after(tickMs, () => this.#tick());
    this.#probing ??= new AbortController();
    const onAnswer = (hasMajority: boolean): void => {
      if (hasMajority) this.#answeredAt = this.#ticks;
    };
    const stretch = Math.max(1, (this.#roundTripMs() * 3) / probeMs);
    this.#probe(probeMs * stretch, this.#probing.signal).then(onAnswer, () => {});
    for (const [onSilence, since] of this.#calls)
      if (this.#ticks - Math.max(since, this.#answeredAt) >= silentTicksMax * stretch) onSilence();
  }
}
