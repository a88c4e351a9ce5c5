/// <reference lib="esnext.disposable" preserve="true" />
import {
  InvalidError,
  type NodeId,
  type NodeInfo,
  type OwnNode,
  type Transport,
  TransportError,
  type TransportTrouble,
} from '@paxakos/core/contracts';
import { TroubleReporter } from '@paxakos/core/plugin-kit';
import { escapeText, showText } from '@paxakos/settings';
import { keyRemedy } from '@paxakos/settings/internal/bus-access';
import type { Pull, SocketOptions } from 'zeromq';
import { batchBytesMax, batchFramesMax } from './batch.ts';
import { keyOf } from './curve-key-pair.ts';
import { checkedEndpoint, cleanEndpoint, isOnlyLocal } from './endpoint.ts';
import { writeHello } from './hello.ts';
import { descriptorsToOpen, lackOfDescriptors } from './lack-of-descriptors.ts';
import { checkIpcFree, type Deliver, ListeningSocket } from './listening-socket.ts';
import { PeerConnection, type PeerConnectionOptions, type PeerConnectionParts } from './peer-connection.ts';
import { PeerReports } from './peer-reports.ts';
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
 * (`PAXAKOS_TRANSPORT`) that names the endpoint. If it would listen beyond loopback without `curve` or `insecure`, it rejects with an
 * `InvalidError` (`PAXAKOS_INVALID`), unless `authenticated` wraps the transport.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is invalid. The message names the option.
 * @example
 * ```ts
 * const transport = zmqTransport({ bind: 'tcp://0.0.0.0:7000', curve: { publicKey, secretKey, peers } });
 * ```
 */
export function zmqTransport(options: ZmqTransportOptions = {}): ZmqTransport {
  return new Zmq(resolveOptions(options), undefined);
}

/**
 * Creates a transport for a bus address that lists the nodes. `listed` has their ids. `options.addressOf` looks a node up in that list, and falls
 * back to the node's own `address`.
 */
export function listedZmqTransport(options: ZmqTransportOptions, listed: readonly NodeId[]): ZmqTransport {
  return new Zmq(resolveOptions(options), listed);
}

const openRemedy = `${keyRemedy}. zmqTransport() takes the options curve and insecure, or the wrapper authenticated()`;

/** The largest `heartbeatTimeToLive` that the ZeroMQ protocol allows, in ms. */
const heartbeatTimeToLiveMax = 6_553_599;

/**
 * The minimum time between two calls of `retryNow` for all connections, in ms. Each incoming connection triggers these calls, so anyone who can
 * connect could otherwise cause a flood of attempts.
 */
const earlyRetryMs = 100;

/** The maximum number of connections to peers that are down. Each of them keeps trying, and clients that have left never return. */
const downMax = 256;

/** The ZeroMQ transport: one `ListeningSocket` for all incoming frames, and a `PeerConnection` for each receiver, created by the first `send`. */
class Zmq implements ZmqTransport {
  readonly frameBytesMax: number;
  readonly #options: ResolvedZmqOptions;
  readonly #listed: readonly NodeId[] | undefined;
  readonly #trouble = new TroubleReporter();
  readonly #connections = new Map<NodeId, PeerConnection>();
  #self: NodeId | undefined;
  #parts: PeerConnectionParts | undefined;
  #listeningSocket: ListeningSocket | undefined;
  #domain: string | undefined;
  #sweeper: NodeJS.Timeout | undefined;
  #earlyRetry: NodeJS.Timeout | undefined;
  #isEarlyRetryDue = false;
  #opening: Promise<void> | undefined;
  #closing: Promise<void> | undefined;

  constructor(options: ResolvedZmqOptions, listed: readonly NodeId[] | undefined) {
    this.#listed = listed;
    this.#options = options;
    this.frameBytesMax = options.frameBytesMax;
  }

