/** The state of a request. It determines what happens when the request, or a duplicate, arrives. */
export type RequestState<Answer> =
  /** The request is new, and the caller must handle it. */
  | { readonly type: 'take' }
  /** The request is in progress. */
  | { readonly type: 'working' }
  | { readonly type: 'answered'; readonly answer: Answer }
  /** The request never arrived. */
  | { readonly type: 'missing' }
  /** The table no longer knows whether the request ever arrived. The request will never be handled. */
  | { readonly type: 'forgotten' }
  /** The table has no space for the request. The request has had no effect. */
  | { readonly type: 'full' };

interface RequestRecord<Answer> {
  /** `undefined` while the request is in progress. */
  readonly answer: Answer | undefined;
  readonly at: number;
}

/**
 * The receiver's side of requests over a connection that can lose and repeat messages. Remembers the requests of one sender, so that each one is
 * handled at most once. Copies may arrive at any time and in any order. The table holds at most `requestsMax` requests, and keeps each answer for
 * `rememberMs`. Once it has forgotten a request, it refuses that request, along with any earlier ones that it does not remember.
 */
export class RequestTable<Answer> {
  readonly #requestsMax: number;
  readonly #rememberMs: number;
  readonly #onForget: ((answer: Answer) => void) | undefined;
  readonly #records = new Map<number, RequestRecord<Answer>>();
  /** The id below which requests without a record count as forgotten. */
  #forgottenBelow = 0;
  /** The sender's `floor`: it needs no answer to a request with a lower id. */
  #floor = 0;
  #working = 0;
  #sweptAt = 0;

  /** `onForget` is called once for each answer, when the table no longer holds it. */
  constructor(requestsMax: number, rememberMs: number, onForget?: (answer: Answer) => void) {
    this.#requestsMax = requestsMax;
    this.#rememberMs = rememberMs;
    this.#onForget = onForget;
  }

  get size(): number {
    return this.#records.size;
  }

  /** The number of requests in progress. */
  get working(): number {
    return this.#working;
  }

  /** Looks up a request that has arrived. If the state is `take`, the request is in progress from now on. */
  take(id: number, now: number): RequestState<Answer> {
    const state = this.look(id);
    if (state.type !== 'missing') return state;
    if (!this.#evictIfFull()) return { type: 'full' };
    // The table may have forgotten a later request to make space. It then treats this earlier one as forgotten, too.
    if (id < this.#forgottenBelow) return { type: 'forgotten' };
    this.#records.set(id, { answer: undefined, at: now });
    this.#working += 1;
    return { type: 'take' };
  }

  /** Returns the state of a request without changing it. */
  look(id: number): RequestState<Answer> {
    const record = this.#records.get(id);
    if (record === undefined) return { type: id < this.#forgottenBelow ? 'forgotten' : 'missing' };
    return record.answer === undefined ? { type: 'working' } : { type: 'answered', answer: record.answer };
  }

  /** Stores `answer` for a request that has not arrived, so that the request is not taken if it arrives later. */
  refuse(id: number, answer: Answer, now: number): RequestState<Answer> {
    const state = this.take(id, now);
    if (state.type !== 'take') return state;
    this.answer(id, answer, now);
    return { type: 'answered', answer };
  }

  /** Stores the answer to a request that was in progress. */
  answer(id: number, answer: Answer, now: number): void {
    const record = this.#records.get(id);
    if (record === undefined || record.answer !== undefined) return;
    this.#working -= 1;
    // The record moves to the end, so that answered records stay sorted by when they were answered.
    this.#records.delete(id);
    if (id < this.#floor) this.#onForget?.(answer);
    else this.#records.set(id, { answer, at: now });
  }

  /**
   * Forgets the answers below `floor`, because the sender no longer needs them. Calls `onPassed` for each request that is still in progress, and
   * whose id has just fallen below `floor`. From time to time, also forgets the answers that are older than `rememberMs`.
   */
  release(floor: number, now: number, onPassed?: (id: number) => void): void {
    if (floor > this.#floor) this.#raiseFloor(floor, onPassed);
    if (now < this.#sweptAt + this.#rememberMs / 4) return;
    this.#sweptAt = now;
    for (const [id, { answer, at }] of this.#records)
      if (answer !== undefined && at + this.#rememberMs <= now) this.#forget(id, answer);
  }

  #raiseFloor(floor: number, onPassed: ((id: number) => void) | undefined): void {
    const from = this.#floor;
    this.#floor = floor;
    this.#forgottenBelow = Math.max(this.#forgottenBelow, floor);
    const pass = (id: number): void => {
      const record = this.#records.get(id);
      if (record?.answer !== undefined) this.#forget(id, record.answer);
      else if (record !== undefined) onPassed?.(id);
    };
    // Iterates over the skipped ids or over the records, whichever are fewer.
    if (floor - from <= this.#records.size) for (let id = from; id < floor; id += 1) pass(id);
    else for (const id of this.#records.keys()) if (id >= from && id < floor) pass(id);
  }

  #evictIfFull(): boolean {
    if (this.#records.size < this.#requestsMax) return true;
    for (const [id, { answer }] of this.#records) {
      if (answer === undefined) continue;
      this.#forget(id, answer);
      return true;
    }
    return false;
  }

  #forget(id: number, answer: Answer): void {
    this.#records.delete(id);
    if (id >= this.#forgottenBelow) this.#forgottenBelow = id + 1;
    this.#onForget?.(answer);
  }
}
