import { setTimeout as delay } from 'node:timers/promises';
import {
  AuthorizationError,
  connect,
  type NatsConnection,
  type NodeConnectionOptions,
  UserAuthenticationExpiredError,
} from '@nats-io/transport-node';
import { TransportError } from '@paxakos/core/contracts';
import { escapeText, readHost } from '@paxakos/settings';
import { plusRemedy, strayQuotesRemedy } from '@paxakos/settings/internal';
import { attempt, certificateProblemOf } from './attempt.ts';
import type { BusConnection } from './bus-connection.ts';
import { guardReconnections, isPatchable } from './guard-reconnections.ts';
import { ignoreClockSteps } from './ignore-clock-steps.ts';
import type { OpenLimit } from './open-limit.ts';
import { reconnectIfSilent } from './reconnect-if-silent.ts';

/** The defaults for connections that this transport creates. The application can override them. */
const defaults: NodeConnectionOptions = {
  name: 'paxakos',
  maxReconnectAttempts: -1,
  ignoreAuthErrorAbort: true,
  reconnectTimeWait: 100,
  reconnectJitter: 200,
  reconnectJitterTLS: 200,
  pingInterval: 1_000,
  noEcho: true,
};

const maxPingOutDefault = 3;
const timeoutDefault = 3_000;
const retryMs = 100;

/**
 * Connects to a server. Retries until `limit` ends, but stops early on a permanent error. If it fails, rejects with a
 * `TransportError` that contains the reason. `onRefusal` receives the reason if a setting makes a later reconnection fail.
 */
export async function connectToServer(
  client: NodeConnectionOptions,
  limit: OpenLimit,
  signal: AbortSignal,
  onRefusal: (reason: string) => void,
): Promise<BusConnection> {
  for (;;) {
    try {
      const connection = await connectToAny(client, limit.leftMs, signal);
      if (!isPatchable(connection)) return connection;
      guardReconnections(connection.protocol, client, signal, (cause, server) => {
        // Skip a refused login, which `ConnectionMonitor` reports from the status events of the connection.
        const reason = isRefusedLogin(cause)
          ? undefined
          : (finalReason(cause, client, server) ?? certificateReason(cause, server));
        if (reason !== undefined) onRefusal(reason);
      });
      ignoreClockSteps(connection.protocol);
      void reconnectIfSilent(connection, client.maxPingOut ?? maxPingOutDefault);
      return connection;
    } catch (cause) {
      if (signal.aborted) throw new TransportError('the transport was closed while it was opening');
      const final = finalReason(cause, client);
      if (final !== undefined) throw new TransportError(final, { cause, isRefusal: isBadLogin(cause) });
      if (limit.leftMs < retryMs) throw unreachable(client, limit.msMax, cause);
      await delay(retryMs, undefined, { signal }).catch(() => {});
    }
  }
}

/**
 * Tries each server once, and rejects with the last error. The NATS client gets one server at a time, because the TLS options depend on the
 * server.
 */
async function connectToAny(
  client: NodeConnectionOptions,
  leftMs: number,
  signal: AbortSignal,
): Promise<NatsConnection> {
  const given = [client.servers ?? []].flat();
  const first = client.noRandomize === true ? 0 : Math.floor(Math.random() * given.length);
  const servers = given.length === 0 ? [undefined] : [...given.slice(first), ...given.slice(0, first)];
  const { timeout = timeoutDefault } = client;
  const rest = Math.max(1, Math.min(timeout, leftMs));
  let last: unknown;
  for (const server of servers) {
    try {
      const open = (hosts: readonly string[], more: NodeConnectionOptions): Promise<NatsConnection> =>
        attempt(client, hosts, signal, (tls) => connect({ ...defaults, ...client, ...tls, ...more }));
      const own = { maxPingOut: Number.MAX_SAFE_INTEGER, ...(server !== undefined && { servers: server }) };
      const connection = await open([hostOf(server)], { ...own, timeout: rest });
      if (!isPatchable(connection))
        return await connection.close().then(() => open([server, ...given].map(hostOf), { timeout }));
      connection.protocol.options.timeout = timeout;
      for (const other of given) if (other !== server) connection.protocol.servers.addServer(other);
      return connection;
    } catch (cause) {
      last = cause;
    }
  }
  throw last;
}

