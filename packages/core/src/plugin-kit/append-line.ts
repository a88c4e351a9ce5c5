import type { AppendEffect, AppendError, Clock, SessionTicket } from '../contracts/index.ts';
import { LargeWindow } from './large-window.ts';

/** From about this size on, an entry travels as a block, which smaller messages overtake. */
const largeBytesMin = 120 * 1_024;

/** An append that wants to make an attempt. Not for plugins. */
export interface LineCaller {
  /** The time of the call, and the type of its entry, for the report of a long wait. */
  readonly startedAt?: number;
  readonly entryType?: string | undefined;
  onTurn(): void;
  /** Called while it waits, if an attempt of the first append has failed for a reason that concerns all. The effect is `'none'`. */
  onOutage?(error: AppendError): void;
}

/** The place of one append, from its call to its result. Only its line changes it. Not for plugins. */
export interface LinePlace {
  number: number;
  readonly bytes: number;
  /** The total sizes of all earlier small appends, and of all earlier large ones. */
  readonly offset: number;
  readonly largeOffset?: number;
  state: 'resting' | 'waiting' | 'sent' | 'over';
  caller: LineCaller | undefined;
  /** The last attempt, if the entry is large. */
  sent?: { readonly at: number; readonly bytesBefore: number } | undefined;
  /** The number of setbacks before its last attempt. After a further one, that attempt is expected to come out of turn. */
  setbacks: number;
  /** True if only the end of all earlier appends can keep it from overtaking one again. */
  mustBeFirst: boolean;
  previous: LinePlace | undefined;
  next: LinePlace | undefined;
}

/** What all tickets of a session have in common. Not for plugins. */
export type SessionName = Pick<SessionTicket, 'session' | 'since' | 'keepsOutcome'>;

/** How far the attempts may run ahead of the first open append, in appends and in bytes. Not for plugins. */
export interface LineWindow {
  readonly appendsMax: number;
  /** The limit for small entries. */
  readonly bytesMax: number;
  /** Without this, or while its limit is 0, later appends wait for the result of a large entry. */
  readonly large?: { readonly clock: Clock; bytesMax(): number };
}

/**
 * Sends the appends of one caller in the order of its calls (H123). Each ticket names the open append before it, and the members skip an
 * entry that comes out of turn. The line then sends it and all later ones again, as go-back-N does on a network.
 *
 * Call `enter` for a new append, and `ask` before each attempt. `onTurn` fires when the attempt may be sent. After a failed attempt, call
 * `interrupt`, and then `ask` again. Always end with `leave`. Each append before `#due` has been sent, in order. Not for plugins.
 */
export class AppendLine {
  /** The number of open appends, and the size of their entries. */
  size = 0;
  bytes = 0;
  /** The same for those that wait for their turn. */
  waiting = 0;
  waitingBytes = 0;
  readonly #window: LineWindow;
  readonly #largeWindow = new LargeWindow();
  #first: LinePlace | undefined;
  #last: LinePlace | undefined;
  /** The append that must be sent next. The attempts of all earlier ones are under way, in their order. */
  #due: LinePlace | undefined;
  #number = 0;
  #offset = 0;
  #largeOffset = 0;
  #setbacks = 0;
  /** The successes since the last setback, and the window that they have earned. So setbacks waste at most two attempts for each success. */
  #successes: number;
  #room: number;
  #isHeld = false;
  #isAdvancing = false;

  constructor(window: LineWindow) {
    this.#window = window;
    this.#successes = window.appendsMax;
    this.#room = window.appendsMax;
  }

  /** The oldest open append. All others wait for it, here or at a member. */
  get first(): LinePlace | undefined {
    return this.#first;
  }