  unopened(): Transport {
    return new Zmq(this.#options, this.#listed);
  }

  get endpoint(): string | undefined {
    return this.#listeningSocket?.endpoint;
  }

  onTrouble(listener: (trouble: TransportTrouble) => void): void {
    this.#trouble.listener = listener;
  }

  checkedAddress(node: NodeInfo): string | undefined {
    const used = this.#options.addressOf(node);
    const endpoint = checkedEndpoint(`address of ${showText(node.id)}`, used);
    // The bus address of this process lists the nodes, but that of a peer may omit `node`. Such a peer connects to `node.address`, so check that
    // address too.
    if (this.#listed !== undefined && node.address !== undefined)
      return checkedEndpoint(`address of ${showText(node.id)}`, node.address);
    // Normalise `node.address` only if the transport connects to it directly. A custom `addressOf` may give it any form, so it then stays unchanged.
    return used === node.address ? endpoint : node.address;
  }

  addressesOf(nodes: readonly NodeInfo[]): readonly NodeInfo[] {
    const all = nodes.concat(this.#listed?.map((id) => ({ id })) ?? []);
    // If the bus address lists the nodes, also return each node's own `address`. A peer whose list omits a node connects to that address.
    const found = this.#listed === undefined ? [] : [...nodes];
    for (const node of all) {
      const address = this.#addressOf(node);
      if (address !== undefined) found.push({ id: node.id, address });
    }
    return found;
  }

  async checkProtection(self: NodeInfo): Promise<void> {
    const { curve, insecure } = this.#options;
    if (curve !== undefined || insecure) return;
    const bind = this.#ownEndpoint(self);
    if (isOnlyLocal(bind)) return;
    const problem = `would listen at ${escapeText(bind)} without keys, so other machines could read and change all data`;
    throw new InvalidError('transport', undefined, openRemedy, problem);
  }

  open(self: OwnNode, deliver: Deliver, cluster: string): Promise<void> {
    if (this.#opening !== undefined || this.#closing !== undefined) {
      return Promise.reject(new TransportError('this transport has already been opened or closed: create a new one'));
    }
    this.#opening = this.#open(self, deliver, cluster).catch(async (error: unknown) => {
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

  #ownEndpoint(self: NodeInfo): string {
    const { addressOf, bind = addressOf(self) ?? self.address } = this.#options;
    if (bind === undefined) throw new InvalidError('bind', bind, `set it, or the address of node ${showText(self.id)}`);
    const endpoint = cleanEndpoint(bind);
    // ZeroMQ listens at further schemes, such as `ws:`, at which no peer calls. Only the own `tcp:` endpoint may have wildcards.
    return endpoint.startsWith('tcp://') ? endpoint : checkedEndpoint(`address of ${showText(self.id)}`, endpoint);
  }

  async #open(self: OwnNode, deliver: Deliver, cluster: string): Promise<void> {
    const { curve, frameBytesMax, peerIdleMs } = this.#options;
    if (self.isSealed !== true) await this.checkProtection(self);
    const bind = this.#ownEndpoint(self);
    await checkIpcFree(bind);
    const lack = lackOfDescriptors(descriptorsToOpen);
    if (lack !== undefined) throw lack;
    const options: SocketOptions<Pull> = {
      ...this.#common(),
      ipv6: bind.includes('['),
      // The limit applies to each part of a ZeroMQ message. A part contains one frame, a batch of frames, or the lengths of a batch. Encryption adds
      // 33 bytes.
      maxMessageSize: Math.max(frameBytesMax, batchBytesMax, 4 * batchFramesMax) + 64,
    };
    if (curve !== undefined) {
      checkOwnKey(curve, self.id);
      this.#domain = await openZapDomain((key) =>
        Object.keys(curve.peers).some((id) => keyOf(curve.peers, id) === key),
      );
      const { secretKey: curveSecretKey } = curve;
      Object.assign(options, { curveServer: true, curveSecretKey, zapDomain: this.#domain, zapEnforceDomain: true });
    }
    if (this.#closing !== undefined) throw new TransportError('the transport was closed while it was opening');
    const listeningSocket = new ListeningSocket(bind, options, this.#trouble, curve && new SenderCheck(curve));
    listeningSocket.onAccept = () => this.#retryEarly();
    this.#parts = this.#partsOf(self.id, cluster, listeningSocket);
    this.#self = self.id;
    this.#listeningSocket = listeningSocket;
    this.#sweeper = setInterval(() => this.#closeUnused(), peerIdleMs).unref();
    void listeningSocket.receiveAll(deliver);
  }

  #partsOf(self: NodeId, cluster: string, socket: ListeningSocket): PeerConnectionParts {
    const trouble = this.#trouble;
    const reports = new PeerReports({
      self,
      cluster,
      trouble,
      isUp: (id) => this.#connections.get(id)?.state === 'up',
      greetAgain: (id) => this.#connections.get(id)?.greet(),
    });
    socket.onHello = (hello) => reports.noteHello(hello);
    return {
      limits: this.#options,
      trouble,
      reports,
      optionsOf: (id) => this.#connectionOptions(id),
      helloTo: (to) =>
        writeHello({ cluster, from: self, to, endpoint: socket.endpoint, mistakenFor: reports.mistakenBy(to) }),
    };
  }

  async #close(): Promise<void> {
    const ended = [...this.#connections.values()].map((connection) => connection.close());
    if (this.#listeningSocket !== undefined) ended.push(this.#listeningSocket.close());
    this.#connections.clear();
    this.#listeningSocket = undefined;
    clearInterval(this.#sweeper);
    clearTimeout(this.#earlyRetry);
    this.#parts?.reports.close();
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
    else if (known?.address === endpoint) known.send(frame);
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
    else this.#evictIfFull();
    const connection = new PeerConnection(id, endpoint, this.#parts as PeerConnectionParts);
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
      // The next probe is due only after the interval, so the receiver must wait for the interval plus the timeout.
      heartbeatTimeToLive: Math.min(heartbeatMs + heartbeatMsMax, heartbeatTimeToLiveMax),
    };
    if (curve === undefined) return { socket };
    const curveServerKey = keyOf(curve.peers, id);
    if (curveServerKey === undefined)
      throw new TransportError(`curve.peers has no key for node ${showText(id)}: add its public key`);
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

  #evictIfFull(): void {
    const { peersMax } = this.#options;
    if (this.#connections.size < Math.min(peersMax, downMax)) return;
    const all = [...this.#connections];
    const down = all.filter(([, { state }]) => state === 'down');
    if (all.length < peersMax && down.length < downMax) return;
    const candidates = down.length < downMax ? all : down;
    const [id, connection] = candidates.find(([, { used }]) => !used) ?? candidates[0] ?? [];
    if (id !== undefined && connection !== undefined) this.#disconnect(id, connection);
  }

  #disconnect(id: NodeId, connection: PeerConnection): void {
    void connection.close();
    this.#parts?.reports.forget(id);
    this.#connections.delete(id);
  }
}
