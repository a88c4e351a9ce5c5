import type { NodeId, TransportTrouble } from '../contracts/index.ts';

const windowMs = 100;
/** The maximum number of counters, so that a flood of different reasons takes only limited memory. */
const talliesMax = 256;
const otherReason = 'too many different reasons to list';

interface Tally {
  readonly peer: NodeId | undefined;
  readonly reason: string;
  count: number;
}

/**
 * Reports the trouble of a transport to one listener, and ignores errors that the listener throws.
 *
 * The reporter counts dropped frames for each peer and each reason. It reports the first ones immediately, and later ones together every
 * 100 ms. Each report contains the number of frames dropped since the previous report. The reporter uses a platform timer that does not
 * keep the process alive.
 */
export class TroubleReporter {
  /** The listener that was passed to the transport's `onTrouble`. Without a listener, trouble is not reported. */
  listener: ((trouble: TransportTrouble) => void) | undefined;
  readonly #tallies = new Map<string, Tally>();
  #timer: ReturnType<typeof setTimeout> | undefined;

  /** Reports trouble immediately. Never throws. */
  report(trouble: TransportTrouble): void {
    try {
      this.listener?.(trouble);
    } catch {
      // A listener that throws must not stop sending or receiving.
    }
  }

  /**
   * Counts dropped frames. The first ones are reported immediately, and later ones together. If there are more than 256 combinations of
   * peer and reason within 100 ms, further frames are reported under a single catch-all reason.
   */
  dropped(peer: NodeId | undefined, count: number, reason: string): void {
    const name = `${reason}\0${peer ?? ''}`;
    const tally = this.#tallies.get(name);
    if (tally !== undefined) {
      tally.count += count;
      return;
    }
    if (this.#tallies.size >= talliesMax && reason !== otherReason) return this.dropped(undefined, count, otherReason);
    this.#tallies.set(name, { peer, reason, count: 0 });
    if (this.#timer === undefined) this.#wait();
    this.#report({ peer, reason, count });
  }

  /** Reports the frames that were counted but not reported yet. Then removes the listener and the timer. */
  close(): void {
    clearTimeout(this.#timer);
    this.#flush();
    clearTimeout(this.#timer);
    this.listener = undefined;
  }

  #wait(): void {
    const timer: unknown = setTimeout(() => this.#flush(), windowMs);
    this.#timer = timer as ReturnType<typeof setTimeout>;
    // Browsers have no `unref`.
    (timer as { readonly unref?: () => void }).unref?.();
  }

  #flush(): void {
    this.#timer = undefined;
    for (const [name, tally] of this.#tallies) {
      const { count } = tally;
      tally.count = 0;
      if (count > 0) this.#report({ ...tally, count });
      else this.#tallies.delete(name);
    }
    if (this.#tallies.size > 0) this.#wait();
  }

  #report({ peer, reason, count }: Tally): void {
    this.report({ type: 'dropped', count, reason, ...(peer === undefined ? {} : { peer }) });
  }
}
