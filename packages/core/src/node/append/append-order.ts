import type { AppendError, Random, RoundNum, SessionTicket } from '../../contracts/index.ts';
import { isPaxakosError, OverloadedError } from '../../contracts/index.ts';
import { AppendLine, type KeptPlace, type LinePlace, randomId, type SessionName } from '../../plugin-kit/index.ts';

/** A ticket expires if 16,384 later ones take effect before it is acknowledged. A renewal cannot overtake what is under way (H113). */
const ticketedWindow = { appendsMax: 8_000, bytesMax: 4 * 1_024 * 1_024 };
const endlessWindow = { appendsMax: Number.POSITIVE_INFINITY, bytesMax: Number.POSITIVE_INFINITY };
/** The estimated memory that a waiting append takes in addition to its entry, in bytes. */
const overheadBytes = 1_024;

/** The dependencies of the order of a node. */
export interface AppendOrderParts {
  readonly random: Random;
  readonly tuning: { readonly queuedBytesMax: number; readonly openBytesMax: number };
  committed(): RoundNum;
  /** Returns the error of this node's own queue, which names a slow disk. */
  overloaded(): AppendError;
  /** Returns a phrase for the thing that the first append is waiting for. */
  awaited(): string;
}

/** The order of the application's appends on one node. Until `useTickets`, it only keeps them from overtaking a large entry. */
export class AppendOrder {
  line: AppendLine = new AppendLine(endlessWindow);
  hasTickets = false;
  readonly #parts: AppendOrderParts;
  #session: SessionName | undefined;
  #forwardedBytesMax: (() => number | undefined) | undefined;

  constructor(parts: AppendOrderParts) {
    this.#parts = parts;
  }

  /** See `DecorationHost.keepOrder`. */
  useTickets(forwardedBytesMax?: () => number | undefined): void {
    if (!this.hasTickets) this.line = new AppendLine(ticketedWindow);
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
    return kept?.placeIn(line, bytes) ?? line.enter(bytes);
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

  /** Returns a phrase for the thing that an append is waiting for, if that is its turn. */
  awaitedBy(place: LinePlace | undefined): string | undefined {
    return place?.state === 'waiting' ? `an earlier append, which needs ${this.#parts.awaited()}` : undefined;
  }

  /** Lets the waiting appends share the failure of the first one, unless only its entry or its options are the cause. */
  share(error: AppendError, place: LinePlace, mayBid: boolean): void {
    const isItsOwn = isPaxakosError(error, 'PAXAKOS_NO_QUORUM')
      ? error.rejections.length > 0
      : error.code === 'PAXAKOS_UPGRADE' || !error.isRetryable || (error.code === 'PAXAKOS_LOST' && !mayBid);
    if (place.previous === undefined && !isItsOwn) this.line.reportOutage(error);
  }
}
