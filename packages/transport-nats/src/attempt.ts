import type { Socket } from 'node:net';
import type { NodeConnectionOptions } from '@nats-io/transport-node';
import { CertificateCheck, type TlsCertificates } from '@paxakos/settings/internal/certificates';
import { tlsFor } from './tls-settings.ts';
import { withSocketCleanup } from './with-socket-cleanup.ts';

/** Maps the error of a failed attempt to the certificates that the attempt used. The files may have changed by the time the error is explained. */
const usedCertificates = new WeakMap<object, TlsCertificates>();

/** Returns what is wrong with the certificates that this node has used in a failed attempt, or `undefined`. */
export function certificateProblemOf(error: unknown): string | undefined {
  const used = usedCertificates.get(error as object);
  return used && new CertificateCheck(used).problem();
}

/**
 * Makes one attempt to connect to one server, whose certificate must contain one of `names`. `work` receives the TLS options for the
 * attempt. If it fails or `signal` is aborted, no socket stays open.
 */
export function attempt<Connection extends { close(): Promise<void> }>(
  { tls }: NodeConnectionOptions,
  names: readonly string[],
  signal: AbortSignal,
  work: (options: Pick<NodeConnectionOptions, 'tls'>) => Promise<Connection>,
): Promise<Connection> {
  // Sets the host name on a plain socket. Even without the `tls` option, the NATS client begins TLS if the server offers it, and Node.js then checks
  // the server's certificate against the socket's `_host`.
  const name = (socket: Socket): unknown => Object.assign(socket, { _host: names[0] });
  const connect = async (current: () => AbortSignal | undefined): Promise<Connection> => {
    if (!tls) return work({});
    const settings = await tlsFor(tls, names);
    current();
    // Usually, the client first opens a plain socket, which `withSocketCleanup` finds and destroys, and the TLS connection ends with it.
    // With `handshakeFirst`, `tls.connect` opens the socket, and `withSocketCleanup` cannot find it. So `tls.connect` receives an abort
    // signal. If this signal were already aborted, `tls.connect` would ignore it, so `current` throws in that case.
    //
    // Without `handshakeFirst`, the sockets must not receive the signal. The client may remove the `error` listener of a socket before the
    // socket has closed. An `error` event would then end the process.
    if (tls.handshakeFirst) Object.defineProperty(settings, 'signal', { enumerable: true, get: current });
    return work({ tls: settings }).catch((error: unknown) => {
      if (Error.isError(error)) usedCertificates.set(error, settings);
      throw error;
    });
  };
  return withSocketCleanup(connect, signal, name);
}
