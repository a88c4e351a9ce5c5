import type { Socket } from 'node:net';
import type { NodeId, Transport } from '@paxakos/core/contracts';
import type { TroubleReporter } from '@paxakos/core/plugin-kit';
import { TcpConnection } from './tcp-connection.ts';
import { TcpGreeting } from './tcp-greeting.ts';
import type { CheckedTcpOptions } from './tcp-transport-options.ts';
import { TlsCredentials } from './tls-credentials.ts';

type OpenArguments = Parameters<Transport['open']>;

/** The state that the incoming and the outgoing connections of an open transport share. */
export class TcpContext {
  readonly options: CheckedTcpOptions;
  readonly trouble: TroubleReporter;
  readonly self: NodeId;
  readonly credentials: TlsCredentials | undefined;
  readonly greeting: TcpGreeting;
  /** All connections whose sockets are not closed yet. */
  readonly connections: Set<TcpConnection> = new Set();
  /** The address at which this node listens, with the actual port. */
  address: string | undefined;
  /** Explains why other machines cannot reach this node, if it listens on loopback. */
  loopbackProblem: string | undefined;
  readonly #deliver: OpenArguments[1];

  constructor(options: CheckedTcpOptions, trouble: TroubleReporter, ...[{ id }, deliver, cluster]: OpenArguments) {
    this.options = options;
    this.trouble = trouble;
    this.self = id;
    this.credentials = options.tls && new TlsCredentials(options.tls);
    const { key, insecure = false, silenceMs } = options;
    this.greeting = new TcpGreeting({
      self: id,
      cluster,
      key,
      isKeyOptional: insecure,
      silenceMs,
      credentials: this.credentials,
    });
    this.#deliver = deliver;
  }

  /** Returns a connection over a new socket. */
  add(socket: Socket): TcpConnection {
    const connection = new TcpConnection(socket, this.options);
    this.connections.add(connection);
    void connection.closed.then(() => this.connections.delete(connection));
    return connection;
  }

  /** Sends a frame, or reports that it is dropped. */
  send(connection: TcpConnection, to: NodeId, frame: Uint8Array): void {
    if (!connection.send(frame)) this.trouble.dropped(to, 1, 'the peer does not read its frames fast enough');
  }

  /** Delivers a frame to core. Passes the sender's id only with TLS, because only a certificate proves that id. */
  deliver(frame: Uint8Array, from: NodeId): void {
    this.#deliver(frame, this.credentials === undefined ? undefined : from);
  }
}
