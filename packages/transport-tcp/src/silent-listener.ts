import { realTime } from '@paxakos/core/plugin-kit';
import type { TcpConnection } from './tcp-connection.ts';

/** How long to wait for the listener's greeting before sending a probe, and then for the listener to close the connection, in milliseconds. */
const probeTimeoutMs = 500;

/**
 * The probe for a listener that does not greet. A paxakos node reads these bytes as two empty frames, and skips them. A TLS or HTTP server reads them
 * as a malformed request.
 */
const probe = new Uint8Array(8);

/**
 * Diagnoses a listener that accepts a connection but never greets. Call the returned function once the connection is closed: it describes the
 * setting that is probably wrong, or returns `undefined`. A listener that happens to shut down at that moment looks the same, so one result is
 * no proof.
 */
export function watchSilence(connection: TcpConnection, isTls: boolean): () => string | undefined {
  const { socket } = connection;
  const isSilent = (): boolean => connection.firstBytes === undefined;
  let timer: NodeJS.Timeout | undefined;
  let expectsEndUntil = 0;
  const expectEnd = (): void => {
    expectsEndUntil = realTime.now() + probeTimeoutMs;
  };
  const probeIfSilent = (): void => {
    if (!isSilent()) return;
    socket.write(probe);
    expectEnd();
  };
  // In TLS 1.3, the caller's handshake succeeds before the listener has checked the caller's certificate. So a listener that closes the connection
  // right afterwards has probably refused that certificate.
  if (isTls) socket.once('secureConnect', expectEnd);
  else
    socket.once('connect', () => {
      timer = realTime.setTimeout(probeIfSilent, probeTimeoutMs).unref();
    });
  return () => {
    realTime.clearTimeout(timer);
    if (!isSilent() || realTime.now() > expectsEndUntil) return undefined;
    return isTls
      ? 'the other side does not trust the certificate of this node: issue it for servers and clients, by an authority in tls.ca of all nodes'
      : 'the other side expects TLS, or is not a paxakos node: set tls on all nodes, or correct the address';
  };
}
