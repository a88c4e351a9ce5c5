import type { AppendError, Clock, Random, RoundNum, SessionTicket } from '../../contracts/index.ts';
import { isPaxakosError, OverloadedError, showText } from '../../contracts/index.ts';
import {
  type KeptPlace,
  type LongestWait,
  type QueuedAppend,
  QueueWatch,
  SendQueue,
  type SessionName,
} from '../../internal/index.ts';
import { randomId } from '../../plugin-kit/index.ts';

/**
 * Limits the appends in flight if the send queue issues tickets. Their number is limited because a ticket expires if 16,384 later tickets take effect
 * before it is acknowledged. Their bytes are limited because the renewal of a lock cannot overtake entries in flight (H113).
 */
const ticketedWindow = { appendsMax: 8_000, bytesMax: 4 * 1_024 * 1_024 };
const endlessWindow = { appendsMax: Number.POSITIVE_INFINITY, bytesMax: Number.POSITIVE_INFINITY };
/** The maximum total size of a node's large entries in flight. */
const largeBytesMax = 8 * 1_024 * 1_024;
/** The estimated memory that a waiting append takes in addition to its entry, in bytes. */
export const overheadBytes = 1_024;

/** The dependencies of `AppendOrder`. */
export interface AppendOrderParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly tuning: { readonly queuedBytesMax: number; readonly openBytesMax: number };
  committed(): RoundNum;
  /** Returns the `OverloadedError` for an append that does not fit into this node's own queue. The error names a slow disk if that is the cause. */
  overloaded(): AppendError;
  /** Describes what the oldest append is waiting for, such as "a majority". */
  awaited(): string;
  /** Returns true if all members restore the order of appends that overtake a large entry. See `InternalHost.overlapsLargeEntries`. */
  membersKeepOrder(): boolean;
  warn(this: void, reason: string): void;
}

/**
 * Keeps the application's appends on one node in order. It owns their send queue and their session. Until `useTickets` is called, the queue
 * issues no tickets, and only limits the large entries in flight.
 */
export class AppendOrder {
  queue: SendQueue;
  hasTickets = false;
  /**
   * True once this node has forwarded an entry to another node. Without tickets, that node cannot restore the order of entries
   * that arrive out of order.
   */
  hasForwarded = false;
  readonly watch: QueueWatch;
  readonly #parts: AppendOrderParts;
  #session: SessionName | undefined;
  #forwardedBytesMax: (() => number | undefined) | undefined;

  constructor(parts: AppendOrderParts) {
    this.#parts = parts;
    this.queue = this.#queueWith(endlessWindow);
    this.watch = new QueueWatch(parts.clock, () => this.#longestWait, parts.warn);
  }

  #queueWith(window: typeof endlessWindow): SendQueue {
    const { clock, tuning } = this.#parts;
    const limit = Math.min(largeBytesMax, tuning.queuedBytesMax / 4);
    return new SendQueue({ ...window, large: { clock, bytesMax: () => (this.overlapsLarge ? limit : 0) } });
  }

  get overlapsLarge(): boolean {
    return this.hasTickets ? this.#parts.membersKeepOrder() : !this.hasForwarded;
  }

  /** Makes the send queue issue tickets from now on, so that forwarded appends keep their order. See `DecorationHost.keepOrder`. */
  useTickets(forwardedBytesMax?: () => number | undefined): void {
    if (!this.hasTickets) this.queue = this.#queueWith(ticketedWindow);
    this.hasTickets = true;
    this.#forwardedBytesMax ??= forwardedBytesMax;
  }

  /**
   * Adds an append to the send queue. Throws an `OverloadedError` if too many bytes are waiting. If `#forwardedBytesMax` returns a number, the append
   * will be forwarded, and that limit applies. Otherwise, `queuedBytesMax` applies, and the bytes are counted as the protocol counts its own queue.
   */
  enter(bytes: number, kept: KeptPlace | undefined): QueuedAppend {
    const { queue } = this;
    if (queue.waiting > 0 && kept?.hasEntered !== true) {
      const { openBytesMax, queuedBytesMax } = this.#parts.tuning;
      const forwardedMax = this.#forwardedBytesMax?.();
      const total = queue.bytes + bytes;
      const queued = Math.max(total - openBytesMax, 0) + (queue.waiting + 1) * overheadBytes;
      if (forwardedMax !== undefined && total > forwardedMax) throw new OverloadedError(forwardedMax);
      if (forwardedMax === undefined && queued > queuedBytesMax) throw this.#parts.overloaded();
    }
    if (queue.size > 0) this.watch.start();
    return kept?.placeIn(queue, bytes) ?? queue.enter(bytes);
  }

  /** Records the end of a call. With `kept`, the append stays in the send queue, because its caller may repeat it. */
  leave(queueEntry: QueuedAppend, kept: KeptPlace | undefined, hasSucceeded: boolean): void {
    if (kept === undefined) this.queue.leave(queueEntry, hasSucceeded);
    else kept.onResult(hasSucceeded);
    if (this.queue.size <= 1) this.watch.stop();
  }

  get #longestWait(): LongestWait | undefined {
    const { first } = this.queue;
    const since = first?.next?.caller?.startedAt;
    if (first === undefined || since === undefined) return undefined;
    const earlier = `an earlier append of type ${showText(String(first.caller?.entryType))} with ${first.bytes} bytes`;
    return { since, awaited: `${earlier}, which needs ${this.#parts.awaited()}` };
  }

  /**
   * Returns the ticket for an attempt. `usedBy` is the ticket of an earlier attempt that may have taken effect. Its session is then used again,
   * because only that session detects the duplicate.
   */
  ticketOf(queueEntry: QueuedAppend, usedBy: SessionTicket | undefined): SessionTicket {
    return this.queue.ticketOf(usedBy ?? this.#current, queueEntry);
  }

  nextTicket(): SessionTicket {
    return this.queue.nextTicket(this.#current);
  }

  get #current(): SessionName {
    // `keepsOutcome` is false: the session table need not store the outcomes, because this node gets them when it applies the entries.
    this.#session ??= { session: randomId(this.#parts.random), since: this.#parts.committed(), keepsOutcome: false };
    return this.#session;
  }

  /** Ends the session of an expired ticket. The next session continues the ticket numbers, so the appends keep their order. */
  expire({ session }: SessionTicket): void {
    if (this.#session?.session === session) this.#session = undefined;
  }

  /** Describes what an append is waiting for, if it is in the send queue or behind a large entry; otherwise returns `undefined`. */
  awaitedBy(queueEntry: QueuedAppend | undefined): string | undefined {
    const isBehind =
      queueEntry !== undefined && (queueEntry.state === 'waiting' || this.queue.largeBytesBefore(queueEntry) > 0);
    return isBehind ? `an earlier append, which needs ${this.#parts.awaited()}` : undefined;
  }

  /**
   * Passes the error of the oldest append on to the appends that wait behind it, so that they can give up too. Does nothing if the error concerns
   * only the entry or the options of the oldest append.
   */
  share(error: AppendError, queueEntry: QueuedAppend, mayBid: boolean): void {
    const isItsOwn = isPaxakosError(error, 'PAXAKOS_NO_QUORUM')
      ? error.rejections.length > 0
      : error.code === 'PAXAKOS_UPGRADE' || !error.isRetryable || (error.code === 'PAXAKOS_LOST' && !mayBid);
    if (queueEntry.previous === undefined && !isItsOwn) this.queue.reportOutage(error);
  }
}
