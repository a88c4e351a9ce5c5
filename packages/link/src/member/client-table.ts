import type { Clock, DecorationProblem, DueTimer, NodeId, Sender } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { RequestTable } from '@paxakos/requests';
import { type Cancellation, SpareSignals } from '@paxakos/requests/internal';
import { isNewWatch, openMax, type RequestMessage, toggled } from '../wire/client-message.ts';
import type { Answer } from '../wire/member-message.ts';
import { ArrivalOrder } from './arrival-order.ts';
import type { QueryQueue } from './query-scheduler.ts';

/**
 * The limits of one member: the number of its clients, and the number and the total size of their calls. Watches have
 * separate limits of the same size.
 */
const clientsMax = 4_096;
const requestsMax = 65_536;
const bytesMax = 64 * 1024 * 1024;
/**
 * Two kinds of request may use this multiple of the limits above (H113): watches that are already established, and the small
 * calls of a client that has few calls open.
 */
const reserveFactor = 2;
const smallAppendBytes = 4_096;
const lightCalls = 16;
const lightBytes = 512 * 1024;
/** A client is forgotten if it sends nothing for this many milliseconds. */
export const clientIdleMs = 30_000;
/**
 * The maximum number of stopped clients whose `goodbye` is remembered, each for `clientIdleMs`. Beyond it, a `goodbye` is ignored, and its client
 * stays in the table until it expires.
 */
const goneMax = 131_072;

/** The answer to an append that the client has given up. It is never sent. */
const abandoned: Answer = { type: 'failure', error: { code: 'PAXAKOS_ABORTED', effect: 'unknown', message: '' } };

export const watchesFull: DecorationProblem = {
  code: 'watchesFull',
  message: 'the clients of this member have 65,536 watches, or 64 MiB of arguments in them, so it refuses further ones',
  remedy: 'end some watches, or spread the clients over more members',
  isTolerated: true,
};

/** A request that has no answer yet. */
export interface RunningRequest {
  readonly cancel: Cancellation;
  readonly bytes: number;
  readonly isAppend: boolean;
  readonly isWatch: boolean;
}

interface Usage {
  requests: number;
  bytes: number;
}

/** One process of a client. After a restart, the client gets a new record. */
export interface KnownClient {
  readonly id: NodeId;
  readonly running: Map<number, RunningRequest>;
  /** Remembers the client's appends and their answers, so that each append runs once. A query may safely run again, so its answer is not kept. */
  readonly appends: RequestTable<Answer>;
  heardAt: number;
  /** True if the last request has said that the client runs on this machine. */
  isLocal?: boolean;
  /** The digest of the requests that have no answer yet. */
  digest: number;
  readonly order: ArrivalOrder;
  readonly queues: Map<string, QueryQueue>;
  /** The number of running requests that are watches. */
  watches: number;
}

/** The clients of a member and their requests. The table limits the memory that clients can take (rule P14). */
export class ClientTable {
  readonly #clock: Clock;
  readonly #timer: DueTimer;
  readonly #signals = new SpareSignals();
  /** The client that has been silent for the longest time comes first. */
  readonly #clients = new Map<string, KnownClient>();
  /**
   * The time at which each stopped client said `goodbye`, the oldest first. Later messages of such a client are ignored: the member has forgotten its
   * answers, so a late copy of an append would run again.
   */
  readonly #gone = new Map<string, number>();
  readonly #calls: Usage = { requests: 0, bytes: 0 };
  readonly #watches: Usage = { requests: 0, bytes: 0 };
  /** A cache of the client that was heard last, which is the last item of `#clients`. */
  #newest: { readonly sender: Sender; readonly client: KnownClient } | undefined;

