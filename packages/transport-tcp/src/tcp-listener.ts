import { createServer, type Server, type Socket } from 'node:net';
import { createServer as createTlsServer, type TLSSocket, type Server as TlsServer } from 'node:tls';
import type { NodeId } from '@paxakos/core/contracts';
import { showText } from '@paxakos/settings';
import { outdatedCode } from './failure.ts';
import { listenAt } from './listen-at.ts';
import type { Endpoint } from './parse-endpoint.ts';
import type { TcpConnection } from './tcp-connection.ts';
import type { TcpContext } from './tcp-context.ts';

/**
 * The maximum number of connections that have not greeted yet. At this limit, a new one closes the oldest, so idle connections cannot block the
 * port.
 */
const ungreetedMax = 256;

/** The maximum number of connections that have greeted. */
const callersMax = 16_384;

/** The maximum number of connections with the same node id. Core must receive the frames of a duplicate process, so that it can stop that process. */
const connectionsPerIdMax = 2;

/** The first bytes of a TLS handshake. */
const tlsStart = Uint8Array.of(0x16, 0x03);

/**
 * Accepts the connections of other nodes.
 *
 * Anyone can reach the port, so a new socket counts as ungreeted until its TLS handshake and its greeting have succeeded. Only then is it stored
 * under the caller's id, and only then are its frames delivered. Both kinds of connections are limited in number.
 */
export class TcpListener {
  readonly #context: TcpContext;
  readonly #onCaller: (id: NodeId) => void;
  readonly #server: Server;
  /** The sockets that have not greeted yet, the oldest first. */
  readonly #ungreeted = new Set<Socket>();
  /** The sockets of the TLS handshakes in progress, by remote address and port. */
  readonly #handshakes = new Map<string, Socket>();
  /** The connections of each caller, the newest last. */
  readonly #callers = new Map<NodeId, readonly TcpConnection[]>();
  #count = 0;

  /** `onCaller` is called if a node has connected. */
  constructor(context: TcpContext, onCaller: (id: NodeId) => void) {
    this.#context = context;
    this.#onCaller = onCaller;
    const { credentials, options } = context;
    if (credentials === undefined) {
      this.#server = createServer((socket) => this.#accept(socket));
      return;
    }
    const checks = { requestCert: true, rejectUnauthorized: true, handshakeTimeout: options.silenceMs };
    this.#server = createTlsServer({ ...credentials.current, ...checks }, (socket) => {
      const plain = this.#handshakes.get(remoteOf(socket));
      if (plain !== undefined) this.#ungreeted.delete(plain);
      this.#accept(socket);
    });
    this.#server.on('connection', (socket: Socket) => this.#beginHandshake(socket));
    this.#server.on('tlsClientError', (_: Error, socket: TLSSocket) => {
      // Other failures are not reported, because any port scan causes them.
      if (socket.authorizationError)
        this.#refusedUngreeted(this.#explainCertificateError(String(socket.authorizationError)));
      socket.destroy();
    });
  }

  /** Begins to listen. Resolves to the actual endpoint. */
  async listen(endpoint: Endpoint): Promise<Endpoint> {
    const actual = await listenAt(this.#server, endpoint);
    // For example, the process may have run out of file descriptors. The server continues to listen.
    this.#server.on('error', ({ message }) => this.#refused(message));
    return actual;
  }

  /** Returns the newest connection that the node `id` has opened to this listener; `undefined` if there is none. */
  connectionOf(id: NodeId): TcpConnection | undefined {
    return this.#callers.get(id)?.at(-1);
  }

  /** Returns all connections under an id. There are two if two processes have this id, or if an old connection is dying. */
  connectionsOf(id: NodeId): readonly TcpConnection[] {
    return this.#callers.get(id) ?? [];
  }

  /** Uses the current certificates for new connections. */
  renewCertificates(): void {
    (this.#server as TlsServer).setSecureContext(this.#context.credentials?.current ?? {});
  }

  /** Stops listening, and closes the connections that have not greeted. Resolves once all connections are closed. */
  close(): Promise<void> {
    for (const socket of this.#ungreeted) socket.destroy();
    return new Promise((resolve) => this.#server.close(() => resolve()));
  }

  #beginHandshake(socket: Socket): void {
    const remote = remoteOf(socket);
    this.#handshakes.set(remote, socket);
    socket.once('close', () => this.#handshakes.get(remote) === socket && this.#handshakes.delete(remote));
    this.#addUngreeted(socket);
  }

  #addUngreeted(socket: Socket): void {
    const [oldest] = this.#ungreeted;
    if (oldest !== undefined && this.#ungreeted.size >= ungreetedMax) {
      this.#ungreeted.delete(oldest);
      oldest.destroy();
    }
    this.#ungreeted.add(socket);
    socket.once('close', () => this.#ungreeted.delete(socket));
  }

  #accept(socket: Socket): void {
    const connection = this.#context.add(socket);
    this.#addUngreeted(socket);
    this.#context.greeting.answer(connection, {
      onAccepted: (from, silenceMs) => this.#addCaller(from, silenceMs, connection),
      onRefused: (from, cause, reason) => {
        const origin = socket.remoteAddress === undefined ? '' : ` at ${socket.remoteAddress}`;
        this.#refused(cause);
        this.#context.trouble.refused(from, `a connection from ${showText(from)}${origin} was refused: ${reason}`);
      },
    });
    void connection.closed.then(() => {
      if (connection.firstBytes?.subarray(0, tlsStart.length).equals(tlsStart) === true)
        this.#refusedUngreeted('the caller uses TLS, and this node does not: set tls on all nodes');
    });
  }

  #addCaller(id: NodeId, silenceMs: number, connection: TcpConnection): void {
    if (this.#count >= callersMax) {
      connection.destroy({ reason: 'too many connections' });
      return this.#refused(`${callersMax} connections are open already`);
    }
    const all = [...(this.#callers.get(id) ?? []), connection];
    if (all.length > connectionsPerIdMax) all.shift()?.destroy({ reason: 'newer connections have the same id' });
    this.#ungreeted.delete(connection.socket);
    this.#callers.set(id, all);
    this.#count += 1;
    void connection.closed.then(() => this.#removeCaller(id, connection));
    connection.greeted(silenceMs, (frame) => this.#context.deliver(frame, id));
    this.#onCaller(id);
  }

  #removeCaller(id: NodeId, connection: TcpConnection): void {
    const others = this.#callers.get(id)?.filter((other) => other !== connection) ?? [];
    this.#count -= 1;
    if (others.length > 0) this.#callers.set(id, others);
    else this.#callers.delete(id);
  }

  /** Explains the code with which OpenSSL has refused the certificate of a caller. */
  #explainCertificateError(code: string): string {
    if (!outdatedCode.test(code))
      return `the certificate is not trusted (${code}): issue it for servers and clients, by an authority in tls.ca`;
    // OpenSSL gives the same code if a CA certificate of this node has expired, so check this node's own certificates first.
    const remedy = "renew it, and check the clocks. The caller's log has the date";
    return this.#context.credentials?.problem() ?? `the certificate is not valid now (${code}): ${remedy}`;
  }

  #refusedUngreeted(reason: string): void {
    this.#context.trouble.refused(undefined, `a connection was refused: ${reason}`);
  }

  #refused(reason: string): void {
    this.#context.trouble.dropped(undefined, 1, `a connection was refused: ${reason}`);
  }
}

function remoteOf({ remoteAddress, remotePort }: Socket): string {
  return `${remoteAddress} ${remotePort}`;
}