/** Returns the host of a server's address. The NATS client also accepts an IPv6 address without brackets, which `readHost` does not. */
export function hostOf(server = '127.0.0.1'): string {
  const [hostAndPort = ''] = server.replace(/^nats:\/\//, '').split('/', 1);
  return readHost(hostAndPort)?.host ?? hostAndPort;
}

/** The classes are the API of the NATS client. Their names also match the errors of another copy of that client. */
const isRefusedLogin = (cause: unknown): boolean =>
  causesOf(cause).some(
    (each) => each instanceof AuthorizationError || each instanceof UserAuthenticationExpiredError,
  ) || /AuthorizationError|AuthenticationExpired/.test(describeCauses(cause));

/** Returns true if the server has refused the login, or if the NATS client has rejected a malformed NKey. */
function isBadLogin(cause: unknown): boolean {
  return isRefusedLogin(cause) || /NKeysError|(^|; )\w*Error: nkeys?\b/.test(describeCauses(cause));
}

/**
 * Destroys the socket of a connection that this transport has created. The client does not always do this itself: it overlooks a
 * socket that is still connecting, and on a dead connection it first waits until its last bytes are sent.
 */
export function discardSocket(bus: BusConnection): void {
  if (isPatchable(bus)) bus.protocol.transport.discard();
}

const tlsCodes = /\b(ERR_(TLS|SSL|OSSL)\w*|CERT_\w+|UNABLE_TO_\w+|SELF_SIGNED\w*|DEPTH_ZERO\w*)|does not support 'tls'/;

/**
 * Returns the reason why no further attempt can succeed. Returns `undefined` if an attempt may succeed, for example because the
 * server is still starting.
 */
function finalReason(cause: unknown, client: NodeConnectionOptions, at = addressOf(client)): string | undefined {
  const text = describeCauses(cause);
  if (text.includes('the authenticator threw')) return `${firstLine(text)}: check the authenticator option`;
  if (isBadLogin(cause)) {
    const hint = strayQuotesRemedy({ user: client.user, password: client.pass, token: client.token });
    return `the NATS server at ${at} refused the credentials: check user and pass, token, or authenticator${hint}`;
  }
  if (client.tls && /(ENOENT|EACCES|EISDIR): /.test(text)) {
    return `a file listed in tls cannot be read (${firstLine(text)}): check tls.caFile, tls.certFile and tls.keyFile${plusRemedy(client.tls.caFile)}`;
  }
  if (text.includes('ERR_TLS_CERT_ALTNAME_INVALID')) {
    const remedy = 'use a name that the certificate contains, or issue one for this name or IP address';
    return `the NATS server at ${at} has a certificate for another name: ${remedy} (${firstLine(text)})`;
  }
  if (tlsCodes.test(text)) {
    const own = certificateReason(cause, at);
    if (own !== undefined) return own;
    if (/CERT_(HAS_EXPIRED|NOT_YET)/.test(text))
      return `the NATS server at ${at} has a certificate that is not valid now: renew it, and check the clocks (${firstLine(text)})`;
    const remedy =
      'set tls.ca or tls.caFile to its certificate authority, or leave out tls if the server does not offer it';
    return `no trusted TLS connection to the NATS server at ${at}: ${remedy}${/ERR_SSL[\w/]*_ALERT_/.test(text) ? certificateRemedy(client) : ''} (${firstLine(text)})`;
  }
  if (/InvalidArgumentError|TypeError/.test(text))
    return `the NATS client does not accept these options: ${firstLine(text)}`;
  return undefined;
}

/** Matches the errors that this node's certificate cannot have caused: they occur before the server sees it, or concern the server's certificate. */
const beforeOwnCertificate = /ENOTFOUND|EAI_AGAIN|ECONNREFUSED|UNREACH|UNABLE_TO_|SELF_SIGNED|does not support 'tls'/;

/**
 * Returns the reason for a failed attempt if this node's certificates are unusable. The server closes such a connection without an explanation.
 * The caller still retries, because the server may not require a client certificate at all, and may just be restarting.
 */
function certificateReason(cause: unknown, at: string): string | undefined {
  const text = describeCauses(cause);
  const problem = beforeOwnCertificate.test(text) ? undefined : certificateProblemOf(cause);
  return problem && `no TLS connection to the NATS server at ${at}: ${problem} (${firstLine(text)})`;
}

function certificateRemedy({ tls }: NodeConnectionOptions): string {
  const lacksCertificate = tls && tls.cert === undefined && tls.certFile === undefined;
  return lacksCertificate ? ', or set tls.certFile and tls.keyFile if it requires a certificate' : '';
}

function unreachable(client: NodeConnectionOptions, timeMsMax: number, cause: unknown): TransportError {
  const own = certificateReason(cause, addressOf(client));
  if (own !== undefined) return new TransportError(own, { cause });
  const why = firstLine(describeCauses(cause));
  // If a server requires a client certificate and gets none, it closes the connection without saying why.
  const isEnded = !/ENOTFOUND|EAI_AGAIN|ECONNREFUSED/.test(why);
  const also = isEnded ? certificateRemedy(client) : '';
  return new TransportError(
    `no NATS server answered at ${addressOf(client)} within ${timeMsMax} ms (${why}): start it, or check the servers option${also}`,
    { cause },
  );
}

function addressOf({ servers, port }: NodeConnectionOptions): string {
  if (servers === undefined || servers.length === 0) return `127.0.0.1:${port ?? 4222}`;
  return typeof servers === 'string' ? servers : servers.join(', ');
}

/** Returns an error and its first causes. */
function causesOf(error: unknown): readonly NodeJS.ErrnoException[] {
  const causes: Error[] = [];
  for (let each = error; Error.isError(each) && causes.length < 5; each = each.cause) causes.push(each);
  return causes;
}

function describeCauses(error: unknown): string {
  const parts = causesOf(error).map(({ name, message, code }) => `${name}: ${message} ${code ?? ''}`.trim());
  return parts.join('; ') || String(error);
}

function firstLine(text: string): string {
  return escapeText(text.split('\n', 1)[0] as string, 400);
}
