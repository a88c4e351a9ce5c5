/** The maximum delay that the requested parts may cause to other messages on the same link, in milliseconds. */
const delayMsMax = 100;

/** The maximum number of parts that are requested from one peer at the same time. */
const windowMax = 128;

/**
 * A request counts as lost if a later one is answered first. This many milliseconds are added to the wait before that, to tolerate answers that
 * merely arrive out of order.
 */
const overtakenMsMax = 5;

/** The minimum and the maximum time to wait for an answer before a request counts as lost, in milliseconds. */
const timeoutMsMin = 200;
const timeoutMsMax = 5_000;

/** A request for one part of a block. */
export interface SentRequest {
  readonly at: number;
  /** True if the part was requested more than once. An answer then cannot be matched to a particular request. */
  readonly isRepeated: boolean;
}

/**
 * Limits how many parts are requested from one peer at the same time. The limit depends on how long an answer takes. If an answer takes
 * `delayMsMax` longer than the fastest one, parts are queuing up on the link and delaying all other messages. FAST TCP (Wei, Jin, Low,
 * Hegde, 2006) controls its window in the same way.
 */
export class PartFlow<Request extends SentRequest> {
  /** The number of requests so far. */
  requestCount = 0;
  /** The unanswered requests, the oldest first. */
  readonly #requests = new Set<Request>();
  #window = 2;
  #fastestMs = Number.POSITIVE_INFINITY;
  /** The time that the last answer took. */
  #answerMs = 0;
  #timeoutMs = 1_000;

  get hasCapacity(): boolean {
    return this.#requests.size < Math.floor(this.#window);
  }

  add(request: Request): void {
    this.#requests.add(request);
    this.requestCount += 1;
  }

  /** Removes a request that is no longer needed. */
  remove(request: Request): void {
    this.#requests.delete(request);
  }

  /**
   * Removes an answered request. Also removes and returns the earlier requests that are probably lost, because a later one was
   * answered first.
   */
  answered(request: Request, now: number): readonly Request[] {
    this.#requests.delete(request);
    if (request.isRepeated) return [];
    this.#measure(now - request.at);
    return this.#takeSentUntil(Math.min(request.at, now - this.#answerMs * 2 - overtakenMsMax));
  }

  #measure(answerMs: number): void {
    this.#answerMs = answerMs;
    this.#fastestMs = Math.min(this.#fastestMs, answerMs);
    // Avoids a division by zero.
    const change = answerMs === 0 ? 1 : (this.#fastestMs + delayMsMax) / answerMs - 1;
    this.#window = Math.min(Math.max(this.#window + Math.min(Math.max(change, -0.5), 1), 1), windowMax);
    this.#timeoutMs = Math.min(Math.max(answerMs * 3, timeoutMsMin), timeoutMsMax);
  }

  /** Removes and returns the requests that were not answered in time. */
  takeOverdue(now: number): readonly Request[] {
    const overdue = this.#takeSentUntil(now - this.#timeoutMs);
    // If every request is overdue, nothing is getting through. The peer may be gone, or the link may have become slower.
    if (overdue.length > 0 && this.#requests.size === 0) {
      this.#window = Math.max(this.#window / 2, 1);
      this.#timeoutMs = Math.min(this.#timeoutMs * 2, timeoutMsMax);
    }
    return overdue;
  }

  #takeSentUntil(at: number): readonly Request[] {
    const taken: Request[] = [];
    for (const request of this.#requests) {
      if (request.at > at) break;
      taken.push(request);
    }
    for (const request of taken) this.#requests.delete(request);
    return taken;
  }
}
