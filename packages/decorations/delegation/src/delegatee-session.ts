import {
  type AppendError,
  type Channel,
  type Clock,
  type Codec,
  DecorationAppendError,
  type NodeId,
  type NodeInfo,
  type Random,
} from '@paxakos/core/contracts';
import { randomId, realTime } from '@paxakos/core/plugin-kit';
import { NoAnswerError } from '@paxakos/errors';
import { errorOfWire, type WireError } from '@paxakos/errors/internal';
import { Outbox } from '@paxakos/requests';
import type { AnswerItem, DelegationMessage, RequestItem } from './delegation-message.ts';
import { encodeDelegationMessage } from './encode-delegation-message.ts';
import type { Request, RequestResult } from './request.ts';

/** The durations that a session uses, in milliseconds. They can change, so the session reads them whenever it needs them. */
export interface DelegateeSessionTimes {
  resendMs(): number;
  answerMs(): number;
  cancelMs(): number;
}

/** The dependencies of a session. */
export interface DelegateeSessionParts {
  readonly peer: NodeId;
  readonly clock: Clock;
  readonly random: Random;
  readonly codec: Codec;
  readonly channel: Channel;
  /** Returns the peer with its current address. */
  info(): NodeInfo;
  /** Returns true if this peer still seems to lead, so that appends for the leader still go to it. */
  isStillWanted(): boolean;
  readonly times: DelegateeSessionTimes;
}

/**
 * `openMax` is the maximum number of requests in flight. Further requests wait in the session. `messageBytesMax` is the maximum size of a message
 * with several requests. Core would send a larger message as a separate block, which later messages can overtake.
 */
const openMax = 8_192;
const messageBytesMax = 120 * 1024;
/**
 * A request of at least this many bytes is sent in a message of its own. If such a request is sent again, the new message is identical to
 * the first one. The peer can therefore continue a transfer that is still in progress.
 */
const loneBytesMin = 64 * 1024;
/** The maximum number of times that a small request is resent. For larger requests, the limit grows in proportion to their size. */
const resendsMax = 8;
/** If the peer has reported a request as missing more than once, each poll resends that request. One poll resends at most this many bytes. */
const repeatedBytesMax = 16 * 1024;
/** The polling interval for a large request doubles each time the request is resent, up to this many times. */
const doublingsMax = 4;
/**
 * If the session has not heard from the peer for this long, it checks that the peer is still running before sending a request. If an append
 * went to a dead peer, its effect would stay unknown.
 */
const idleMs = 10_000;

/**
 * This node's requests to one delegatee. The delegatee opens the session, and opens a new one after a restart.
 *
 * The session polls for each request's result until it gets an answer. It sends a request again only if the delegatee reports that the
 * request never arrived. If the delegatee has not answered for too long, the session holds back new requests, because a request that was
 * never sent certainly has no effect.
 */
export class DelegateeSession {
  readonly #parts: DelegateeSessionParts;
  /** The id of the session, which the delegatee creates; `undefined` until the session is open. */
  #token: string | undefined;
  #nonce: string;
  readonly #waiting = new Set<Request>();
  /** The requests in flight. */
  readonly #outbox: Outbox<Request>;
  #isFlushing = false;
  #heardAt: number;
  /** The time at which the current wait for an answer from the peer began; `undefined` if no answer is due. */
  #awaitedSince: number | undefined;
  /** The time until which the peer counts as gone, because it has not answered. `#wasSilent` stays true beyond that time, until the peer answers. */
  #goneUntil = 0;
  #wasSilent = false;
  /**
   * True from the submission of a membership change until the peer's next answer. Meanwhile, no request is sent. A membership change has no session
   * ticket that prevents duplicates, so it cannot be sent to another node later, and must not go to a dead peer.
   */
  #mustHear = false;

  constructor(parts: DelegateeSessionParts) {
    this.#parts = parts;
    const { clock, times } = parts;
    this.#outbox = new Outbox({ clock, last: 0, pollMs: () => times.resendMs(), poll: (lateMs) => this.#tick(lateMs) });
    this.#nonce = randomId(parts.random);
    this.#heardAt = clock.now();
  }

