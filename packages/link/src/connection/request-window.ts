import type { Clock } from '@paxakos/core/contracts';
import { type AppendRequest, openMax, type QueryRequest } from '../wire/client-message.ts';
import { blockBytesMin, weightOf, windowWeight } from '../wire/message-weight.ts';

/**
 * Requests wait while this many are open. The rest of `openMax` is reserved for the queues that have only a few open requests (see `quietOpenMax`).
 */
const sharedOpenMax = openMax - 128;
/**
 * A queue with fewer open requests than this may send its next request even if the window is full, unless that request has
 * `blockBytesMin` bytes or more.
 */
const quietOpenMax = 4;
/**
 * The bytes of the window that an append reserves for its outcome until an outcome of its entry type has been seen. `typesMax` is the number of entry
 * types whose outcome sizes are remembered.
 */
const unknownOutcomeWeight = windowWeight / 64;
const typesMax = 1_024;
/**
 * A queue keeps only as many large entries in flight as the link carries in `uploadMsMax`, because a member refuses an append that has been on its
 * way for 20 s. Until the first large entry has measured the link, the limit is `firstUploadBytesMax`.
 */
const uploadMsMax = 10_000;
const firstUploadBytesMax = 1_024 * 1_024;

/** Requests that are sent in order: the appends of one session, or one kind of query (stale, linearizable or watch) of one service. */
interface RequestQueue {
  readonly key: string;
  readonly waiting: Set<WindowSlot>;
  open: number;
  /** The total size of the open appends that travel as blocks. */
  uploadBytes: number;
  /** The time of the last success. */
  answeredAt: number;
}

/** One request in the window: waiting, sent (`'open'`) or ended. */
export interface WindowSlot {
  readonly queue: RequestQueue;
  readonly bytes: number;
  /** `undefined` for a query. */
  readonly entryType: string | undefined;
  readonly send: () => void;
  /** The bytes that this request counts towards the window (see `weightOf`). */
  weight: number;
  /** For an append that travels as a block: the time at which it was sent, and the `uploadBytes` of its queue, including its own. */
  upload?: { readonly at: number; readonly bytes: number };
  state: 'waiting' | 'open' | 'over';
}

const isUpload = ({ bytes, entryType }: WindowSlot): boolean => bytes >= blockBytesMin && entryType !== undefined;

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
  readonly #clock: Clock;
  readonly #queues = new Map<string, RequestQueue>();
  /** The queues that have waiting requests, in round-robin order. */
  readonly #roundRobin = new Set<RequestQueue>();
  /**
   * For each entry type, the bytes that its last outcome counted in the window. An append reserves that much before it is sent. The member cannot
   * postpone producing an outcome, and later lock renewals would wait behind many large outcomes.
   */
  readonly #outcomeWeights = new Map<string, number>();
  #open = 0;
  #weight = 0;
  #uploadBytesMax = firstUploadBytesMax;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Calls `send` as soon as the request fits into the window, possibly at once. Returns `undefined` if its queue is full. */
  enter(body: AppendRequest | QueryRequest, entryType: string | undefined, send: () => void): WindowSlot | undefined {
    const key = keyOf(body);
    const queue = this.#queues.get(key) ?? {
      key,
      waiting: new Set(),
      open: 0,
      uploadBytes: 0,
      answeredAt: Number.NEGATIVE_INFINITY,
    };
    if (queue.open + queue.waiting.size >= openMax) return undefined;
    this.#queues.set(key, queue);
    const slot: WindowSlot = { queue, bytes: body.payload.length, entryType, send, weight: 0, state: 'waiting' };
    if (queue.waiting.size === 0 && this.#fits(slot)) this.#admit(slot);
    else {
      queue.waiting.add(slot);
      this.#roundRobin.add(queue);
    }
    return slot;
  }

  onAnswer({ entryType, queue, upload }: WindowSlot, bytes: number): void {
    const now = this.#clock.now();
    queue.answeredAt = now;
    if (upload !== undefined) this.#uploadBytesMax = (upload.bytes * uploadMsMax) / Math.max(now - upload.at, 1);
    if (entryType === undefined) return;
    if (this.#outcomeWeights.size > typesMax) this.#outcomeWeights.clear();
    this.#outcomeWeights.set(entryType, weightOf(bytes));
  }

  /**
   * Stops counting the bytes of a request that has had enough time to reach the member. A watch may never be answered, and
   * would otherwise occupy the window for ever.
   */
  unweigh(slot: WindowSlot): void {
    this.#weight -= slot.weight;
    slot.weight = 0;
    if (this.#roundRobin.size > 0) this.#advance();
  }

  leave(slot: WindowSlot): void {
    const { queue, state } = slot;
    if (state === 'over') return;
    slot.state = 'over';
    if (state === 'open') {
      queue.open -= 1;
      if (isUpload(slot)) queue.uploadBytes -= slot.bytes;
      this.#open -= 1;
    } else if (queue.waiting.delete(slot) && queue.waiting.size === 0) this.#roundRobin.delete(queue);
    if (queue.open + queue.waiting.size === 0) this.#queues.delete(queue.key);
    this.unweigh(slot);
  }

  #weightOf({ bytes, entryType }: WindowSlot): number {
    const expected = entryType === undefined ? 0 : (this.#outcomeWeights.get(entryType) ?? unknownOutcomeWeight);
    return Math.max(weightOf(bytes), expected);
  }

  #fits(slot: WindowSlot): boolean {
    if (slot.queue.open < quietOpenMax && slot.bytes < blockBytesMin) return true;
    const { uploadBytes } = slot.queue;
    if (isUpload(slot) && uploadBytes > 0 && uploadBytes + slot.bytes > this.#uploadBytesMax) return false;
    return this.#open < sharedOpenMax && (this.#weight < windowWeight || this.#weightOf(slot) === 0);
  }

  #admit(slot: WindowSlot): void {
    slot.state = 'open';
    slot.weight = this.#weightOf(slot);
    slot.queue.open += 1;
    this.#open += 1;
    this.#weight += slot.weight;
    if (isUpload(slot)) {
      slot.queue.uploadBytes += slot.bytes;
      slot.upload = { at: this.#clock.now(), bytes: slot.queue.uploadBytes };
    }
    slot.send();
  }

  #advance(): void {
    for (const queue of this.#roundRobin) {
      const first = queue.waiting.values().next().value as WindowSlot;
      if (!this.#fits(first)) continue;
      queue.waiting.delete(first);
      this.#roundRobin.delete(queue);
      if (queue.waiting.size > 0) this.#roundRobin.add(queue);
      this.#admit(first);
    }
  }
}
