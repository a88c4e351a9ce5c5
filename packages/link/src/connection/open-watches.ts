import { AbortedError, type Clock, type RoundNum } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { type Cancellation, SpareSignals } from '@paxakos/requests/internal';
import type { QueryRequest, WatchStanding } from '../wire/client-message.ts';
import { type Answer, valueBytesOf } from '../wire/member-message.ts';

/** The maximum number of different watches of one client. It is below the client's limit of open requests, so that other calls still fit. */
const watchesMax = 16_000;
/** The maximum total size of the requests of these watches, in bytes. It is below the member's limit, so that other clients can still watch. */
const bytesMax = 60 * 1024 * 1024;
/**
 * Watches that have already had an answer may exceed the two limits above by this factor. Identical watches normally share a request, but need
 * separate ones while their readers have seen different values.
 */
const slack = 1.008;
/**
 * If several watches share an answer, each gets a copy. At most `sliceBytes` of such copies are delivered in one turn of the event loop, so that lock
 * renewals are not delayed. Each copy counts as its size plus `overheadBytes`.
 */
const sliceBytes = 1024 * 1024;
const overheadBytes = 1_024;

/**
 * The shared error of all watches that are aborted with the reason `null`. Nobody reads it, and creating thousands of stack
 * traces would delay lock renewals.
 */
export const endOfWatch: AbortedError = new AbortedError('none', null);

type Success = Exclude<Answer, { type: 'failure' }>;

/** One watch: a series of waiting queries that pass the same signal. */
interface Watch {
  /** A later watch has a greater number. */
  readonly number: number;
  answers: number;
}

interface Waiter {
  readonly watch: Watch;
  readonly body: QueryRequest;
  readonly key: unknown;
  readonly resolve: (answer: Success) => void;
  readonly reject: (error: unknown) => void;
  request: SharedRequest | undefined;
}

interface SharedRequest {
  readonly key: unknown;
  /** The queries that share this request. The value is true if a query joined after the request was sent. */
  readonly waiters: Map<Waiter, boolean>;
  readonly bytes: number;
  readonly cancel: Cancellation;
  readonly standing: WatchStanding;
  /** The number of the oldest watch that shares this request. */
  number: number;
}

export interface OpenWatchesParts {
  readonly clock: Clock;
  /** Sends a request, with the latest round as its `minRound`. */
  call(body: QueryRequest, signal: AbortSignal): Promise<{ readonly answer: Success }>;
  refusal(message: string, remedy: string): Error;
}

/**
 * Manages the waiting queries (long polls) of a client. Identical queries share one request, and each gets its answer. A query that joined after
 * the request was sent is asked again if the answer may be too old for it. At the limit, the newest watch is refused (H113).
 */
export class OpenWatches {
  readonly #parts: OpenWatchesParts;
  readonly #watches = new WeakMap<AbortSignal, Watch>();
  readonly #signals = new SpareSignals();
  readonly #requests = new Map<unknown, SharedRequest>();
  /** The shared answers that some waiters have not received yet. They are delivered in round-robin order. */
  readonly #deliveries = new Set<{ readonly answer: Success; readonly waiters: Waiter[] }>();
  #deliveredBytes = 0;
  #bytes = 0;
  #last = 0;

  constructor(parts: OpenWatchesParts) {
    this.#parts = parts;
  }

