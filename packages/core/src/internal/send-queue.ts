import type { AppendEffect, AppendError, Clock, SessionTicket } from '../contracts/index.ts';
import { LargeWindow } from './large-window.ts';

/** From about this size on, an entry is sent as a block (a transfer in chunks), so smaller messages can overtake it. */
const largeBytesMin = 120 * 1_024;

/**
 * The callbacks of an append that waits in the send queue (`SendQueue`). The queue calls `onTurn` when the next attempt may
 * be sent.
 */
export interface SendQueueCaller {
  /** The time at which `append` was called, and the type of its entry. The warning about a long wait uses both. */
  readonly startedAt?: number;
  readonly entryType?: string | undefined;
  onTurn(): void;
  /** Called while this append waits, if the oldest append has failed for a reason that affects all appends. The error's effect is `'none'`. */
  onOutage?(error: AppendError): void;
}

/** One entry of the send queue (`SendQueue`). It exists from the call of an append to its result, and only the queue changes it. */
export interface QueuedAppend {
  number: number;
  readonly bytes: number;
  /** The total bytes of all earlier small appends (`offset`), and of all earlier large ones (`largeOffset`). */
  readonly offset: number;
  readonly largeOffset?: number;
  state: 'resting' | 'waiting' | 'sent' | 'over';
  caller: SendQueueCaller | undefined;
  /** When the last attempt was sent, and how many bytes of large entries were ahead of it. Set only for a large entry. */
  sent?: { readonly at: number; readonly bytesBefore: number } | undefined;
  /**
   * The queue's count of setbacks when this append was last sent. A setback is a failure after which the queue resends from an earlier append. If the
   * count has grown since, this append's attempt is expected to fail too, and is no new setback.
   */
  setbacks: number;
  /** True if this append has reached the members before its predecessor. It is then sent again only after all earlier appends have ended. */
  mustBeFirst: boolean;
  previous: QueuedAppend | undefined;
  next: QueuedAppend | undefined;
}

/** The fields that all tickets of a session have in common. */
export type SessionName = Pick<SessionTicket, 'session' | 'since' | 'keepsOutcome'>;

/** The send window: how many appends and bytes may be in flight, counted from the oldest open append. */
export interface SendWindow {
  readonly appendsMax: number;
  /** The limit for the total size of small entries. */
  readonly bytesMax: number;
  /** The limit for large entries. If it is absent or 0, later appends wait for the result of each large entry. */
  readonly large?: { readonly clock: Clock; bytesMax(): number };
}

/**
 * A send queue that keeps the appends of one caller in the order of their calls (H123, decision 50).
 *
 * Messages can be lost or reordered. So each ticket names the open append before it, and the members skip an entry whose predecessor has not
 * taken effect ("out of turn"). The queue then sends that append and all later ones again, like go-back-N in a network.
 *
 * Call `enter` for a new append, and `ask` before each attempt. `onTurn` fires when the attempt may be sent. After a failed attempt, call
 * `interrupt`, and then `ask` again. Always end with `leave`.
 *
 * Invariant: each append before `#nextToSend` has been sent, in order. A failed attempt moves `#nextToSend` back, and may
 * shrink the window.
 */
export class SendQueue {
  /** The number of open appends, and the size of their entries. */
  size = 0;
  bytes = 0;
  /** The number and the size of the appends that wait to be sent. */
  waiting = 0;
  waitingBytes = 0;
  readonly #window: SendWindow;
  readonly #largeWindow = new LargeWindow();
  #first: QueuedAppend | undefined;
  #last: QueuedAppend | undefined;
  /** The append that must be sent next. All earlier ones have been sent, in order. */
  #nextToSend: QueuedAppend | undefined;
  #number = 0;
  #offset = 0;
  #largeOffset = 0;
  #setbacks = 0;
  /**
   * The number of successful appends since the last failure that made the queue resend. At the next such failure, the window shrinks to at most twice
   * this number, so resends waste at most two attempts for each success.
   */
  #successes: number;
  #windowSize: number;
  #isHeld = false;
  #isAdvancing = false;

