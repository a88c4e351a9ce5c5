import type { NatMap } from 'ioredis';
import type { Endpoint } from './address.ts';

/** The maximum number of servers to remember in addition to those in the options. */
const followedMax = 16;

/** Returns true if a server has answered that another one owns the slot. */
export const isRedirect = (error: unknown): boolean => Error.isError(error) && error.message.startsWith('MOVED ');

/**
 * Selects the server to connect to. If a server redirects the client to another one, selects that server. Otherwise, tries all
 * known servers in turn.
 */
export class ServerSelector {
  current: Endpoint;
  readonly #known: Endpoint[];
  readonly #given: number;
  readonly #natMap: NatMap | undefined;

  constructor(known: readonly [Endpoint, ...Endpoint[]], natMap?: NatMap) {
    this.current = known[0];
    this.#known = [...known];
    this.#given = known.length;
    this.#natMap = natMap;
  }

  /** If the error names the server that serves the channels, selects that server and returns true. Otherwise, returns false. */
  followRedirect(error: unknown): boolean {
    // If the error names no host, the new port is on the same host as the server that answered.
    const match = Error.isError(error) ? /^MOVED \d+ (.*):(\d+)$/.exec(error.message) : null;
    if (match === null) return false;
    const [, host = '', port = ''] = match;
    this.current = this.#translate({ host: host === '' ? this.current.host : host, port: Number(port) });
    if (this.#known.some((one) => isSame(one, this.current))) return true;
    this.#known.push(this.current);
    if (this.#known.length > this.#given + followedMax) this.#known.splice(this.#given, 1);
    return true;
  }

  /** Returns true if the server is known only from a redirect, and not from the options. */
  isFollowed(server: Endpoint): boolean {
    return !this.#known.slice(0, this.#given).some((one) => isSame(one, server));
  }

  /** Selects the next known server. Called after a connection attempt has failed. */
  next(): void {
    const index = this.#known.findIndex((one) => isSame(one, this.current));
    this.current = this.#known[(index + 1) % this.#known.length] ?? this.current;
  }

  #translate(endpoint: Endpoint): Endpoint {
    const key = `${endpoint.host}:${endpoint.port}`;
    const mapped = typeof this.#natMap === 'function' ? this.#natMap(key) : this.#natMap?.[key];
    return mapped ?? endpoint;
  }
}

function isSame(one: Endpoint, other: Endpoint): boolean {
  return one.host === other.host && one.port === other.port;
}
