import type { AppendError, Clock, Random, RoundNum, SessionTicket } from '../../contracts/index.ts';
import { isPaxakosError, OverloadedError, showText } from '../../contracts/index.ts';
import {
  AppendLine,
  type KeptPlace,
  type LinePlace,
  type LongestWait,
  QueueWatch,
  randomId,
  type SessionName,
} from '../../plugin-kit/index.ts';

/** A ticket expires if 16,384 later ones take effect before it is acknowledged. A renewal cannot overtake what is under way (H113). */
const ticketedWindow = { appendsMax: 8_000, bytesMax: 4 * 1_024 * 1_024 };
const endlessWindow = { appendsMax: Number.POSITIVE_INFINITY, bytesMax: Number.POSITIVE_INFINITY };
/** The large entries of a node overlap up to this size. */
const largeBytesMax = 8 * 1_024 * 1_024;
/** The estimated memory that a waiting append takes in addition to its entry, in bytes. */
const overheadBytes = 1_024;

/** The dependencies of the order of a node. */
export interface AppendOrderParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly tuning: { readonly queuedBytesMax: number; readonly openBytesMax: number };
  committed(): RoundNum;
  /** Returns the error of this node's own queue, which names a slow disk. */
  overloaded(): AppendError;
  /** Returns a phrase for the thing that the first append is waiting for. */
  awaited(): string;
  /** See `DecorationHost.overlapsLargeEntries`. */
  membersKeepOrder(): boolean;
  warn(this: void, reason: string): void;
}

/** The order of the application's appends on one node. Until `useTickets`, it only limits the large entries that are under way. */
export class AppendOrder {
  line: AppendLine;
  hasTickets = false;
  /** True once an entry has gone to another node. Without a ticket, that node cannot restore the order. */
  hasForwarded = false;
  readonly watch: QueueWatch;
  readonly #parts: AppendOrderParts;
  #session: SessionName | undefined;
  #forwardedBytesMax: (() => number | undefined) | undefined;

  constructor(parts: AppendOrderParts) {
    this.#parts = parts;
    this.line = this.#lineWith(endlessWindow);
    this.watch = new QueueWatch(parts.clock, () => this.#longestWait, parts.warn);
  }

  #lineWith(window: typeof endlessWindow): AppendLine {
    const { clock, tuning } = this.#parts;
    const limit = Math.min(largeBytesMax, tuning.queuedBytesMax / 4);
    return new AppendLine({ ...window, large: { clock, bytesMax: () => (this.overlapsLarge ? limit : 0) } });
  }

  get overlapsLarge(): boolean {
    return this.hasTickets ? this.#parts.membersKeepOrder() : !this.hasForwarded;
  }

  /** See `DecorationHost.keepOrder`. */
  useTickets(forwardedBytesMax?: () => number | undefined): void {
    if (!this.hasTickets) this.line = this.#lineWith(ticketedWindow);
    this.hasTickets = true;
    this.#forwardedBytesMax ??= forwardedBytesMax;
  }

  /** Throws an `OverloadedError` at the limit of the queue in which the backlog would otherwise wait, and counts as that queue does. */
  enter(bytes: number, kept: KeptPlace | undefined): LinePlace {
    const { line } = this;
    if (line.waiting > 0 && kept?.hasEntered !== true) {
      const { openBytesMax, queuedBytesMax } = this.#parts.tuning;
      const forwardedMax = this.#forwardedBytesMax?.();
      const total = line.bytes + bytes;
      const queued = Math.max(total - openBytesMax, 0) + (line.waiting + 1) * overheadBytes;
      if (forwardedMax !== undefined && total > forwardedMax) throw new OverloadedError(forwardedMax);
      if (forwardedMax === undefined && queued > queuedBytesMax) throw this.#parts.overloaded();
    }
    if (line.size > 0) this.watch.start();
    return kept?.placeIn(line, bytes) ?? line.enter(bytes);
  }

  /** Records the end of a call. A kept place stays in the line. */
  leave(place: LinePlace, kept: KeptPlace | undefined, hasSucceeded: boolean): void {
    if (kept === undefined) this.line.leave(place, hasSucceeded);
    else kept.onResult(hasSucceeded);
    if (this.line.size <= 1) this.watch.stop();
  }

  get #longestWait(): LongestWait | undefined {
    const { first } = this.line;
    const since = first?.next?.caller?.startedAt;
    if (first === undefined || since === undefined) return undefined;
    const earlier = `an earlier append of type ${showText(String(first.caller?.entryType))} with ${first.bytes} bytes`;
    return { since, awaited: `${earlier}, which needs ${this.#parts.awaited()}` };
  }

  /** Returns the ticket for an attempt. `usedBy` is the ticket of a copy that may have taken effect: only its session can tell. */
  ticketOf(place: LinePlace, usedBy: SessionTicket | undefined): SessionTicket {
    return this.line.ticketOf(usedBy ?? this.#current, place);
  }

  nextTicket(): SessionTicket {
    return this.line.nextTicket(this.#current);
  }

  get #current(): SessionName {
    // The outcomes need not be kept, because this node gets them by applying the entries.
    this.#session ??= { session: randomId(this.#parts.random), since: this.#parts.committed(), keepsOutcome: false };
    return this.#session;
  }

  /** Ends the session of a ticket that has expired. The numbers go on, so the next session keeps the order. */
  expire({ session }: SessionTicket): void {
    if (this.#session?.session === session) this.#session = undefined;
  }

  /** Returns a phrase for the thing that an append is waiting for, if that is its turn or a large entry. */
  awaitedBy(place: LinePlace | undefined): string | undefined {
    const isBehind = place !== undefined && (place.state === 'waiting' || this.line.largeBytesBefore(place) > 0);
    return isBehind ? `an earlier append, which needs ${this.#parts.awaited()}` : undefined;
  }

  /** Lets the waiting appends share the failure of the first one, unless only its entry or its options are the cause. */
  share(error: AppendError, place: LinePlace, mayBid: boolean): void {
    const isItsOwn = isPaxakosError(error, 'PAXAKOS_NO_QUORUM')
      ? error.rejections.length > 0
      : error.code === 'PAXAKOS_UPGRADE' || !error.isRetryable || (error.code === 'PAXAKOS_LOST' && !mayBid);
    if (place.previous === undefined && !isItsOwn) this.line.reportOutage(error);
  }
}