  constructor(window: SendWindow) {
    this.#window = window;
    this.#successes = window.appendsMax;
    this.#windowSize = window.appendsMax;
  }

  /** The oldest open append. No later append can take effect before it: each one waits in this queue, or on a member. */
  get first(): QueuedAppend | undefined {
    return this.#first;
  }

  /** Adds an append at the end of the queue. Later appends wait until this one has been sent, or has left the queue. */
  enter(bytes: number): QueuedAppend {
    this.#number += 1;
    const place: QueuedAppend = {
      number: this.#number,
      bytes,
      offset: this.#offset,
      largeOffset: this.#largeOffset,
      state: 'resting',
      caller: undefined,
      sent: undefined,
      setbacks: 0,
      mustBeFirst: false,
      previous: this.#last,
      next: undefined,
    };
    if (this.#last === undefined) this.#first = place;
    else this.#last.next = place;
    this.#last = place;
    this.#nextToSend ??= place;
    if (bytes < largeBytesMin) this.#offset += bytes;
    else this.#largeOffset += bytes;
    this.size += 1;
    this.bytes += bytes;
    return place;
  }

  /** Calls `caller.onTurn` as soon as the append may be sent, possibly before `ask` returns. */
  ask(place: QueuedAppend, caller: SendQueueCaller): void {
    place.caller = caller;
    this.#enterState(place, 'waiting');
    this.#goBack(place);
    this.#advance();
  }

  /** Records that an attempt has ended without success. The append must then `ask` again, or `leave`. */
  interrupt(place: QueuedAppend, isOutOfTurn: boolean): void {
    if (place.state === 'over') return;
    const isSetback = place.state === 'sent' && place.setbacks === this.#setbacks;
    this.#enterState(place, 'resting');
    this.#goBack(place);
    if (!isSetback) return;
    place.mustBeFirst = isOutOfTurn;
    this.#setbacks += 1;
    this.#windowSize = Math.min(Math.max(2 * this.#successes, 2), this.#windowSize);
    this.#successes = 0;
  }

  /**
   * Records the success of an append that keeps its position in the queue (see `KeptPlace`), so that later appends may be sent. The append may be
   * waiting for its next attempt at this moment, because an earlier attempt can succeed late.
   */
  finish(place: QueuedAppend): void {
    if (place.state === 'over') return;
    this.#enterState(place, 'sent');
    if (this.#nextToSend !== place) return;
    this.#nextToSend = place.next;
    this.#advance();
  }

  leave(place: QueuedAppend, hasSucceeded: boolean): void {
    if (place.state === 'over') return;
    const { next, previous } = place;
    if (hasSucceeded && place.sent !== undefined) this.#endTrip(place, place.sent);
    this.#enterState(place, 'over');
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
    if (this.#nextToSend === place) this.#nextToSend = next;
    // Unlinks the queue entry. Otherwise, a caller that holds on to it would keep all later entries in memory.
    place.next = place.previous = place.caller = undefined;
    this.size -= 1;
    this.bytes -= place.bytes;
    if (hasSucceeded) this.#successes += 1;
    if (this.#windowSize < this.#window.appendsMax) this.#windowSize += 1;
    this.#advance();
  }

  /**
   * Gives an append a new ticket number, because a skipped entry has used up the old one. Returns false and changes nothing if a later append has
   * entered the queue, because that append could then take effect first.
   */
  renumber(place: QueuedAppend): boolean {
    if (place.number !== this.#number) return false;
    this.#number += 1;
    place.number = this.#number;
    return true;
  }

  /** Returns the ticket for an attempt that is sent now. */
  ticketOf(session: SessionName, { number, previous }: QueuedAppend): SessionTicket {
    return this.#ticket(session, number, previous);
  }

  /** Returns the ticket that the next new append gets if it is sent at once. */
  nextTicket(session: SessionName): SessionTicket {
    return this.#ticket(session, this.#number + 1, this.#last);
  }

  #ticket(
    { session, since, keepsOutcome }: SessionName,
    number: number,
    previous: QueuedAppend | undefined,
  ): SessionTicket {
    // `settled` is the number before the oldest open append. Once this ticket has taken effect, the members skip all tickets up to that number. So an
    // append that has failed cannot take effect after a later one.
    const settled = (this.#first?.number ?? number) - 1;
    if (previous === undefined) return { session, since, number, settled, keepsOutcome };
    return { session, since, number, settled, keepsOutcome, follows: number - previous.number };
  }

  /** Pauses or resumes the queue. While it is held, it sends nothing. */
  hold(isHeld: boolean): void {
    this.#isHeld = isHeld;
    this.#advance();
  }

  /** Passes the error of a failed attempt to the waiting appends. They make no attempts, so they could not otherwise fail in time. */
  reportOutage(error: AppendError): void {
    if (this.waiting === 0) return;
    const callers: SendQueueCaller[] = [];
    for (let place = this.#nextToSend; place !== undefined; place = place.next)
      if (place.state === 'waiting') callers.push(place.caller as SendQueueCaller);
    const shared = withEffect(error, 'none');
    // Holds the queue meanwhile. Otherwise, an append that gives up would cause the next one to be sent, just before that one gives up too.
    const wasHeld = this.#isHeld;
    this.#isHeld = true;
    for (const caller of callers) caller.onOutage?.(shared);
    this.hold(wasHeld);
  }

  #beginTrip(place: QueuedAppend): void {
    const { large } = this.#window;
    place.sent = large && { at: large.clock.now(), bytesBefore: this.largeBytesBefore(place) };
  }

  #endTrip({ bytes, largeOffset = 0 }: QueuedAppend, { at, bytesBefore }: NonNullable<QueuedAppend['sent']>): void {
    const ms = (this.#window.large?.clock.now() ?? at) - at;
    const bytesBehind = Math.max((this.#nextToSend?.largeOffset ?? this.#largeOffset) - largeOffset - bytes, 0);
    this.#largeWindow.onSuccess({ bytes, bytesBefore, bytesBehind, ms });
  }

  #goBack(place: QueuedAppend): void {
    if (this.#nextToSend === undefined || place.number < this.#nextToSend.number) this.#nextToSend = place;
  }

  #enterState(place: QueuedAppend, state: QueuedAppend['state']): void {
    const change = Number(state === 'waiting') - Number(place.state === 'waiting');
    this.waiting += change;
    this.waitingBytes += change * place.bytes;
    place.state = state;
  }

  #advance(): void {
    if (this.#isAdvancing) return;
    this.#isAdvancing = true;
    try {
      for (let place = this.#nextToSend; place?.state === 'waiting' && this.#maySend(place); place = this.#nextToSend) {
        this.#nextToSend = place.next;
        this.#enterState(place, 'sent');
        place.setbacks = this.#setbacks;
        if (place.bytes >= largeBytesMin) this.#beginTrip(place);
        place.caller?.onTurn();
      }
    } finally {
      this.#isAdvancing = false;
    }
  }

  /** Returns the total size of the large entries from the oldest open append up to, but not including, this one. */
  largeBytesBefore({ largeOffset = 0 }: QueuedAppend): number {
    return largeOffset - (this.#first?.largeOffset ?? largeOffset);
  }

  #maySend(place: QueuedAppend): boolean {
    const { mustBeFirst, number, offset, previous } = place;
    if (this.#isHeld) return false;
    if (previous === undefined) return true;
    const first = this.#first as QueuedAppend;
    const fits = number - first.number < this.#windowSize && offset - first.offset < this.#window.bytesMax;
    const largeBytes = this.largeBytesBefore(place);
    return fits && !mustBeFirst && (largeBytes === 0 || largeBytes < this.#largeBytesMax);
  }

  get #largeBytesMax(): number {
    return Math.min(this.#largeWindow.bytes, this.#window.large?.bytesMax() ?? 0);
  }
}

/** Returns a copy of an error with another `effect`. The original must not change, because other appends may share it. */
export function withEffect(error: AppendError, effect: AppendEffect): AppendError {
  const copy = Object.setPrototypeOf(new Error(), Object.getPrototypeOf(error));
  const { stack: _, ...fields } = Object.getOwnPropertyDescriptors(error);
  return Object.assign(Object.defineProperties(copy, fields), { effect });
}