  /** Sends a waiting query, and resolves to its answer. Queries with the same `key` are identical, and share one request. */
  ask(body: QueryRequest, key: unknown, signal: AbortSignal | undefined): Promise<Success> {
    if (signal?.aborted) return Promise.reject(new AbortedError('none', signal.reason));
    const watch = (signal && this.#watches.get(signal)) ?? { number: ++this.#last, answers: 0 };
    if (signal !== undefined) this.#watches.set(signal, watch);
    let unwatch: () => void;
    return new Promise<Success>((resolve, reject) => {
      const waiter: Waiter = { watch, body, key, resolve, reject, request: undefined };
      unwatch = whenAborted(signal, () => {
        const { request } = waiter;
        if (request?.waiters.delete(waiter) && request.waiters.size === 0) this.#end(request, undefined);
        reject(signal?.reason === null ? endOfWatch : new AbortedError('none', signal?.reason));
      });
      this.#join([waiter]);
    }).finally(() => unwatch());
  }

  /** Adds identical waiters to their request, and sends it if it is new. */
  #join(waiters: readonly Waiter[]): void {
    const { body, key } = waiters[0] as Waiter;
    const open = this.#requests.get(key);
    const request: SharedRequest = open ?? {
      key,
      waiters: new Map(),
      bytes: body.payload.length,
      cancel: this.#signals.take(),
      standing: { answers: 0 },
      number: Number.POSITIVE_INFINITY,
    };
    for (const waiter of waiters) {
      waiter.request = request;
      request.waiters.set(waiter, open !== undefined);
      request.number = Math.min(request.number, waiter.watch.number);
      request.standing.answers = Math.max(request.standing.answers, waiter.watch.answers);
    }
    if (open !== undefined) return;
    this.#requests.set(key, request);
    this.#bytes += request.bytes;
    const use = Math.max(this.#requests.size / watchesMax, this.#bytes / bytesMax);
    if (use > (request.standing.answers > 0 ? slack : 1)) this.#refuseNewest(request);
    if (request.waiters.size === 0) return;
    this.#parts.call({ watch: request.standing, ...body }, request.cancel.signal).then(
      ({ answer }) => this.#onAnswer(request, answer),
      (error: unknown) => this.#end(request, error),
    );
  }

  /**
   * Refuses the newest watch, because the request `latest` exceeds a limit. That is not always the watch of `latest`: an older watch has no request
   * while its reader handles an answer, and a newer watch may have filled the limit meanwhile.
   */
  #refuseNewest(latest: SharedRequest): void {
    let newest = latest;
    if (latest.standing.answers > 0)
      for (const request of this.#requests.values()) if (request.number > newest.number) newest = request;
    const message =
      'this client has 16,000 different watches, or 60 MiB of arguments in them, and refuses further ones';
    this.#end(newest, this.#parts.refusal(message, 'end some, or watch a prefix instead of its keys'));
  }

  #remove(request: SharedRequest): void {
    if (this.#requests.get(request.key) !== request) return;
    this.#requests.delete(request.key);
    this.#bytes -= request.bytes;
  }

  #end(request: SharedRequest, error: unknown): void {
    this.#remove(request);
    for (const { reject } of request.waiters.keys()) reject(error);
    request.waiters.clear();
    request.cancel.abort(endOfWatch);
  }

  #onAnswer(request: SharedRequest, answer: Success): void {
    if (request.waiters.size === 0) return;
    this.#remove(request);
    this.#signals.giveBack(request.cancel);
    const [served, unserved]: [Waiter[], Waiter[]] = [[], []];
    for (const [waiter, isLate] of request.waiters)
      (isLate && isTooOld(answer.round, waiter.body) ? unserved : served).push(waiter);
    request.waiters.clear();
    if (unserved.length > 0) this.#join(unserved);
    for (const { watch } of served) watch.answers += 1;
    served.reverse().pop()?.resolve(answer);
    if (served.length === 0) return;
    this.#deliveries.add({ answer, waiters: served });
    if (this.#deliveredBytes < sliceBytes) this.#deliver();
  }

  #deliver(): void {
    for (const delivery of this.#deliveries) {
      const { answer, waiters } = delivery;
      waiters.pop()?.resolve(answer);
      this.#deliveries.delete(delivery);
      if (waiters.length > 0) this.#deliveries.add(delivery);
      this.#deliveredBytes += valueBytesOf(answer) + overheadBytes;
      if (this.#deliveredBytes < sliceBytes) continue;
      return void this.#parts.clock.after(0, () => {
        this.#deliveredBytes = 0;
        this.#deliver();
      });
    }
  }
}

/** Returns true if an answer may be too old for a query that joined its request late. The member may have read the state before that query began. */
const isTooOld = (round: RoundNum, { isLinearizable, minRound }: QueryRequest): boolean =>
  isLinearizable || round < minRound;