  constructor({ clock, dueTimer, problems, signal }: InternalHost) {
    problems?.add(() => (isBelow(this.#watches, 1) ? undefined : watchesFull));
    this.#clock = clock;
    const dueAt = (): number =>
      (this.#clients.values().next().value?.heardAt ?? Number.POSITIVE_INFINITY) + clientIdleMs;
    this.#timer = dueTimer(dueAt, () => this.#expire(clock.now()));
    signal.addEventListener('abort', () => this.#expire(Number.POSITIVE_INFINITY), { once: true });
  }

  get size(): number {
    return this.#clients.size;
  }

  get requests(): number {
    return this.#calls.requests + this.#watches.requests;
  }

  /** Returns true if this member has served the sender within `clientIdleMs`. */
  has(sender: Sender): boolean {
    return this.#clients.has(keyOf(sender));
  }

  isGone(sender: Sender): boolean {
    return this.#gone.size > 0 && this.#gone.has(keyOf(sender));
  }

  /** Frees the slot and the requests of a client that has stopped. */
  dismiss(sender: Sender): void {
    const key = keyOf(sender);
    const now = this.#clock.now();
    for (const [oldest, at] of this.#gone) {
      if (at + clientIdleMs > now) break;
      this.#gone.delete(oldest);
    }
    if (this.#gone.size >= goneMax || this.#gone.has(key)) return;
    this.#gone.set(key, now);
    this.#forget(key);
  }

  /** Returns true if the table can accept a small call from this sender. */
  hasCapacityFor(sender: Sender): boolean {
    const client = this.#clients.get(keyOf(sender));
    if (client === undefined) return this.size < clientsMax && isBelow(this.#calls, reserveFactor);
    return this.#hasCapacityForCall(client, 0);
  }

  admits(client: KnownClient, request: RequestMessage): boolean {
    const bytes = request.payload.length;
    if (isWatch(request)) return isBelow(this.#watches, isNewWatch(request) ? 1 : reserveFactor);
    // Small appends may exceed the limits further than other calls, because lock renewals are among them. Reads and large
    // entries cannot use up that reserve.
    if (request.type === 'append' && bytes <= smallAppendBytes && isBelow(this.#calls, reserveFactor + 1)) return true;
    return this.#hasCapacityForCall(client, bytes);
  }

  #hasCapacityForCall(client: KnownClient, bytes: number): boolean {
    const calls = sizeOf(client) - client.watches;
    const isLight = calls < lightCalls && bytes <= lightBytes;
    return calls < openMax && isBelow(this.#calls, isLight ? reserveFactor : 1);
  }

  /** Records a message, and forgets the sender's appends below `floor`. Returns `undefined` if the sender is new and the table is full. */
  hear(sender: Sender, floor: number): KnownClient | undefined {
    // All messages of a frame share one `sender` object. So the client is looked up and moved to the end of `#clients` only for the first of them.
    const client = this.#newest?.sender === sender ? this.#newest.client : this.#makeNewest(sender);
    if (client === undefined) return undefined;
    client.heardAt = this.#clock.now();
    this.#release(client, floor);
    return client;
  }

  #makeNewest(sender: Sender): KnownClient | undefined {
    const key = keyOf(sender);
    const known = this.#clients.get(key);
    if (known === undefined && this.size >= clientsMax) return undefined;
    const client = known ?? {
      id: sender.id,
      running: new Map(),
      // The request table has no limits of its own, so it never drops an answer. A full member refuses new requests instead.
      appends: new RequestTable(Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, this.#onForget),
      heardAt: this.#clock.now(),
      digest: 0,
      order: new ArrivalOrder(),
      queues: new Map(),
      watches: 0,
    };
    this.#clients.delete(key);
    this.#clients.set(key, client);
    if (known === undefined) this.#timer.arm();
    this.#newest = { sender, client };
    return client;
  }

  /** Adds a request that is new to the client's table. */
  begin(client: KnownClient, message: RequestMessage): RunningRequest {
    const { id, payload, type } = message;
    const request = {
      cancel: this.#signals.take(),
      bytes: payload.length,
      isAppend: type === 'append',
      isWatch: isWatch(message),
    };
    if (request.isWatch) client.watches += 1;
    if (request.isAppend) client.appends.take(id, this.#clock.now());
    client.running.set(id, request);
    client.digest = toggled(client.digest, id);
    count(request.isWatch ? this.#watches : this.#calls, 1, request.bytes);
    return request;
  }

  /**
   * Ends a running request. The answer to an append is remembered, so from now on its size counts towards the member's limit,
   * instead of the entry's size.
   */
  end(client: KnownClient, id: number, answer: Answer): void {
    const request = client.running.get(id) as RunningRequest;
    if (request.isWatch) client.watches -= 1;
    client.running.delete(id);
    client.digest = toggled(client.digest, id);
    count(request.isWatch ? this.#watches : this.#calls, -1, request.bytes);
    this.#signals.giveBack(request.cancel);
    if (!request.isAppend) return;
    count(this.#calls, 1, bytesOf(answer));
    client.appends.answer(id, answer, this.#clock.now());
  }

  /** Cancels a request for which the client no longer waits. An append stays known, so that a late copy does not run. */
  withdraw(client: KnownClient, id: number): void {
    const request = client.running.get(id);
    if (request?.isAppend === false) this.end(client, id, abandoned);
    request?.cancel.abort();
  }

  #release(client: KnownClient, floor: number): void {
    client.appends.release(floor, this.#clock.now(), (id) => {
      const request = client.running.get(id);
      this.end(client, id, abandoned);
      request?.cancel.abort();
    });
  }

  readonly #onForget = (answer: Answer): void => count(this.#calls, -1, bytesOf(answer));

  #expire(now: number): void {
    for (const [key, { heardAt }] of this.#clients) {
      if (heardAt + clientIdleMs > now) return;
      this.#forget(key);
    }
  }

  #forget(key: string): void {
    const client = this.#clients.get(key);
    if (client === undefined) return;
    this.#clients.delete(key);
    this.#newest = undefined;
    this.#release(client, Number.POSITIVE_INFINITY);
    for (const id of client.running.keys()) this.withdraw(client, id);
  }
}

function count(usage: Usage, change: 1 | -1, bytes: number): void {
  usage.requests += change;
  usage.bytes += change * bytes;
}

const isBelow = ({ requests, bytes }: Usage, factor: number): boolean =>
  requests < requestsMax * factor && bytes < bytesMax * factor;

const isWatch = (request: RequestMessage): boolean => request.type === 'query' && request.watch !== undefined;

const keyOf = ({ id, life }: Sender): string => `${life}/${id}`;

const sizeOf = ({ appends, running }: KnownClient): number => running.size + appends.size - appends.working;

function bytesOf(answer: Answer): number {
  if (answer.type === 'value') return answer.value?.length ?? 0;
  const { error } = answer;
  const parts = [error, ...(error.refusals?.flat() ?? [])];
  return parts.reduce((sum, { data }) => sum + (data?.length ?? 0), error.message.length);
}
