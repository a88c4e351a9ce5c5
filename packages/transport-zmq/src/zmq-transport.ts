/// <reference lib="esnext.disposable" preserve="true" />
import {
  InvalidError,
  type NodeId,
  type NodeInfo,
  type Transport,
  TransportError,
  type TransportTrouble,
} from '@paxakos/core/contracts';
import { TroubleReporter } from '@paxakos/core/plugin-kit';
import type { Pull, SocketOptions } from 'zeromq';
import { batchBytesMax, batchFramesMax } from './batch.ts';
import { checkIpcFree, type Deliver, ListeningSocket } from './listening-socket.ts';
import { PeerConnection, type PeerConnectionOptions } from './peer-connection.ts';
import { allEnded } from './read-events.ts';
import { proveSender, SenderCheck } from './sender-check.ts';
import { closeZapDomain, openZapDomain, zmqContext } from './zmq-context.ts';
import {
  checkOwnKey,
  type ResolvedZmqOptions,
  resolveOptions,
  type ZmqTransportOptions,
} from './zmq-transport-options.ts';

/** A transport over ZeroMQ. */
export interface ZmqTransport extends Transport, AsyncDisposable {
  /**
   * The endpoint at which the transport listens. If `bind` ends with `:*`, the endpoint contains the actual port. Undefined
   * unless the transport is open.
   */
  readonly endpoint: string | undefined;
}

/**
 * Creates a transport over ZeroMQ, with TCP or IPC. It needs no server, because each node listens for connections and connects directly to
 * the peers it sends to.
 *
 * A frame is sent immediately if the connection is free. Otherwise, it waits, and is then sent together with other waiting frames. Each
 * peer's queue is limited in both frame count and total size. If `open` cannot listen at its endpoint, it rejects with a `TransportError`
 * (`PAXAKOS_TRANSPORT`) that names the endpoint.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is invalid. The message names the option.
 * @example
 * ```ts
 * const transport = zmqTransport({ bind: 'tcp://0.0.0.0:7000' });
 * ```
 */
export function zmqTransport(options: ZmqTransportOptions = {}): ZmqTransport {
  return new Zmq(resolveOptions(options));
}

/** The largest `heartbeatTimeToLive` that the ZeroMQ protocol allows, in ms. */
const heartbeatTimeToLiveMax = 6_553_599;

/** The minimum time between two rounds of early connection attempts, in ms. Anyone who can connect to this node can cause a round. */
const earlyRetryMs = 100;

class Zmq implements ZmqTransport {
  readonly frameBytesMax: number;
  readonly #options: ResolvedZmqOptions;
  readonly #trouble = new TroubleReporter();
  readonly #connections = new Map<NodeId, PeerConnection>();
  #self: NodeId | undefined;
  #listeningSocket: ListeningSocket | undefined;
  #domain: string | undefined;
  #sweeper: NodeJS.Timeout | undefined;
  #earlyRetry: NodeJS.Timeout | undefined;
  #isEarlyRetryDue = false;
  #opening: Promise<void> | undefined;
  #closing: Promise<void> | undefined;

  constructor(options: ResolvedZmqOptions) {
    this.#options = options;
    this.frameBytesMax = options.frameBytesMax;
  }

  get endpoint(): string | undefined {
    return this.#listeningSocket?.endpoint;
  }

  onTrouble(listener: (trouble: TransportTrouble) => void): void {
    this.#trouble.listener = listener;
  }

