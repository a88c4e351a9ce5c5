import { openMax, type ProbeMessage, type TallyMessage, toggled } from '../wire/client-message.ts';

/** With more open requests than this, a check sends a digest of their ids (a tally) instead of listing them (a probe). */
export const listedMax = 32;

/**
 * Builds the checks with which a client finds out whether a request or an answer was lost. A probe lists the ids of the open requests. If many are
 * open, a tally asks the member for a digest of their ids instead. After a tally that did not match or got no answer, the next check is a probe.
 *
 * Call `toggle` whenever a request opens or ends.
 */
export class LossCheck {
  /** The ids of the withdrawn requests that the member has not been informed of yet. */
  #withdrawn: number[] = [];
  /** A hash of the ids of the open requests. The member computes the same hash, so a difference shows that a request or an answer was lost. */
  #digest = 0;
  /** The number of checks that have only compared digests (tallies) since the last check that listed all open ids (a probe). */
  #tallies = 0;
  /** The digest that the member should return for the last check by digest (a tally), and the id of that check; `undefined` once it has matched. */
  #expected: { readonly last: number; digest: number } | undefined;

  /** True if the member has yet to learn of a withdrawn request. */
  get hasWithdrawn(): boolean {
    return this.#withdrawn.length > 0;
  }

  toggle(id: number): void {
    this.#digest = toggled(this.#digest, id);
  }

  onWithdrawn(id: number): void {
    // If the list is full, the next check lists the open requests instead, and the member cancels all others.
    if (this.#withdrawn.length < openMax) this.#withdrawn.push(id);
  }

  onAnswer(id: number): void {
    // If a tally is still unanswered, the member has sent this answer before it computed its digest. So that digest does not include this request.
    if (this.#expected !== undefined && id <= this.#expected.last)
      this.#expected.digest = toggled(this.#expected.digest, id);
  }

  /** Takes the answer to a tally. Returns true if it shows a loss, so that a probe must follow at once. */
  showsLoss(last: number, digest: number): boolean {
    if (this.#expected?.last !== last) return false;
    if (this.#expected.digest !== digest) return true;
    this.#expected = undefined;
    return false;
  }

  /** Returns the next check. `last` is an id that is reserved for it. */
  next(open: ReadonlyMap<number, unknown>, floor: number, last: number): ProbeMessage | TallyMessage {
    const withdrawn = this.#withdrawn;
    // A digest can miss a loss, because different sets of ids can have the same digest. So with n open requests, a probe lists
    // them after at most n tallies.
    const isShorter = open.size > Math.max(listedMax + withdrawn.length, this.#tallies);
    const isTally = isShorter && this.#expected === undefined;
    this.#withdrawn = [];
    this.#tallies = isTally ? this.#tallies + 1 : 0;
    this.#expected = isTally ? { last, digest: this.#digest } : undefined;
    if (isTally) return { type: 'tally', floor, last, withdrawn };
    // A probe lists at most `openMax` ids. More can be open, because the monitor's test of the cluster bypasses the request window.
    const ids = [...open.keys(), last];
    const listedTo = ids.length > openMax ? (ids[openMax - 1] as number) : last;
    return { type: 'probe', floor, last: listedTo, open: ids.slice(0, openMax) };
  }
}
