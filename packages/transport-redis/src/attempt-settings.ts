import type { ConnectionOptions } from 'node:tls';
import { serverNameOf } from '@paxakos/settings';
import type { RedisOptions } from 'ioredis';
import type { Endpoint } from './address.ts';
import { demandsLogin } from './check-server.ts';
import type { Credentials } from './credentials.ts';

/**
 * Chooses the login, the TLS options, the IP family and the protocol version for each attempt to connect. Call `apply` before an attempt, and
 * `learn` with the error of a failed one. Both change the options object of ioredis in place.
 */
export class AttemptSettings {
  /** The options of the client library, which reads them for each attempt. */
  readonly #options: RedisOptions;
  readonly #given: Pick<RedisOptions, 'family'> & Pick<Credentials, 'tls'>;
  #tls: ConnectionOptions | undefined;

  /** `onAnnounced` gets each address that a sentinel names. The last one before a connection is that of the primary. */
  constructor(options: RedisOptions, onAnnounced?: (server: Endpoint) => void) {
    const { family, natMap } = options;
    this.#options = options;
    this.#given = { tls: this.credentials.tls, family };
    if (!options.sentinels) return;
    // With sentinels, the host is not known in advance. ioredis passes the address of the primary through `natMap` right before it connects there, so
    // that hook sets the TLS server name.
    const translate = (key: string): Endpoint | null => {
      const mapped = (typeof natMap === 'function' ? natMap(key) : natMap?.[key]) ?? null;
      const colon = key.lastIndexOf(':');
      const server = mapped ?? { host: key.slice(0, colon), port: Number(key.slice(colon + 1)) };
      this.#name(server.host);
      onAnnounced?.(server);
      return mapped;
    };
    // Early versions of ioredis 5 know `natMap` only as an object, so the function also answers like one.
    options.natMap = new Proxy(translate, {
      get: (target, key) => (typeof key === 'string' && key.includes(':') ? translate(key) : Reflect.get(target, key)),
    });
  }

  /** The login and the TLS options of the last attempt. The constructor of ioredis has replaced the name of a TLS profile by its options. */
  get credentials(): Credentials {
    const { username, password, tls } = this.#options;
    return { login: { username, password }, tls: tls as ConnectionOptions | undefined };
  }

  /** Prepares the next attempt. Call it after the host is set. */
  apply({ login, tls = this.#given.tls }: Credentials): void {
    Object.assign(this.#options, login);
    this.#tls = tls;
    // With sentinels, `host` is not the host of the primary, so the certificate must not be checked against it.
    this.#name(this.#options.sentinels ? undefined : this.#options.host);
  }

  /**
   * Adjusts the settings after a failed attempt. Returns true if the next attempt tries another protocol, so the error need not be
   * reported yet.
   */
  learn(error: unknown): boolean {
    if (!Error.isError(error)) return false;
    const options = this.#options;
    // Node.js waits only 250 ms for each IP address of a name, except the last. If an address timed out, restrict the next attempt to that address's
    // family (IPv4 or IPv6). Node.js then tries a single address for the whole timeout.
    const attempts: readonly { code?: string; address?: string }[] =
      error instanceof AggregateError ? error.errors : [];
    const abandoned = attempts.find(({ code }) => code === 'ETIMEDOUT')?.address;
    options.family = abandoned === undefined ? this.#given.family : abandoned.includes(':') ? 6 : 4;
    // A Valkey 9 server without HELLO answers NOAUTH instead of "unknown command", so ioredis does not fall back to RESP2 by itself.
    const { name = 'hello' } = (error as { command?: { name?: string } }).command ?? {};
    if (name === 'hello' && demandsLogin(error) && options.password && options.protocol !== 2) {
      options.protocol = 2;
      return true;
    }
    return false;
  }

  /** Sets the TLS server name (SNI). Node.js checks the certificate against the host, but does not send a server name by itself. */
  #name(host = ''): void {
    const servername = this.#tls?.servername ?? serverNameOf(host);
    if (this.#tls) this.#options.tls = { ...this.#tls, ...(servername !== undefined && { servername }) };
  }
}