  open(self: NodeInfo, deliver: Deliver): Promise<void> {
    if (this.#opening !== undefined || this.#closing !== undefined) {
      return Promise.reject(new TransportError('this transport has already been opened or closed: create a new one'));
    }
    this.#opening = this.#open(self, deliver).catch(async (error: unknown) => {
      await this.#closeZapDomain();
      throw error;
    });
    return this.#opening;
  }

  send(receivers: readonly NodeInfo[], frame: Uint8Array): void {
    if (this.#listeningSocket === undefined) return;
    for (const receiver of receivers) this.#sendTo(receiver, frame);
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #open(self: NodeInfo, deliver: Deliver): Promise<void> {
    const { addressOf, bind = addressOf(self) ?? self.address, curve, frameBytesMax, peerIdleMs } = this.#options;
    if (bind === undefined) throw new InvalidError('bind', bind, `set it, or the address of node "${self.id}"`);
    await checkIpcFree(bind);
    const options: SocketOptions<Pull> = {
      ...this.#common(),
      ipv6: bind.includes('['),
      // A part contains one frame, several frames, or their lengths. Encryption adds 33 bytes.
      maxMessageSize: Math.max(frameBytesMax, batchBytesMax, 4 * batchFramesMax) + 64,
    };
    if (curve !== undefined) {
      checkOwnKey(curve, self.id);
      this.#domain = await openZapDomain((key) => Object.values(curve.peers).includes(key));
      const { secretKey: curveSecretKey } = curve;
      Object.assign(options, { curveServer: true, curveSecretKey, zapDomain: this.#domain, zapEnforceDomain: true });
    }
    if (this.#closing !== undefined) throw new TransportError('the transport was closed while it was opening');
    const listeningSocket = new ListeningSocket(bind, options, this.#trouble, curve && new SenderCheck(curve));
    listeningSocket.onAccept = () => this.#retryEarly();
    this.#self = self.id;
    this.#listeningSocket = listeningSocket;
    this.#sweeper = setInterval(() => this.#closeUnused(), peerIdleMs).unref();
    void listeningSocket.receiveAll(deliver);
  }

  async #close(): Promise<void> {
    const ended = [...this.#connections.values()].map((connection) => connection.close());
    if (this.#listeningSocket !== undefined) ended.push(this.#listeningSocket.close());
    this.#connections.clear();
    this.#listeningSocket = undefined;
    clearInterval(this.#sweeper);
    clearTimeout(this.#earlyRetry);
    this.#trouble.close();
    await this.#opening?.catch(() => {});
    await allEnded(ended);
    await this.#closeZapDomain();
  }

  async #closeZapDomain(): Promise<void> {
    const domain = this.#domain;
    this.#domain = undefined;
    if (domain !== undefined) await closeZapDomain(domain);
  }

  #sendTo(receiver: NodeInfo, frame: Uint8Array): void {
    const { id } = receiver;
    if (id === this.#self) return;
    if (frame.byteLength > this.frameBytesMax) {
      this.#trouble.dropped(
        id,
        1,
        `a frame of ${frame.byteLength} bytes is larger than frameBytesMax, ${this.frameBytesMax}`,
      );
      return;
    }
    const endpoint = this.#addressOf(receiver);
    const known = this.#connections.get(id);
    if (endpoint === undefined) this.#trouble.dropped(id, 1, 'the peer has no address');
    else if (known?.endpoint === endpoint) known.send(frame);
    else this.#connect(id, endpoint, known).send(frame);
  }

  #addressOf(receiver: NodeInfo): string | undefined {
    try {
      return this.#options.addressOf(receiver);
    } catch {
      return undefined;
    }
  }

  #connect(id: NodeId, endpoint: string, outdated: PeerConnection | undefined): PeerConnection {
    if (outdated !== undefined) this.#disconnect(id, outdated);
    else if (this.#connections.size >= this.#options.peersMax) this.#evictOne();
    const connection = new PeerConnection(
      id,
      endpoint,
      () => this.#connectionOptions(id),
      this.#options,
      this.#trouble,
    );
    this.#connections.set(id, connection);
    return connection;
  }

  /** Retries the connections that are down. An incoming connection may come from a restarted peer, which now waits for answers. */
  #retryEarly(): void {
    this.#isEarlyRetryDue = this.#earlyRetry !== undefined;
    if (this.#isEarlyRetryDue) return;
    this.#earlyRetry = setTimeout(() => {
      this.#earlyRetry = undefined;
      if (this.#isEarlyRetryDue) this.#retryEarly();
    }, earlyRetryMs).unref();
    for (const connection of this.#connections.values()) connection.retryNow();
  }

  #connectionOptions(id: NodeId): PeerConnectionOptions {
    const { curve, reconnectMs, reconnectMsMax, heartbeatMs, heartbeatMsMax } = this.#options;
    const socket: PeerConnectionOptions['socket'] = {
      ...this.#common(),
      reconnectInterval: reconnectMs,
      reconnectMaxInterval: Math.max(reconnectMs, reconnectMsMax),
      connectTimeout: heartbeatMsMax,
      // Only the sending end of a connection sends probes, and tells the receiving end how long to wait for them. The receiving
      // end must not send any: ZeroMQ aborts the process if it probes a lost connection from which it has not read all data
      // (libzmq issue 4364).
      heartbeatInterval: heartbeatMs,
      heartbeatTimeout: heartbeatMsMax,
      heartbeatTimeToLive: Math.min(heartbeatMsMax, heartbeatTimeToLiveMax),
    };
    if (curve === undefined) return { socket };
    const curveServerKey = Object.hasOwn(curve.peers, id) ? curve.peers[id] : undefined;
    if (curveServerKey === undefined)
      throw new TransportError(`curve.peers has no key for node "${id}": add its public key`);
    const { publicKey: curvePublicKey, secretKey: curveSecretKey } = curve;
    return {
      socket: { ...socket, curveServerKey, curvePublicKey, curveSecretKey },
      proof: proveSender(this.#self as NodeId, curveSecretKey, curveServerKey),
    };
  }

  #common() {
    const { heartbeatMsMax } = this.#options;
    return {
      context: zmqContext(),
      linger: 0,
      handshakeInterval: heartbeatMsMax,
    };
  }

  /** Closes the connections that have not been used since the last call. */
  #closeUnused(): void {
    for (const [id, connection] of this.#connections) {
      if (connection.used) connection.used = false;
      else this.#disconnect(id, connection);
    }
  }

  #evictOne(): void {
    const connections = [...this.#connections];
    const [id, connection] = connections.find(([, { used }]) => !used) ?? connections[0] ?? [];
    if (id !== undefined && connection !== undefined) this.#disconnect(id, connection);
  }

  #disconnect(id: NodeId, connection: PeerConnection): void {
    void connection.close();
    this.#connections.delete(id);
  }
}
