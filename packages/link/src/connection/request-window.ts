import { type AppendRequest, openMax, type QueryRequest } from '../wire/client-message.ts';
import { blockBytesMin, weightOf, windowWeight } from '../wire/message-weight.ts';

/** Requests wait while this many are open. The rest of `openMax` is reserved for quiet queues. */
const sharedOpenMax = openMax - 128;
/** A queue is quiet if it has fewer open requests than this. Its next request then waits for no other queue, unless it is as large as a block. */
const quietOpenMax = 4;
/** The weight that is assumed for an outcome until one of its entry type has been seen, and the number of entry types that are remembered. */
const unknownOutcomeWeight = windowWeight / 64;
const typesMax = 1_024;

/** Requests that are sent in order: the appends of one session, or one kind of query (stale, linearizable or watch) of one service. */
interface Line {
  readonly key: string;
  readonly waiting: Set<Place>;
  open: number;
  /** The time of the last success. */
  answeredAt: number;
}

/** One request in the window: waiting, sent (`'open'`) or ended. */
export interface Place {
  readonly line: Line;
  readonly bytes: number;
  /** `undefined` for a query. */
  readonly entryType: string | undefined;
  readonly send: () => void;
  /** The weight that counts towards the window. */
  weight: number;
  state: 'waiting' | 'open' | 'over';
}

function keyOf(body: AppendRequest | QueryRequest): string {
  if (body.type === 'append') return body.ticket.session;
  if (body.watch !== undefined) return `watch ${body.service}`;
  return body.isLinearizable ? body.service : `stale ${body.service}`;
}

/**
 * Flow control for the requests of a client. A request waits while too many requests or bytes are in flight, so that the bus does not drop it.
 *
 * Each session and each kind of query has its own queue, and the queues are served round robin. Locks and maps have their own sessions, so no
 * other call can starve a renewal or a write (H113). Call `enter` for each request, `onAnswer` if it succeeds, and always `leave`.
 */
export class RequestWindow {
  readonly #lines = new Map<string, Line>();
  /** The queues that have waiting requests, in round-robin order. */
  readonly #turns = new Set<Line>();
  /**
   * The weight of the last outcome of each entry type. An append reserves it in advance, because a member cannot postpone producing an outcome,
   * and later renewals wait behind it.
   */
  readonly #outcomeWeights = new Map<string, number>();
  #open = 0;
  #weight = 0;

  /** Calls `send` as soon as the request fits into the window, possibly at once. Returns `undefined` if its queue is full. */
  enter(body: AppendRequest | QueryRequest, entryType: string | undefined, send: () => void): Place | undefined {
    const key = keyOf(body);
    const line = this.#lines.get(key) ?? { key, waiting: new Set(), open: 0, answeredAt: Number.NEGATIVE_INFINITY };
    if (line.open + line.waiting.size >= openMax) return undefined;
    this.#lines.set(key, line);
    const place: Place = { line, bytes: body.payload.length, entryType, send, weight: 0, state: 'waiting' };
    if (line.waiting.size === 0 && this.#fits(place)) this.#admit(place);
    else {
      line.waiting.add(place);
      this.#turns.add(line);
    }
    return place;
  }

  onAnswer({ entryType, line }: Place, bytes: number, now: number): void {
    line.answeredAt = now;
    if (entryType === undefined) return;
    if (this.#outcomeWeights.size > typesMax) this.#outcomeWeights.clear();
    this.#outcomeWeights.set(entryType, weightOf(bytes));
  }

  /** Stops counting the weight of a request that has had enough time to arrive. Watches need this, because their answers may never come. */
  unweigh(place: Place): void {
    this.#weight -= place.weight;
    place.weight = 0;
    if (this.#turns.size > 0) this.#advance();
  }

  leave(place: Place): void {
    const { line, state } = place;
    if (state === 'over') return;
    place.state = 'over';
    if (state === 'open') {
      line.open -= 1;
      this.#open -= 1;
    } else if (line.waiting.delete(place) && line.waiting.size === 0) this.#turns.delete(line);
    if (line.open + line.waiting.size === 0) this.#lines.delete(line.key);
    this.unweigh(place);
  }

  #weightOf({ bytes, entryType }: Place): number {
    const expected = entryType === undefined ? 0 : (this.#outcomeWeights.get(entryType) ?? unknownOutcomeWeight);
    return Math.max(weightOf(bytes), expected);
  }

  #fits(place: Place): boolean {
    if (place.line.open < quietOpenMax && place.bytes < blockBytesMin) return true;
    return this.#open < sharedOpenMax && (this.#weight < windowWeight || this.#weightOf(place) === 0);
  }

  #admit(place: Place): void {
    place.state = 'open';
    place.weight = this.#weightOf(place);
    place.line.open += 1;
    this.#open += 1;
    this.#weight += place.weight;
    place.send();
  }

  #advance(): void {
    for (const line of this.#turns) {
      const first = line.waiting.values().next().value as Place;
      if (!this.#fits(first)) continue;
      line.waiting.delete(first);
      this.#turns.delete(line);
      if (line.waiting.size > 0) this.#turns.add(line);
      this.#admit(first);
    }
  }
}