  /** True if the peer has recently failed to answer. */
  get isGone(): boolean {
    return this.#parts.clock.now() < this.#goneUntil;
  }

  get isIdle(): boolean {
    return this.#waiting.size === 0 && this.#outbox.open.size === 0;
  }

  /** Adds a request. All requests of one turn of the event loop are sent together at the end of the turn. */
  submit(request: Request): void {
    this.#waiting.add(request);
    this.#mustHear ||= request.item.isChange;
    this.#flushSoon();
    this.#outbox.pollLater();
  }

  /** Immediately checks whether another node leads now, so that waiting requests can move to it. */
  reconsider(): void {
    if (!this.#parts.isStillWanted()) this.#outbox.pollNow();
  }

  /** Polls at once, because messages now take another path to the peer. The peer's silence on the old path no longer counts. */
  reroute(): void {
    this.#goneUntil = 0;
    this.#awaitedSince = undefined;
    this.#outbox.pollNow();
  }

  /** Cancels a request. `errorOf` returns the error with which the request then fails. */
  cancel(request: Request, errorOf: (effect: 'none' | 'unknown') => AppendError): void {
    if (request.phase === 'waiting') return this.#finish(request, { type: 'failed', error: errorOf('none') });
    if (request.phase !== 'sent') return;
    this.#cancel(request, errorOf('unknown'));
    this.#flushSoon();
  }

  /** Drops a request without reporting a result, because the caller of `append` already has one. */
  forget(request: Request): void {
    request.phase = 'finished';
    this.#outbox.delete(request.id);
    this.#waiting.delete(request);
  }

  /** Ends every request with an error. */
  close(errorOf: (effect: 'none' | 'unknown') => AppendError): void {
    this.#outbox.cancelPoll();
    for (const request of [...this.#waiting, ...this.#outbox.open.values()])
      this.#finish(request, { type: 'failed', error: errorOf(request.id === 0 ? 'none' : 'unknown') });
  }

  welcome({ nonce, session }: Extract<DelegationMessage, { type: 'welcome' }>): void {
    if (nonce !== this.#nonce || this.#token !== undefined) return;
    this.#token = session;
    this.#heard();
  }

  /**
   * Handles the loss of a session. The peer has restarted or has forgotten this node, so it can no longer report the results of
   * sent requests.
   */
  unknownSession(session: string): void {
    if (session !== this.#token) return;
    this.#token = undefined;
    this.#nonce = randomId(this.#parts.random);
    const error = this.#noAnswer('it has restarted or has forgotten this node');
    for (const request of this.#outbox.open.values())
      if (!this.#leave(request, error)) this.#markInDoubt(request, error);
    this.#heard();
  }

  answers({ session, items }: Extract<DelegationMessage, { type: 'answers' }>): void {
    if (session !== this.#token) return;
    for (const item of items) this.#answer(item);
    this.#heard();
  }

  #heard(): void {
    this.#heardAt = this.#parts.clock.now();
    this.#awaitedSince = undefined;
    this.#goneUntil = 0;
    this.#wasSilent = false;
    this.#mustHear = false;
    this.#flush();
  }

  #answer(item: AnswerItem): void {
    const request = this.#outbox.open.get(item.id);
    if (request === undefined) return;
    switch (item.type) {
      case 'committed':
        return this.#finish(request, { type: 'committed', round: item.round });
      case 'failed':
        return this.#failed(request, item.error);
      case 'forgotten':
        return this.#markInDoubt(request, this.#noAnswer('it no longer remembers the append'));
      case 'missing':
        if (request.phase !== 'sent') return;
        request.resends += 1;
        if (request.resends > resendsMax * (1 + request.item.payload.length / loneBytesMin))
          this.#cancel(request, this.#noAnswer('it has not received the request'));
        else {
          // Delays the next poll. If the poll overtook the resent request, the peer would report the request as missing again.
          request.sentAt = this.#parts.clock.now();
          this.#send([request.item], request.floor);
        }
    }
  }

  #failed(request: Request, wire: WireError): void {
    const { codec, peer } = this.#parts;
    const error = errorOfWire(wire, peer, codec);
    const isCancelled = request.phase === 'cancelling';
    if ('effect' in error && error.effect === 'unknown' && wire.code !== 'PAXAKOS_SESSION_EXPIRED') {
      if (request.error?.code === 'PAXAKOS_ABORTED') this.#end(request);
      // The entry may have been committed nevertheless, and may soon appear in the log.
      else this.#markInDoubt(request, error);
    } else if (isCancelled && wire.code === 'PAXAKOS_ABORTED') this.#finish(request, { type: 'unreached' });
    else this.#finish(request, { type: 'failed', error });
  }

  #cancel(request: Request, error: AppendError): void {
    request.phase = 'cancelling';
    request.error = error;
    request.endsAt = this.#parts.clock.now() + this.#parts.times.cancelMs();
    this.#cancels.push(request);
  }

  /** The requests that were cancelled in this turn of the event loop. `#flush` informs the peer at the end of the turn. */
  #cancels: Request[] = [];

  #markInDoubt(request: Request, error: AppendError): void {
    if (request.phase === 'doubtful') return;
    request.error ??= error;
    request.phase = 'doubtful';
    request.endsAt = this.#parts.clock.now() + this.#parts.times.cancelMs();
  }

  /**
   * Ends a request with the result `'left'`, so that the entry can be sent again, and returns true. That is safe only if a session ticket prevents a
   * duplicate. Without a ticket, or if the caller has aborted the append, returns false, and the request must wait for its result.
   */
  #leave(request: Request, error: AppendError): boolean {
    if (request.item.ticket === undefined || request.error?.code === 'PAXAKOS_ABORTED') return false;
    this.#finish(request, { type: 'left', error });
    return true;
  }

  #noAnswer(why: string): AppendError {
    return new DecorationAppendError('unknown', new NoAnswerError(this.#parts.peer, why));
  }

  #finish(request: Request, result: RequestResult): void {
    if (request.phase === 'finished') return;
    this.forget(request);
    request.finish(result);
  }

  #flushSoon(): void {
    if (this.#isFlushing) return;
    this.#isFlushing = true;
    realTime.queueMicrotask(() => {
      this.#isFlushing = false;
      this.#flush();
    });
  }

  #flush(): void {
    const cancels = this.#cancels.filter(({ phase }) => phase === 'cancelling');
    this.#cancels = [];
    if (cancels.length > 0) this.#send(cancels.map(({ id }) => ({ type: 'cancel', id })));
    if (this.#waiting.size === 0) return;
    if (this.#token === undefined) {
      if (this.#awaitedSince === undefined) this.#greet();
    } else if (!this.#isSuspect()) this.#sendWaiting();
    else if (this.#awaitedSince === undefined) this.#send([]);
  }

  /**
   * Returns true if the peer may be dead. New requests are then held back, because the effect of a request to a dead peer stays unknown for a long
   * time.
   */
  #isSuspect(): boolean {
    if (this.#mustHear) return true;
    const now = this.#parts.clock.now();
    if (this.#awaitedSince === undefined)
      return this.#wasSilent || (this.#outbox.open.size === 0 && now - this.#heardAt > idleMs);
    return now - this.#awaitedSince > this.#parts.times.resendMs() * 2;
  }

  #sendWaiting(): void {
    const now = this.#parts.clock.now();
    let bytes = 0;
    let items: RequestItem[] = [];
    const { floor } = this.#outbox;
    for (const request of this.#waiting) {
      if (this.#outbox.open.size >= openMax) break;
      this.#waiting.delete(request);
      request.id = this.#outbox.add(request);
      request.phase = 'sent';
      request.sentAt = now;
      request.floor = floor;
      const { item } = request;
      item.id = request.id;
      const isLone = item.payload.length >= loneBytesMin;
      const itemBytes = item.payload.length + item.entryId.length + 64;
      if (items.length > 0 && (isLone || bytes + itemBytes > messageBytesMax)) {
        this.#send(items);
        items = [];
        bytes = 0;
      }
      if (isLone) this.#send([item], request.floor);
      else {
        items.push(item);
        bytes += itemBytes;
      }
    }
    if (items.length > 0) this.#send(items);
  }

  #greet(): void {
    this.#sendMessage({ type: 'hello', nonce: this.#nonce });
  }

  #send(items: readonly RequestItem[], floor: number = this.#outbox.floor): void {
    if (this.#token === undefined) return;
    this.#sendMessage({ type: 'requests', session: this.#token, floor, items });
  }

  #sendMessage(message: DelegationMessage): void {
    this.#awaitedSince ??= this.#parts.clock.now();
    this.#parts.channel.send([this.#parts.info()], encodeDelegationMessage(message));
  }

  #tick(lateMs: number): void {
    const now = this.#parts.clock.now();
    this.#extendDeadlines(lateMs);
    const awaitedMs = now - (this.#awaitedSince ?? now);
    const isSilent = awaitedMs >= this.#parts.times.answerMs();
    const isUnwanted = !this.#parts.isStillWanted();
    if (isSilent) {
      this.#goneUntil = now + this.#parts.times.answerMs();
      this.#wasSilent = true;
    }
    // If another node leads now, that node decides what happens to the entries that this peer has proposed. So there is no point in
    // waiting for the peer.
    const isLeft = isUnwanted && awaitedMs > this.#parts.times.resendMs() * 2;
    const replaced = isUnwanted ? this.#noAnswer('this node no longer takes it for the leader') : undefined;
    for (const request of this.#outbox.open.values()) {
      const { item, phase } = request;
      if (replaced !== undefined && item.mustLead && this.#leave(request, replaced)) continue;
      if (phase !== 'sent') {
        if (now >= request.endsAt) this.#end(request);
      } else if (isSilent || (isLeft && item.mustLead)) this.#cancel(request, this.#noAnswer('it does not answer'));
    }
    for (const request of this.#waiting) {
      if (isUnwanted && request.item.mustLead) this.#finish(request, { type: 'moved' });
      else if (isSilent) this.#finish(request, { type: 'unreached' });
    }
    this.#ask(now);
    if (!this.isIdle) return this.#outbox.pollLater();
    // Remembers the silence, so that the next request is held until the peer has answered again.
    this.#wasSilent ||= awaitedMs > this.#parts.times.resendMs() * 2;
    this.#awaitedSince = undefined;
  }

  /**
   * Extends all time limits by `lateMs`, the time by which the poll timer has fired late. This process was suspended or busy for that time, so it may
   * not have read all answers from the peer yet.
   */
  #extendDeadlines(lateMs: number): void {
    if (lateMs <= 0) return;
    if (this.#awaitedSince !== undefined) this.#awaitedSince += lateMs;
    for (const request of this.#outbox.open.values()) request.endsAt += lateMs;
  }

  #end(request: Request): void {
    const error = request.error ?? this.#noAnswer('it does not answer');
    this.#finish(request, { type: 'failed', error });
  }

  /** Asks for the results of all requests in flight. The answer also shows that the peer is still running. */
  #ask(now: number): void {
    if (this.#token === undefined) {
      if (this.#waiting.size > 0) this.#greet();
      return;
    }
    this.#cancels = [];
    const items: RequestItem[] = [];
    const resendMs = this.#parts.times.resendMs();
    const repeated: RequestItem[] = [];
    let bytesLeft = repeatedBytesMax;
    for (const { id, item, phase, resends, sentAt } of this.#outbox.open.values()) {
      const doublings = item.payload.length < loneBytesMin ? 0 : Math.min(resends, doublingsMax);
      if (phase === 'cancelling') items.push({ type: 'cancel', id });
      if (phase !== 'sent' || now - sentAt < resendMs * 2 ** doublings) continue;
      // Resend a request that was lost repeatedly now, without waiting for the peer to report it as missing. A flapping link can deliver each poll,
      // and lose each resend that follows one round trip later.
      if (resends > 1 && item.payload.length + 64 <= bytesLeft) {
        bytesLeft -= item.payload.length + 64;
        repeated.push(item);
      }
      items.push({ type: 'again', id });
    }
    // The resent requests go in a message of their own, because the peer answers a message at once only if it contains no append.
    if (repeated.length > 0) this.#send(repeated);
    if (items.length > 0 || this.#waiting.size > 0) this.#send(items);
  }
}
