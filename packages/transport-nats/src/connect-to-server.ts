import { setTimeout as delay } from 'node:timers/promises';
import { connect, type NatsConnectionImpl, type NodeConnectionOptions } from '@nats-io/transport-node';
import { TransportError } from '@paxakos/core/contracts';
import type { BusConnection } from './bus-connection.ts';
import { ignoreClockSteps } from './ignore-clock-steps.ts';
import { reconnectIfSilent } from './reconnect-if-silent.ts';
import { withSocketCleanup } from './with-socket-cleanup.ts';

/** The defaults for connections that this transport creates. The application can override them. */
const defaults: NodeConnectionOptions = {
  name: 'paxakos',
  maxReconnectAttempts: -1,
  ignoreAuthErrorAbort: true,
  reconnectTimeWait: 100,
  reconnectJitter: 200,
  reconnectJitterTLS: 200,
  pingInterval: 1_000,
  timeout: 3_000,
  noEcho: true,
};

const maxPingOutDefault = 3;
const retryMs = 100;

/**
 * Connects to a server. Retries for up to `timeMsMax` milliseconds, but stops early on a permanent error. If it fails, rejects with a
 * `TransportError` that contains the reason.
 */
export async function connectToServer(
  client: NodeConnectionOptions,
  timeMsMax: number,
  signal: AbortSignal,
): Promise<BusConnection> {
  const end = performance.now() + timeMsMax;
  for (;;) {
    try {
      const timeout = Math.max(1, Math.min(client.timeout ?? 3_000, end - performance.now()));
      const connection = await withSocketCleanup((current) => connect(optionsOf(client, timeout, current)), signal);
      ignoreClockSteps(connection);
      void reconnectIfSilent(connection, client.maxPingOut ?? maxPingOutDefault);
      return connection;
    } catch (cause) {
      if (signal.aborted) throw new TransportError('the transport was closed while it was opening');
      const final = finalReason(cause, client);
      if (final !== undefined) throw new TransportError(final, { cause });
      if (performance.now() + retryMs > end) throw unreachable(client, timeMsMax, cause);
      await delay(retryMs, undefined, { signal }).catch(() => {});
    }
  }
}

function optionsOf(
  client: NodeConnectionOptions,
  timeout: number,
  current: () => AbortSignal | undefined,
): NodeConnectionOptions {
  const { tls } = client;
  // If an attempt fails, all its sockets must be destroyed. Usually, the client first opens a plain socket, which
  // `withSocketCleanup` finds and destroys, and the TLS connection ends with it. With `handshakeFirst`, `tls.connect` opens the
  // socket, and `withSocketCleanup` cannot find it. So `tls.connect` receives an abort signal. If this signal were already
  // aborted, `tls.connect` would ignore it, so `current` throws in that case.
  //
  // Without `handshakeFirst`, the sockets must not receive the signal. The client may remove the `error` listener of a socket
  // before the socket has closed. An `error` event would then end the process.
  const options = { ...defaults, ...client, timeout, maxPingOut: Number.MAX_SAFE_INTEGER };
  if (!tls?.handshakeFirst) return options;
  const withSignal = {
    ...tls,
    get signal(): AbortSignal | undefined {
      return current();
    },
  };
  return { ...options, tls: withSignal };
}

/**
 * Destroys the socket of a connection that this transport has created. The client does not always do this itself: it overlooks a
 * socket that is still connecting, and on a dead connection it first waits until its last bytes are sent.
 */
export function discardSocket(bus: BusConnection): void {
  (bus as unknown as NatsConnectionImpl).protocol.transport.discard();
}

const tlsCodes = /\b(ERR_(TLS|SSL|OSSL)\w*|CERT_\w+|UNABLE_TO_\w+|SELF_SIGNED\w*|DEPTH_ZERO\w*)|does not support 'tls'/;

/**
 * Returns the reason why no further attempt can succeed. Returns `undefined` if an attempt may succeed, for example because the
 * server is still starting.
 */
function finalReason(cause: unknown, client: NodeConnectionOptions): string | undefined {
  const text = describeCauses(cause);
  const at = addressOf(client);
  if (/AuthorizationError|AuthenticationExpired|NKeysError|(^|; )\w*Error: nkeys?\b/.test(text)) {
    return `the NATS server at ${at} refused the credentials: check user and pass, token, or authenticator`;
  }
  if (client.tls && /doesn't exist|ENOENT|EACCES/.test(text)) {
    return `a file listed in tls cannot be read (${firstLine(text)}): check tls.caFile, tls.certFile and tls.keyFile`;
  }
  if (tlsCodes.test(text)) {
    const remedy =
      'set tls.ca or tls.caFile to its certificate authority, or leave out tls if the server does not offer it';
    return `no trusted TLS connection to the NATS server at ${at}: ${remedy} (${firstLine(text)})`;
  }
  if (/InvalidArgumentError|TypeError/.test(text))
    return `the NATS client does not accept these options: ${firstLine(text)}`;
  return undefined;
}

function unreachable(client: NodeConnectionOptions, timeMsMax: number, cause: unknown): TransportError {
  const why = firstLine(describeCauses(cause));
  const { tls } = client;
  // If a server requires a client certificate and gets none, it closes the connection without saying why.
  const isEnded = !/ENOTFOUND|EAI_AGAIN|ECONNREFUSED/.test(why);
  const lacksCertificate = isEnded && tls && tls.cert === undefined && tls.certFile === undefined;
  const also = lacksCertificate ? ', or set tls.certFile and tls.keyFile if it requires a certificate' : '';
  return new TransportError(
    `no NATS server answered at ${addressOf(client)} within ${timeMsMax} ms (${why}): start it, or check the servers option${also}`,
    { cause },
  );
}

function addressOf({ servers, port }: NodeConnectionOptions): string {
  if (servers === undefined || servers.length === 0) return `127.0.0.1:${port ?? 4222}`;
  return typeof servers === 'string' ? servers : servers.join(', ');
}

function describeCauses(error: unknown): string {
  const parts: string[] = [];
  for (let each = error; each instanceof Error && parts.length < 5; each = each.cause) {
    parts.push(`${each.name}: ${each.message} ${(each as NodeJS.ErrnoException).code ?? ''}`.trim());
  }
  return parts.join('; ') || String(error);
}

function firstLine(text: string): string {
  return text.split('\n', 1)[0] as string;
}