  /** Adds an append at the end. Later ones wait until it has had its turn, or has left. */
  enter(bytes: number): LinePlace {
    this.#number += 1;
    const place: LinePlace = {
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
    this.#due ??= place;
    if (bytes < largeBytesMin) this.#offset += bytes;
    else this.#largeOffset += bytes;
    this.size += 1;
    this.bytes += bytes;
    return place;
  }

  /** Calls `caller.onTurn` once the append may make an attempt, which may be at once. */
  ask(place: LinePlace, caller: LineCaller): void {
    place.caller = caller;
    this.#enterState(place, 'waiting');
    this.#goBack(place);
    this.#advance();
  }

  /** Records that an attempt has ended without success. The append must then `ask` again, or `leave`. */
  interrupt(place: LinePlace, isOutOfTurn: boolean): void {
    if (place.state === 'over') return;
    const isSetback = place.state === 'sent' && place.setbacks === this.#setbacks;
    this.#enterState(place, 'resting');
    this.#goBack(place);
    if (!isSetback) return;
    place.mustBeFirst = isOutOfTurn;
    this.#setbacks += 1;
    this.#room = Math.min(Math.max(2 * this.#successes, 2), this.#room);
    this.#successes = 0;
  }

  /** Records the success of an append that keeps its place. An earlier attempt may have succeeded while it was waiting for the next one. */
  finish(place: LinePlace): void {
    if (place.state === 'over') return;
    this.#enterState(place, 'sent');
    if (this.#due !== place) return;
    this.#due = place.next;
    this.#advance();
  }

  leave(place: LinePlace, hasSucceeded: boolean): void {
    if (place.state === 'over') return;
    const { next, previous } = place;
    if (hasSucceeded && place.sent !== undefined) this.#endTrip(place, place.sent);
    this.#enterState(place, 'over');
    if (previous === undefined) this.#first = next;
    else previous.next = next;
    if (next === undefined) this.#last = previous;
    else next.previous = previous;
    if (this.#due === place) this.#due = next;
    // A caller that keeps its place would otherwise keep all later ones in memory.
    place.next = place.previous = place.caller = undefined;
    this.size -= 1;
    this.bytes -= place.bytes;
    if (hasSucceeded) this.#successes += 1;
    if (this.#room < this.#window.appendsMax) this.#room += 1;
    this.#advance();
  }

  /** Gives an append a new ticket, because a skipped entry has used the old one up. Returns false if a later append may come first then. */
  renumber(place: LinePlace): boolean {
    if (place.number !== this.#number) return false;
    this.#number += 1;
    place.number = this.#number;
    return true;
  }

  /** Returns the ticket for an attempt now. */
  ticketOf(session: SessionName, { number, previous }: LinePlace): SessionTicket {
    return this.#ticket(session, number, previous);
  }

  /** Returns the ticket of the next append to enter, if that gets its turn at once. */
  nextTicket(session: SessionName): SessionTicket {
    return this.#ticket(session, this.#number + 1, this.#last);
  }

  #ticket(
    { session, since, keepsOutcome }: SessionName,
    number: number,
    previous: LinePlace | undefined,
  ): SessionTicket {
    // This also keeps an append that has failed from taking effect after a later one.
    const settled = (this.#first?.number ?? number) - 1;
    if (previous === undefined) return { session, since, number, settled, keepsOutcome };
    return { session, since, number, settled, keepsOutcome, follows: number - previous.number };
  }

  /** While the line is held, no append gets its turn. */
  hold(isHeld: boolean): void {
    this.#isHeld = isHeld;
    this.#advance();
  }

  /** Passes the error of an attempt on to the appends that wait. Without that, they could not fail in time. */
  reportOutage(error: AppendError): void {
    if (this.waiting === 0) return;
    const callers: LineCaller[] = [];
    for (let place = this.#due; place !== undefined; place = place.next)
      if (place.state === 'waiting') callers.push(place.caller as LineCaller);
    const shared = withEffect(error, 'none');
    // An append that gives up must not hand its turn to one that is about to do the same.
    const wasHeld = this.#isHeld;
    this.#isHeld = true;
    for (const caller of callers) caller.onOutage?.(shared);
    this.hold(wasHeld);
  }

  #beginTrip(place: LinePlace): void {
    const { large } = this.#window;
    place.sent = large && { at: large.clock.now(), bytesBefore: this.largeBytesBefore(place) };
  }

  #endTrip({ bytes, largeOffset = 0 }: LinePlace, { at, bytesBefore }: NonNullable<LinePlace['sent']>): void {
    const ms = (this.#window.large?.clock.now() ?? at) - at;
    const bytesBehind = Math.max((this.#due?.largeOffset ?? this.#largeOffset) - largeOffset - bytes, 0);
    this.#largeWindow.onSuccess({ bytes, bytesBefore, bytesBehind, ms });
  }

  #goBack(place: LinePlace): void {
    if (this.#due === undefined || place.number < this.#due.number) this.#due = place;
  }

  #enterState(place: LinePlace, state: LinePlace['state']): void {
    const change = Number(state === 'waiting') - Number(place.state === 'waiting');
    this.waiting += change;
    this.waitingBytes += change * place.bytes;
    place.state = state;
  }

  #advance(): void {
    if (this.#isAdvancing) return;
    this.#isAdvancing = true;
    try {
      for (let place = this.#due; place?.state === 'waiting' && this.#mayGo(place); place = this.#due) {
        this.#due = place.next;
        this.#enterState(place, 'sent');
        place.setbacks = this.#setbacks;
        if (place.bytes >= largeBytesMin) this.#beginTrip(place);
        place.caller?.onTurn();
      }
    } finally {
      this.#isAdvancing = false;
    }
  }

  /** Returns the size of the large entries between the first open append and this one. */
  largeBytesBefore({ largeOffset = 0 }: LinePlace): number {
    return largeOffset - (this.#first?.largeOffset ?? largeOffset);
  }

  #mayGo(place: LinePlace): boolean {
    const { mustBeFirst, number, offset, previous } = place;
    if (this.#isHeld) return false;
    if (previous === undefined) return true;
    const first = this.#first as LinePlace;
    const fits = number - first.number < this.#room && offset - first.offset < this.#window.bytesMax;
    const largeBytes = this.largeBytesBefore(place);
    return fits && !mustBeFirst && (largeBytes === 0 || largeBytes < this.#largeBytesMax);
  }

  get #largeBytesMax(): number {
    return Math.min(this.#largeWindow.bytes, this.#window.large?.bytesMax() ?? 0);
  }
}

/** Returns a copy of an error that other appends may have got, too. Not for plugins. */
export function withEffect(error: AppendError, effect: AppendEffect): AppendError {
  const copy = Object.setPrototypeOf(new Error(), Object.getPrototypeOf(error));
  const { stack: _, ...fields } = Object.getOwnPropertyDescriptors(error);
  return Object.assign(Object.defineProperties(copy, fields), { effect });
}
