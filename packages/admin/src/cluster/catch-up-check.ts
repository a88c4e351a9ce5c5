import type { InternalHost } from '@paxakos/core/internal';

/** The time for which a probe waits for a majority, in milliseconds. A kubelet gives up after one second by default. */
export const confirmMs = 700;
/**
 * On a slow cluster, the read that confirms that the node is up to date may take this many times as long as a round of consensus, but at most
 * `slowMsMax` milliseconds.
 */
const slowRounds = 3;
const slowMsMax = 15_000;
/**
 * On a slow cluster, a probe whose own read times out reuses the last result, if that is younger than this many milliseconds. A kubelet probes every
 * 10 s by default.
 */
const keptMs = 15_000;

type Host = Pick<InternalHost, 'clock' | 'pace' | 'signal'> & { readonly node: { readonly status: string } };
type Confirm = (waitMs: number, signal: AbortSignal) => Promise<boolean>;

/**
 * Decides for the readiness probe whether the node is up to date, by a linearizable read that a majority must confirm.
 *
 * On a slow cluster, that read takes longer than a kubelet waits. So `run` also starts a read with a longer timeout, which continues after the
 * probe has ended. If the quick read times out, the probe gets the last result of the past `keptMs`, and waits for the slow read only if there
 * is none. At most one slow read runs at a time.
 */
export class CatchUpCheck {
  readonly #host: Host;
  readonly #confirm: Confirm;
  #slow: Promise<boolean> | undefined;
  #last: { readonly isCurrent: boolean; readonly at: number } | undefined;

  constructor(host: Host, confirm: Confirm) {
    this.#host = host;
    this.#confirm = confirm;
  }

  async run(signal: AbortSignal): Promise<boolean> {
    const { clock, node, pace } = this.#host;
    const limitMs = Math.min(slowRounds * pace.roundMs, slowMsMax);
    const slow = limitMs > confirmMs ? this.#confirmSlowly(limitMs) : undefined;
    if (await this.#confirm(confirmMs, signal)) return this.#keep(true);
    if (node.status === 'cutOff') return this.#keep(false);
    if (slow === undefined) return signal.aborted ? false : this.#keep(false);
    return this.#last !== undefined && clock.now() < this.#last.at + keptMs ? this.#last.isCurrent : await slow;
  }

  #confirmSlowly(limitMs: number): Promise<boolean> {
    this.#slow ??= this.#confirm(limitMs, this.#host.signal).then((isCurrent) => {
      this.#slow = undefined;
      return this.#keep(isCurrent);
    });
    return this.#slow;
  }

  #keep(isCurrent: boolean): boolean {
    this.#last = { isCurrent, at: this.#host.clock.now() };
    return isCurrent;
  }
}
