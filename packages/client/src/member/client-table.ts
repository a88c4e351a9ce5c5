import type { Clock, DecorationHost, DueTimer, NodeId, Sender } from '@paxakos/core/contracts';
import { openMax, toggled } from '../wire/client-message.ts';
import type { Answer } from '../wire/member-message.ts';

/** The limits of one member: its clients, and the number and the total size of their requests. */
const clientsMax = 4_096;
const requestsMax = 65_536;
const bytesMax = 64 * 1024 * 1024;
/** A client is forgotten if it sends nothing for this many milliseconds. */
export const clientIdleMs = 30_000;
/** The maximum number of clients that have said goodbye within that time. Further ones keep their slots. */
const goneMax = 131_072;

/** A request that is running, or an append whose answer is remembered. */
export interface KnownRequest {
  readonly cancel: AbortController;
  bytes: number;
  answer: Answer | undefined;
}

/** One run of a client's process. */
export interface KnownClient {
  readonly id: NodeId;
  readonly queries: Map<number, KnownRequest>;
  readonly appends: Map<number, KnownRequest>;
  /** The client no longer waits for any append with a lower id. */
  floor: number;
  heardAt: number;
  /** The digest of the requests that have no answer yet. */
  digest: number;
  /** Settles once the latest append has been checked. Appends reach the log in the order of their arrival. */
  admission: Promise<unknown>;
}

/** The clients of a member and their requests. The table limits the memory that clients can take (rule P14). */
export class ClientTable {
  readonly #clock: Clock;
  readonly #timer: DueTimer;
  /** The client that has been silent for the longest time comes first. */
  readonly #clients = new Map<string, KnownClient>();
  /** The time of each goodbye, the oldest first. A late copy of an append must not run, because its answer is forgotten. */
  readonly #gone = new Map<string, number>();
  #requests = 0;
  #bytes = 0;

  constructor({ clock, dueTimer, signal }: DecorationHost) {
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
    return this.#requests;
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

  /** Returns true if the table has room for another request from this sender. */
  hasRoomFor(sender: Sender): boolean {
    const client = this.#clients.get(keyOf(sender));
    const fits = client === undefined ? this.size < clientsMax : client.queries.size + client.appends.size < openMax;
    return fits && this.#requests < requestsMax && this.#bytes < bytesMax;
  }

  /** Records a message, and forgets the sender's appends below `floor`. Returns `undefined` if there is no room for a new client. */
  hear(sender: Sender, floor: number): KnownClient | undefined {
    const key = keyOf(sender);
    const known = this.#clients.get(key);
    if (known === undefined && this.size >= clientsMax) return undefined;
    const client = known ?? {
      id: sender.id,
      queries: new Map(),
      appends: new Map(),
      floor,
      heardAt: 0,
      digest: 0,
      admission: Promise.resolve(),
    };
    client.heardAt = this.#clock.now();
    this.#clients.delete(key);
    this.#clients.set(key, client);
    if (known === undefined) this.#timer.arm();
    client.floor = Math.max(client.floor, floor);
    // An append that arrived out of order is removed a little later, with its predecessor.
    for (const id of client.appends.keys()) {
      if (id >= client.floor) break;
      this.remove(client, client.appends, id);
    }
    return client;
  }

  add(client: KnownClient, requests: Map<number, KnownRequest>, id: number, bytes: number): KnownRequest {
    client.digest = toggled(client.digest, id);
    const request = { cancel: new AbortController(), bytes, answer: undefined };
    requests.set(id, request);
    this.#requests += 1;
    this.#bytes += bytes;
    return request;
  }

  /** Remembers the answer to an append. From now on, the size of the answer counts instead of the size of the entry. */
  remember(client: KnownClient, id: number, request: KnownRequest, answer: Answer): void {
    client.digest = toggled(client.digest, id);
    const bytes = answer.type === 'value' ? (answer.value?.length ?? 0) : errorBytes(answer);
    this.#bytes += bytes - request.bytes;
    request.bytes = bytes;
    request.answer = answer;
  }

  /** Forgets a request. Cancels it unless it has an answer. */
  remove(client: KnownClient, requests: Map<number, KnownRequest>, id: number): void {
    const request = requests.get(id);
    if (request === undefined) return;
    requests.delete(id);
    this.#requests -= 1;
    this.#bytes -= request.bytes;
    if (request.answer !== undefined) return;
    client.digest = toggled(client.digest, id);
    request.cancel.abort();
  }

  /** Cancels a request for which the client no longer waits. An append stays known, so that a late copy does not run. */
  withdraw(client: KnownClient, id: number): void {
    this.remove(client, client.queries, id);
    const append = client.appends.get(id);
    if (append?.answer === undefined) append?.cancel.abort();
  }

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
    for (const requests of [client.queries, client.appends])
      for (const id of requests.keys()) this.remove(client, requests, id);
  }
}

const keyOf = ({ id, life }: Sender): string => `${life}/${id}`;

function errorBytes({ error }: Exclude<Answer, { type: 'value' }>): number {
  const parts = [error, ...(error.refusals?.flat() ?? [])];
  return parts.reduce((sum, { data }) => sum + (data?.length ?? 0), error.message.length);
}
