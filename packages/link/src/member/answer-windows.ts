import type { Clock, DecorationHost, DueTimer } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { type Answer, valueBytesOf } from '../wire/member-message.ts';
import { receiptWeight, weightOf, windowWeight } from '../wire/message-weight.ts';
import type { KnownClient } from './client-table.ts';

const mebibyte = 1_024 * 1_024;
/**
 * Limits on the answers that were sent but not acknowledged, in bytes as `weightOf` counts them. `weightMax` is for all clients together, and fits
 * into the send buffer of each bus and into the communicator's memory for large messages. While the total is above `sharedWeight`, each client gets
 * one large answer at a time. A client below `guaranteedWeight` never waits for other clients.
 */
const weightMax = 20 * mebibyte;
const sharedWeight = 8 * mebibyte;
const guaranteedWeight = 2 * receiptWeight;
/**
 * The maximum total size of the answers that wait to be sent, for queries and for appends. Beyond it, the answer to a query is discarded, and the
 * query runs again when its answer can be sent. An append cannot run again, so its outcome is lost.
 */
const keptBytesMax = { query: 32 * mebibyte, append: 256 * mebibyte };
/** A waiting client checks on its member each second. If it is silent for this many milliseconds, its share of the window goes to other clients. */
const silenceMs = 1_500;
/** An unacknowledged answer stops counting towards the window after this many milliseconds, even if its client is not silent. */
const transitMsMax = 30_000;
/**
 * If the answer to a query was discarded, the query runs again, and its space in the window is reserved for at most this many milliseconds. The query
 * may never answer, because the change that woke a watch can be undone meanwhile.
 */
const rerunMsMax = 1_000;
const sweepMs = 250;

const lostOutcome = {
  code: 'PAXAKOS_DISORIENTED',
  effect: 'unknown',
  message:
    'the entry was applied, but its outcome was dropped, because 256 MiB of outcomes wait for their callers: return less, or append fewer entries at once',
} as const;

/** A request whose answer is ready. */
export interface DueRequest {
  readonly id: number;
  /** The service that the query has asked; `undefined` for an append. */
  readonly service: string | undefined;
  readonly signal: AbortSignal;
  /** Runs the query again, and offers its new answer. */
  runAgain(): void;
}

interface Waiting {
  readonly request: DueRequest;
  readonly bytes: number;
  readonly answer: Answer | undefined;
  readonly unwatch: () => void;
}

interface InTransit {
  readonly weight: number;
  readonly at: number;
  /** The message that was sent; `undefined` while the query runs again because its first answer was discarded. */
  readonly sent: Uint8Array | undefined;
}

interface Window {
  readonly client: KnownClient;
  readonly waiting: Set<Waiting>;
  /** The number of waiting answers of each service. */
  readonly services: Map<string | undefined, number>;
  readonly inTransit: Map<number, InTransit>;
  weight: number;
}

/**
 * Flow control for the answers of a member. A large answer waits until its client has acknowledged the earlier ones, so that the bus does not
 * drop it. Each client has a window, and the clients are served round robin (H113).
 *
 * Call `offer` with each answer, `confirm` for each acknowledgement, and then `advance`. A timer frees the window of a client
 * that has fallen silent.
 */
export class AnswerWindows {
  readonly #clock: Clock;
  readonly #timer: DueTimer;
  readonly #send: (client: KnownClient, id: number, answer: Answer) => Uint8Array;
  readonly #onDrained: () => void;
  readonly #windows = new Map<KnownClient, Window>();
  /** The windows that have waiting answers, in round-robin order. */
  readonly #roundRobin = new Set<Window>();
  readonly #keptBytes = { query: 0, append: 0 };
  #weight = 0;
  #sweptAt = Number.NEGATIVE_INFINITY;

