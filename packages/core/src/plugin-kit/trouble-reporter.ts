import type { NodeId, TransportTrouble } from '../contracts/index.ts';
import { realTime } from '../platform/real-time.ts';

const windowMs = 100;
/** The maximum number of counters, so that a flood of different reasons takes only limited memory. */
const talliesMax = 256;
const otherReason = 'too many different reasons to list';

/** The maximum number of peers whose outages are remembered. Beyond it, the oldest outage is forgotten, and its end is not reported. */
const outagesMax = 8_192;
/** The maximum number of different reasons to report for one outage. Refusals have their own limit of the same size. */
const reasonsMax = 8;
/** The maximum number of refused peers that are tracked. It is limited because an unknown sender can invent ids. Further peers are not reported. */
const refusedMax = 256;
/** A refusal counts as over if it has not recurred for this many milliseconds. */
const refusalMs = 15_000;

type Timer = ReturnType<typeof realTime.setTimeout>;

interface Tally {
  readonly peer: NodeId | undefined;
  readonly reason: string;
  readonly isRefusal: boolean;
  count: number;
}

interface Outage {
  /** The reasons that were reported, and whether each of them is a refusal. */
  readonly reasons: Map<string, boolean>;
  /** True if the outage lasts until `reconnected`, even if no refusal recurs. */
  isLasting: boolean;
}

/**
 * Reports the trouble of a transport to one listener, and ignores errors that the listener throws.
 *
 * The reporter counts dropped frames for each peer and each reason. It reports the first ones immediately, and later ones together every
 * 100 ms. Each report contains the number of frames dropped since the previous report. For a peer that is disconnected, it reports each
 * reason once. The reporter uses platform timers that do not keep the process alive.
 */
export class TroubleReporter {
  /** The listener that was passed to the transport's `onTrouble`. Without a listener, trouble is not reported. */
  listener: ((trouble: TransportTrouble) => void) | undefined;
  readonly #tallies = new Map<string, Tally>();
  readonly #outages = new Map<NodeId | undefined, Outage>();
  readonly #refusals = new Map<NodeId | undefined, Timer>();
  #timer: Timer | undefined;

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
    this.#count(peer, count, reason, false);
  }

  /** Reports that a peer, or the whole bus, cannot be reached, unless this reason was reported since it was last connected. */
  disconnected(
    peer: NodeId | undefined,
    reason: string,
    { isRefusal = false }: { readonly isRefusal?: boolean } = {},
  ): void {
    const outage = this.#outageOf(peer);
    outage.isLasting = true;
    this.#reportOnce(peer, outage, reason, isRefusal);
  }

  /**
   * Reports that this node has refused a connection or a frame because of a setting. If `peer` is known, the refusal ends with
   * `reconnected`, or 15 s after the last call, because the refused process may simply go away. Otherwise, it counts as a dropped frame.
   */
  refused(peer: NodeId | undefined, reason: string): void {
    if (peer === undefined) return this.#count(undefined, 1, reason, true);
    if (this.#refusals.size >= refusedMax && !this.#refusals.has(peer)) return;
    const outage = this.#outageOf(peer);
    const end = (): void => {
      this.#refusals.delete(peer);
      if (!outage.isLasting) this.reconnected(peer);
    };
    realTime.clearTimeout(this.#refusals.get(peer));
    this.#refusals.set(peer, after(refusalMs, end));
    this.#reportOnce(peer, outage, reason, true);
  }

  /** Reports that a peer, or the whole bus, is connected, if `disconnected` or `refused` has named it before. Returns true in that case. */
  reconnected(peer: NodeId | undefined): boolean {
    if (!this.#outages.delete(peer)) return false;
    realTime.clearTimeout(this.#refusals.get(peer));
    this.#refusals.delete(peer);
    this.report({ type: 'reconnected', ...(peer !== undefined && { peer }) });
    return true;
  }

  #outageOf(peer: NodeId | undefined): Outage {
    const outage = this.#outages.getOrInsertComputed(peer, () => ({ reasons: new Map(), isLasting: false }));
    if (this.#outages.size > outagesMax) this.#outages.delete(this.#outages.keys().next().value);
    return outage;
  }

  #reportOnce(peer: NodeId | undefined, { reasons }: Outage, reason: string, isRefusal: boolean): void {
    const refusals = [...reasons.values()].filter(Boolean).length;
    // Once a refusal has been reported, other reasons such as a closed connection are left out. They only follow from the refusal, and the last
    // report should name the cause.
    if (reasons.has(reason) || (isRefusal ? refusals >= reasonsMax : refusals > 0 || reasons.size >= reasonsMax))
      return;
    reasons.set(reason, isRefusal);
    this.report({ type: 'disconnected', ...(peer !== undefined && { peer }), reason, ...(isRefusal && { isRefusal }) });
  }

  #count(peer: NodeId | undefined, count: number, reason: string, isRefusal: boolean): void {
    const name = `${reason}\0${peer ?? ''}`;
    const tally = this.#tallies.get(name);
    if (tally !== undefined) {
      tally.count += count;
      return;
    }
    if (this.#tallies.size >= talliesMax && reason !== otherReason) return this.dropped(undefined, count, otherReason);
    this.#tallies.set(name, { peer, reason, isRefusal, count: 0 });
    if (this.#timer === undefined) this.#wait();
    this.#report({ peer, reason, isRefusal, count });
  }

  /** Reports the frames that were counted but not reported yet. Then removes the listener and the timers. */
  close(): void {
    realTime.clearTimeout(this.#timer);
    this.#flush();
    realTime.clearTimeout(this.#timer);
    for (const timer of this.#refusals.values()) realTime.clearTimeout(timer);
    this.listener = undefined;
  }

  #wait(): void {
    this.#timer = after(windowMs, () => this.#flush());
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

  #report({ peer, reason, isRefusal, count }: Tally): void {
    this.report({
      type: 'dropped',
      count,
      reason,
      ...(peer !== undefined && { peer }),
      ...(isRefusal && { isRefusal }),
    });
  }
}

function after(ms: number, callback: () => void): Timer {
  const timer: unknown = realTime.setTimeout(callback, ms);
  // Browsers have no `unref`.
  (timer as { readonly unref?: () => void }).unref?.();
  return timer as Timer;
}
