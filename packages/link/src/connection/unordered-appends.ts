import type { Clock, SessionTicket } from '@paxakos/core/contracts';
import { type LongestWait, QueueWatch } from '@paxakos/core/internal';
import { ticketLimits } from '@paxakos/requests/internal';
import { blockBytesMin, weightOf, windowWeight } from '../wire/message-weight.ts';
import { backlogBytesMax } from './ordered-appends.ts';

const { openMax, overloaded, waitMsMax } = ticketLimits;

/** Calls `send` with a ticket that names no predecessor. */
export type TicketSource = <Result>(
  send: (ticket: SessionTicket) => Promise<Result>,
  signal?: AbortSignal,
) => Promise<Result>;

/**
 * The appends of a client that have `ordered: false`. They wait only for the bandwidth of the client. Small, medium and large entries use three
 * separate sessions. The requests of one session are sent in order, so a small entry would otherwise wait behind a large one.
 */
export class UnorderedAppends {
  readonly watch: QueueWatch;
  readonly #clock: Clock;
  readonly #sources: Readonly<Record<'small' | 'medium' | 'block', TicketSource>>;
  /** The open appends, the oldest first, and the size of their entries. */
  readonly #open = new Set<{ readonly since: number }>();
  #bytes = 0;

  constructor(clock: Clock, newSource: () => TicketSource, warn: (reason: string) => void) {
    this.#clock = clock;
    this.#sources = { small: newSource(), medium: newSource(), block: newSource() };
    this.watch = new QueueWatch(clock, () => this.#longestWait, warn);
  }

  async run<Result>(
    bytes: number,
    send: (ticket: SessionTicket) => Promise<Result>,
    signal: AbortSignal | undefined,
  ): Promise<Result> {
    const call = { since: this.#clock.now() };
    if (this.#bytes > backlogBytesMax && call.since - (this.#longestWait?.since ?? call.since) >= waitMsMax)
      throw overloaded();
    const source = this.#sources[bytes >= blockBytesMin ? 'block' : weightOf(bytes) > 0 ? 'medium' : 'small'];
    this.#open.add(call);
    this.#bytes += bytes;
    if (this.#hasBacklog) this.watch.start();
    try {
      return await source(send, signal);
    } finally {
      this.#open.delete(call);
      this.#bytes -= bytes;
      if (!this.#hasBacklog) this.watch.stop();
    }
  }

  get #hasBacklog(): boolean {
    return this.#open.size > openMax || (this.#open.size > 1 && this.#bytes > windowWeight);
  }

  get #longestWait(): LongestWait | undefined {
    const [oldest] = this.#hasBacklog ? this.#open : [];
    const awaited = `the member to work through ${this.#open.size} unordered appends with ${this.#bytes} bytes`;
    return oldest && { since: oldest.since, awaited };
  }
}