  /** `onDrained` is called when `isBackedUp` becomes false. */
  constructor(
    { clock, dueTimer }: DecorationHost,
    send: (client: KnownClient, id: number, answer: Answer) => Uint8Array,
    onDrained: () => void,
  ) {
    this.#clock = clock;
    this.#send = send;
    this.#onDrained = onDrained;
    const dueAt = (): number => (this.#windows.size > 0 ? this.#sweptAt + sweepMs : Number.POSITIVE_INFINITY);
    this.#timer = dueTimer(dueAt, () => this.#sweep());
  }

  /** Returns true if an answer of this service waits to be sent to the client. Further queries need not run until it has been sent. */
  isBackedUp(client: KnownClient, service: string): boolean {
    return this.#windows.get(client)?.services.has(service) === true;
  }

  /** Returns true if answers to any client are waiting, and this client could free space for them by acknowledging its own answers. */
  awaitsReceipt(client: KnownClient): boolean {
    return this.#roundRobin.size > 0 && (this.#windows.get(client)?.weight ?? 0) > 0;
  }

  /** Sends an answer now, or queues it until it fits into the window. */
  offer(client: KnownClient, request: DueRequest, answer: Answer): void {
    const bytes = valueBytesOf(answer);
    const weight = weightOf(bytes);
    const hasReservation = this.confirm(client, request.id) !== undefined;
    if (weight === 0) return void this.#send(client, request.id, answer);
    if (request.signal.aborted) return;
    const window = this.#windowOf(client);
    const isFirst =
      window.waiting.size === 0 && (window.weight + weight <= guaranteedWeight || this.#hasCapacity(window));
    if (hasReservation || isFirst) this.#dispatch(window, request, bytes, answer);
    else this.#enqueue(window, request, answer);
  }

  /**
   * Returns the bytes of an answer that was sent but not acknowledged. Resending the same bytes resumes a large transfer. Running the query again
   * instead would queue its answer behind others that wait for this acknowledgement.
   */
  sentFor(client: KnownClient, id: number): Uint8Array | undefined {
    return this.#windows.get(client)?.inTransit.get(id)?.sent;
  }

  /** Removes an acknowledged answer from the window, and returns its weight. Call `advance` afterwards to send the waiting answers. */
  confirm(client: KnownClient, id: number): number | undefined {
    const window = this.#windows.get(client);
    const weight = window?.inTransit.get(id)?.weight;
    if (window === undefined || weight === undefined) return undefined;
    window.inTransit.delete(id);
    window.weight -= weight;
    this.#weight -= weight;
    return weight;
  }

  confirmAll(client: KnownClient, isOver: (id: number) => boolean): void {
    for (const id of this.#windows.get(client)?.inTransit.keys() ?? []) if (isOver(id)) this.confirm(client, id);
  }

  /** Sends the waiting answers that fit into their windows. */
  advance(): void {
    for (const window of this.#roundRobin) {
      if (this.#weight >= weightMax) return;
      if (!this.#hasCapacity(window)) continue;
      const first = window.waiting.values().next().value as Waiting;
      this.#dequeue(window, first);
      if (this.#roundRobin.delete(window)) this.#roundRobin.add(window);
      this.#dispatch(window, first.request, first.bytes, first.answer);
    }
  }

  #hasCapacity({ client, weight }: Window): boolean {
    const ownMax = this.#weight < sharedWeight ? windowWeight : guaranteedWeight;
    return weight < ownMax && this.#weight < weightMax && !this.#isSilent(client);
  }

  #isSilent({ heardAt }: KnownClient): boolean {
    return this.#clock.now() >= heardAt + silenceMs;
  }

  #windowOf(client: KnownClient): Window {
    const known = this.#windows.get(client);
    if (known !== undefined) return known;
    const window: Window = { client, waiting: new Set(), services: new Map(), inTransit: new Map(), weight: 0 };
    this.#windows.set(client, window);
    this.#timer.arm();
    return window;
  }

  #dispatch(window: Window, request: DueRequest, bytes: number, answer: Answer | undefined): void {
    const weight = weightOf(bytes);
    const sent = answer && this.#send(window.client, request.id, answer);
    window.inTransit.set(request.id, { weight, at: this.#clock.now(), sent });
    window.weight += weight;
    this.#weight += weight;
    if (answer === undefined) request.runAgain();
  }

  #enqueue(window: Window, request: DueRequest, answer: Answer): void {
    const { id, service, signal } = request;
    const [bytes, kind] = [valueBytesOf(answer), kindOf(request)];
    const isKept = this.#keptBytes[kind] + bytes <= keptBytesMax[kind];
    // If too many outcomes are waiting, drops this one, but only if its client already has an outcome waiting. Other clients
    // have not caused the backlog.
    if (!isKept && kind === 'append' && answer.type === 'value' && window.services.has(service))
      return void this.#send(window.client, id, { type: 'noOutcome', round: answer.round, error: lostOutcome });
    const unwatch = whenAborted(signal, () => this.#dequeue(window, waiting));
    const waiting: Waiting = { request, bytes, answer: isKept || kind === 'append' ? answer : undefined, unwatch };
    if (waiting.answer !== undefined) this.#keptBytes[kind] += bytes;
    window.waiting.add(waiting);
    window.services.set(service, (window.services.get(service) ?? 0) + 1);
    this.#roundRobin.add(window);
  }

  #dequeue(window: Window, waiting: Waiting): void {
    const { answer, bytes, request } = waiting;
    waiting.unwatch();
    window.waiting.delete(waiting);
    if (window.waiting.size === 0) this.#roundRobin.delete(window);
    if (answer !== undefined) this.#keptBytes[kindOf(request)] -= bytes;
    const left = (window.services.get(request.service) as number) - 1;
    if (left > 0) return void window.services.set(request.service, left);
    window.services.delete(request.service);
    this.#onDrained();
  }

  #sweep(): void {
    this.#sweptAt = this.#clock.now();
    for (const { client, inTransit, waiting } of this.#windows.values()) {
      const isSilent = this.#isSilent(client);
      for (const [id, { at, sent }] of inTransit)
        if (isSilent || this.#sweptAt >= at + (sent === undefined ? rerunMsMax : transitMsMax))
          this.confirm(client, id);
      if (inTransit.size === 0 && waiting.size === 0) this.#windows.delete(client);
    }
    this.advance();
  }
}

const kindOf = ({ service }: DueRequest): 'append' | 'query' => (service === undefined ? 'append' : 'query');
