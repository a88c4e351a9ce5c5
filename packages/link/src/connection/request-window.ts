import { type AppendRequest, openMax, type QueryRequest } from '../wire/client-message.ts';
import { blockBytesMin, weightOf, windowWeight } from '../wire/message-weight.ts';

/** Requests wait while this many are open. The rest of `openMax` is kept for quiet lines. */
const sharedOpenMax = openMax - 128;
/** A line with fewer open requests than this is quiet. Unless its request is a block, it waits for no other line. */
const quietOpenMax = 4;
/** The weight that is expected of the first outcomes of a type of entry, and the number of types that are remembered. */
const unknownOutcomeWeight = windowWeight / 64;
const typesMax = 1_024;

/** The appends of one session, or the stale reads, the other reads or the watches of one service. They are sent in their order. */
interface Line {
  readonly key: string;
  readonly waiting: Set<Place>;
  open: number;
  /** The time of the last success. */
  answeredAt: number;
}

/** The place of one request. */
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
 * Lets requests wait until the member has answered earlier ones, so that no bus drops them. The lines take turns. The locks and the maps of
 * a process have sessions of their own, so no other call takes the room of a renewal or a write (H113).
 */
export class RequestWindow {
  readonly #lines = new Map<string, Line>();
  /** The lines in which requests wait, in the order of their turns. */
  readonly #turns = new Set<Line>();
  /** The weight of the last outcome of each type. A member cannot put an outcome off, and a renewal is applied only after it. */
  readonly #outcomeWeights = new Map<string, number>();
  #open = 0;
  #weight = 0;

  /** Calls `send` at once, or in the turn of the request. Returns `undefined` if its line is full. */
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

  /** Frees the weight of a request that has had the time to arrive. The answer to a watch may never come. */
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
