import { lookup } from 'node:dns';
import { isIP } from 'node:net';

const recheckMs = 5_000;

/** The settings and callbacks of a named endpoint. */
export interface NamedEndpointParts {
  readonly reconnectMs: number;
  readonly reconnectMsMax: number;
  /** Called when `current` has changed. */
  onChange(): void;
  /** Called when the name cannot be resolved. */
  onError(reason: string): void;
}

/**
 * Chooses an IP address for an endpoint that contains a host name. ZeroMQ must never see the name: it would resolve the name in the one
 * thread that serves all connections, so a silent resolver would stall every peer (H92).
 */
export class NamedEndpoint {
  /** The endpoint to connect to, with an IP address. Undefined until the name has been resolved once. */
  current: string | undefined;
  readonly #host: string;
  readonly #port: string;
  readonly #parts: NamedEndpointParts;
  /** The last answer of the resolver. It stays in use while the resolver fails. */
  #endpoints: readonly string[] = [];
  #state: 'down' | 'up' | 'closed' = 'down';
  #isResolving = false;
  #failures = 0;
  #timer: NodeJS.Timeout | undefined;
  #recheckTimer: NodeJS.Timeout | undefined;

  /** Returns undefined if the endpoint contains no host name. */
  static of(endpoint: string, parts: NamedEndpointParts): NamedEndpoint | undefined {
    const [, host, port] = /^tcp:\/\/([^:;[\]]+):(\d+)$/.exec(endpoint) ?? [];
    return host === undefined || port === undefined || isIP(host) !== 0
      ? undefined
      : new NamedEndpoint(host, port, parts);
  }

  private constructor(host: string, port: string, parts: NamedEndpointParts) {
    this.#host = host;
    this.#port = port;
    this.#parts = parts;
  }

  /** Resolves the name, unless a lookup is already in progress. Each lookup occupies a thread of Node.js's pool. */
  resolve(): void {
    if (this.#isResolving) return;
    this.#isResolving = true;
    lookup(this.#host, { all: true }, (error, found) => {
      this.#isResolving = false;
      if (error === null) this.#onAnswer(found.map(({ address }) => address));
      else this.#onError(error);
    });
  }

  /** Records a failed or lost connection. After a delay, tries the next address, and resolves the name again. */
  noteDown(): void {
    if (this.#state === 'closed' || this.#timer !== undefined) return;
    this.#state = 'down';
    clearInterval(this.#recheckTimer);
    const { reconnectMs, reconnectMsMax } = this.#parts;
    const delayMs = Math.min(reconnectMs * 2 ** this.#failures, Math.max(reconnectMs, reconnectMsMax));
    this.#failures += 1;
    this.#timer = setTimeout(() => {
      this.#timer = undefined;
      this.#next();
      this.resolve();
    }, delayMs).unref();
  }

  /** Records a working connection. The name is still resolved at intervals, because another node may have taken over the address. */
  noteUp(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#state = 'up';
    this.#failures = 0;
    clearInterval(this.#recheckTimer);
    this.#recheckTimer = setInterval(() => this.resolve(), recheckMs).unref();
  }

  close(): void {
    clearTimeout(this.#timer);
    clearInterval(this.#recheckTimer);
    this.#state = 'closed';
  }

  #onAnswer(addresses: readonly string[]): void {
    this.#endpoints = addresses.map((ip) => `tcp://${ip.includes(':') ? `[${ip}]` : ip}:${this.#port}`);
    if (this.#state !== 'closed' && !this.#endpoints.includes(this.current ?? '')) this.#next();
  }

  #onError({ code, message }: NodeJS.ErrnoException): void {
    if (this.#state !== 'down') return;
    this.#parts.onError(`cannot resolve ${this.#host} (${code ?? message}): start the node, or correct its address`);
    // If an address is known, a connection attempt is under way, and its failure triggers the next lookup.
    if (this.current === undefined) this.noteDown();
  }

  #next(): void {
    const endpoints = this.#endpoints;
    const next = endpoints[(endpoints.indexOf(this.current ?? '') + 1) % endpoints.length];
    if (next === undefined || next === this.current) return;
    this.current = next;
    this.#parts.onChange();
  }
}
