import type { Proposal } from '../../contracts/index.ts';

/** A smaller answer is not measured, because its time says little about the bandwidth. */
const measuredBytesMin = 8 * 1_024;

/** No link is assumed to be slower. An answer that takes still longer was held up by a pause or an outage. */
const bytesPerMsMin = 20;

/** After this many milliseconds, a request may be repeated even if late answers keep arriving. */
const waitMsMax = 60_000;

/**
 * Measures how long the answers to a series of `fetch` requests take. On a narrow link, an answer takes longer than the timeout of its request. A
 * repeated request would put a second copy on the link, which makes the next answer late too (H83).
 *
 * Call `onRequest` for each request and `onAnswer` for each answer, and repeat no request before `busyUntil`. That time counts from the last answer.
 * So a peer that dies costs one long wait, and a later series begins with the usual timeout.
 */
export class FetchPace {
  /** Until this time, the next answer may still be on the link. */
  busyUntil: number = Number.NEGATIVE_INFINITY;
  #answerMs = 0;
  #requestedAt = 0;
  /** The time of the last answer, or of the last request that was no repetition. */
  #waitingSince = 0;

  onRequest(now: number, isRepeated: boolean): void {
    this.#requestedAt = now;
    if (isRepeated) return;
    this.#waitingSince = now;
    if (now > this.busyUntil) this.#answerMs = 0;
  }

  /** `isLate` is true if the answer belongs to an earlier request than the current one. `fullBytes` is the size of a full answer. */
  onAnswer(now: number, entries: readonly Proposal[], isLate: boolean, fullBytes: number): void {
    const bytes = entries.reduce((sum, { entry }) => sum + entry.bytes.length, 0);
    // Only a late answer proves that a request was repeated in vain. Otherwise, a message may have been lost, which must not lengthen the wait.
    const tookMs = now - (isLate ? this.#waitingSince : this.#requestedAt);
    // An entry that exceeds a full answer arrives in parts, and each part extends the timeout.
    const measuredMs = bytes < measuredBytesMin || bytes > fullBytes ? 0 : Math.min(tookMs, bytes / bytesPerMsMin);
    // A full answer halves the weight of the earlier ones. A short answer is fast on any link, so it counts less.
    this.#answerMs = Math.max(measuredMs, this.#answerMs / (1 + Math.min(bytes / fullBytes, 1)));
    this.#waitingSince = now;
    if (this.#answerMs > 0) this.busyUntil = Math.min(now + this.#answerMs * 2, this.#requestedAt + waitMsMax);
  }

  privateFields(): object {
    return [this.#answerMs, this.#requestedAt, this.#waitingSince];
  }
}
