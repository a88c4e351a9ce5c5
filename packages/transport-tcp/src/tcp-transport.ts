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
import { realTime, TroubleReporter } from '@paxakos/core/plugin-kit';
import { escapeText, showText } from '@paxakos/settings';
import { unlistedNode } from '@paxakos/settings/internal';
import { type DialedPeer, Dialer } from './dialer.ts';
import { cannotListen } from './listen-at.ts';
import {
  addressForms,
  checkedEndpoint,
  type Endpoint,
  endpointText,
  parseEndpoint,
  showAddress,
} from './parse-endpoint.ts';
import { checkOnlyLocal, loopbackProblemOf } from './reach.ts';
import { frameBytesMax, ticksPerSilence } from './tcp-connection.ts';
import { TcpContext } from './tcp-context.ts';
import { TcpListener } from './tcp-listener.ts';
import { type CheckedTcpOptions, checkedTcpOptions, type TcpTransportOptions } from './tcp-transport-options.ts';

/** A transport over TCP. */
export interface TcpTransport extends Transport, AsyncDisposable {
  /** The address at which the transport listens, with the actual port; `undefined` if it does not listen. */
  readonly address: string | undefined;
}

/**
 * Creates a transport over TCP or Unix sockets, with optional TLS. It needs no server, because each node connects directly to its peers.
 *
 * Each peer's queue is limited in bytes, so a peer that does not read delays no other peer. If `open` cannot listen or cannot use the
 * certificates, it rejects with a `TransportError` (`PAXAKOS_TRANSPORT`). If it would listen beyond loopback without `key`, `tls` or
 * `insecure`, it rejects with an `InvalidError` (`PAXAKOS_INVALID`), unless `authenticated` wraps the transport.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const transport = tcpTransport({ listen: 'tcp://0.0.0.0:7000', key: readFileSync('bus.key', 'utf8') });
 * ```
 */
export function tcpTransport(options: TcpTransportOptions = {}): TcpTransport {
  return new Tcp(checkedTcpOptions(options), undefined);
}

/** Creates a transport that reaches each node at its `host:port` in `nodes`, and other nodes at their own addresses. */
export function listedTcpTransport(options: TcpTransportOptions, nodes: ReadonlyMap<NodeId, string>): TcpTransport {
  const addresses = new Map(Array.from(nodes, ([id, host]) => [id, `tcp://${host}`]));
  return new Tcp(
    checkedTcpOptions({ ...options, addressOf: ({ id, address }) => addresses.get(id) ?? address }),
    nodes,
  );
}

/** The number of ticks after which an unused connection is closed: a minute, by default. */
const idleTicksMax = 12 * ticksPerSilence;

/** The maximum number of addresses for one peer. If a peer has moved, core tries both its old and its new address. */
const addressesMax = 2;

/**
 * The maximum number of peers to connect to, which is twice a member's limit on clients. Without a limit, made-up ids could each get a
 * connection.
 */
const peersMax = 8_192;

/** The interval at which the certificates are read, in milliseconds. */
const certificatesMs = 1_000;

/**
 * Sends to each peer that has an address through a `Dialer`, which is created for the first frame and closed when idle. A peer without an
 * address, such as a client, gets its frames over the connection that it has opened to the `TcpListener`. One timer drives all keep-alives and
 * timeouts. An instance can be opened only once.
 */
class Tcp implements TcpTransport {
  readonly frameBytesMax = frameBytesMax;
  readonly #options: CheckedTcpOptions;
  readonly #listed: ReadonlyMap<NodeId, string> | undefined;
  readonly #trouble = new TroubleReporter();
  readonly #dialers = new Map<NodeId, readonly Dialer[]>();
  /** Defined from the call of `open` until the call of `close`. */
  #context: TcpContext | undefined;
  #isOpen = false;
  #listener: TcpListener | undefined;
  #ticker: NodeJS.Timeout | undefined;
  #renewal: NodeJS.Timeout | undefined;
  /** The last reported problem with this node's certificates; `undefined` once the problem is gone. */
  #certificateProblem: string | undefined;
  #opening: Promise<void> | undefined;
  #closing: Promise<void> | undefined;

  constructor(options: CheckedTcpOptions, listed: ReadonlyMap<NodeId, string> | undefined) {
    this.#options = options;
    this.#listed = listed;
  }

  unopened(): Transport {
    return new Tcp(this.#options, this.#listed);
  }

  get address(): string | undefined {
    return this.#context?.address;
  }

  checkedAddress(node: NodeInfo): string | undefined {
    const used = this.#options.addressOf(node);
    if (used === undefined && this.#listed !== undefined) throw unlistedNode(node.id, this.#listed);
    const endpoint = checkedEndpoint(`address of ${showText(node.id)}`, used);
    // The bus address of this process lists the nodes, but that of a peer may omit `node`. Such a peer connects to `node.address`, so check that
    // address too.
    if (this.#listed !== undefined && node.address !== undefined)
      return endpointText(checkedEndpoint(`address of ${showText(node.id)}`, node.address));
    // Normalise `node.address` only if the transport connects to it directly. A custom `addressOf` may give it any form, so it then stays unchanged.
    return used === node.address ? endpointText(endpoint) : node.address;
  }

  addressesOf(nodes: readonly NodeInfo[]): readonly NodeInfo[] {
    const listed = Array.from(this.#listed?.keys() ?? [], (id) => ({ id }));
    const called = [...nodes, ...listed].flatMap((node) => {
      const address = this.#addressOf(node);
      return address === undefined ? [] : { id: node.id, address };
    });
    // If the bus address lists the nodes, also return each node's own `address`. A peer whose list omits a node connects to that address.
    return this.#listed === undefined ? called : [...called, ...nodes];
  }

  onTrouble(listener: (trouble: TransportTrouble) => void): void {
    this.#trouble.listener = listener;
  }

  open(...args: Parameters<Transport['open']>): Promise<void> {
    if (this.#opening !== undefined || this.#closing !== undefined)
      return Promise.reject(new TransportError('this transport has already been opened or closed: create a new one'));
    this.#context = new TcpContext(this.#options, this.#trouble, ...args);
    this.#opening = this.#open(this.#context, args[0]);
    return this.#opening;
  }

  async checkProtection(self: NodeInfo): Promise<void> {
    const { key, tls, insecure } = this.#options;
    if (key !== undefined || tls !== undefined || insecure === true) return;
    const endpoint = this.#ownEndpoint(self);
    if (endpoint !== undefined) await checkOnlyLocal(endpoint);
  }

  /** Returns the endpoint at which this node listens, or `undefined` if it does not listen. */
  #ownEndpoint(self: NodeInfo): Endpoint | undefined {
    const { addressOf, listen = addressOf(self) ?? self.address } = this.#options;
    return listen === undefined ? undefined : checkedEndpoint(`address of ${showText(self.id)}`, listen);
  }

  async #open(context: TcpContext, self: OwnNode): Promise<void> {
    const { silenceMs } = this.#options;
    if (self.isSealed !== true) await this.checkProtection(self);
    const endpoint = this.#ownEndpoint(self);
    if (endpoint !== undefined && 'path' in endpoint && context.credentials !== undefined)
      throw new InvalidError(
        'listen',
        endpointText(endpoint),
        'TLS needs a tcp:// address; protect a Unix socket with the permissions of its directory',
      );
    await context.credentials?.refresh().catch((cause: unknown) => {
      throw new TransportError(
        `the certificates cannot be used (${escapeText(String(cause))}): check tls.ca, tls.cert and tls.key (in an address: tlsCa, tlsCert and tlsKey)`,
        { cause },
      );
    });
    if (endpoint !== undefined) await this.#listen(context, endpoint);
    if (this.#closing !== undefined) throw new TransportError('the transport was closed while it was opening');
    this.#isOpen = true;
    this.#ticker = realTime.setInterval(() => this.#tick(context), silenceMs / ticksPerSilence).unref();
    if (context.credentials !== undefined) this.#renewLater(context, false);
  }

  async #listen(context: TcpContext, endpoint: Endpoint): Promise<void> {
    const listener = new TcpListener(context, (id) => this.#onCaller(id));
    const actual = await listener.listen(endpoint).catch(async (cause: unknown) => {
      throw await cannotListen(endpoint, cause);
    });
    this.#listener = listener;
    context.address = endpointText(actual);
    context.loopbackProblem = loopbackProblemOf(endpoint, actual);
  }

  send(receivers: readonly NodeInfo[], frame: Uint8Array): void {
    const context = this.#context;
    if (context === undefined || !this.#isOpen) return;
    for (const receiver of receivers) if (receiver.id !== context.self) this.#sendTo(context, receiver, frame);
  }

  #sendTo(context: TcpContext, receiver: NodeInfo, frame: Uint8Array): void {
    const { id } = receiver;
    if (frame.length > frameBytesMax)
      return this.#trouble.dropped(id, 1, `a frame has more than ${frameBytesMax} bytes`);
    const address = this.#addressOf(receiver);
    if (address !== undefined) return this.#dialerFor(context, id, address)?.send(frame);
    const incoming = this.#listener?.connectionsOf(id) ?? [];
    if (incoming.length === 0) this.#trouble.dropped(id, 1, 'the peer has no address, and is not connected');
    // If two clients have the same id, both must receive the frames, as they would on a broker. The later client can then notice the conflict
    // and stop.
    for (const connection of incoming) context.send(connection, id, frame);
  }

  #addressOf(receiver: NodeInfo): string | undefined {
    try {
      return this.#options.addressOf(receiver);
    } catch {
      return undefined;
    }
  }

  #dialerFor(context: TcpContext, id: NodeId, address: string): Dialer | undefined {
    const dialers = this.#dialers.get(id) ?? [];
    for (const dialer of dialers) if (dialer.address === address) return dialer;
    const endpoint = parseEndpoint(address);
    if (endpoint === undefined) {
      const reason = `the address ${showAddress(String(address))} is malformed: ${addressForms}`;
      this.#trouble.dropped(id, 1, reason);
      this.#trouble.refused(id, reason);
      return undefined;
    }
    if (dialers.length === 0 && this.#dialers.size >= peersMax) {
      this.#trouble.dropped(undefined, 1, `this node is connected to ${peersMax} peers already`);
      return undefined;
    }
    const peer: DialedPeer = {
      id,
      incoming: () => this.#listener?.connectionOf(id),
      isReached: () => this.#dialers.get(id)?.some(({ isUp }) => isUp) === true,
    };
    const all = [...dialers, new Dialer(peer, address, endpoint, context)];
    if (all.length > addressesMax) all.shift()?.close();
    this.#dialers.set(id, all);
    return all.at(-1);
  }

  #onCaller(id: NodeId): void {
    const dialers = this.#dialers.get(id) ?? [];
    // The peer has connected to this node, so report `reconnected`, which clears an earlier refusal. Skip the report while all dialers of the peer
    // are down: an incoming connection does not prove that this node can reach the peer.
    if (dialers.length === 0 || dialers.some(({ isUp }) => isUp)) this.#trouble.reconnected(id);
    for (const dialer of dialers) dialer.wake();
  }

  #tick({ connections }: TcpContext): void {
    for (const connection of connections) connection.tick();
    for (const [id, dialers] of this.#dialers) {
      for (const dialer of dialers) dialer.idleTicks += 1;
      const used = dialers.filter(({ idleTicks }) => idleTicks < idleTicksMax);
      for (const dialer of dialers) if (!used.includes(dialer)) dialer.close();
      if (used.length > 0) this.#dialers.set(id, used);
      else this.#dialers.delete(id);
    }
  }

  /** Reads the certificates again soon. Reports only the first of several failures in a row. */
  #renewLater(context: TcpContext, hasFailed: boolean): void {
    const renew = async (): Promise<void> => {
      try {
        if (await context.credentials?.refresh()) this.#listener?.renewCertificates();
        this.#renewLater(context, false);
      } catch (error) {
        if (!hasFailed)
          this.#trouble.dropped(undefined, 1, `the new certificates cannot be used: ${escapeText(String(error))}`);
        this.#renewLater(context, true);
      }
    };
    if (!this.#isOpen) return;
    this.#renewal = realTime.setTimeout(() => void renew(), certificatesMs).unref();
    this.#reportCertificates(context);
  }

  /**
   * Reports a new problem with this node's certificates, such as their expiry. Open connections survive an expiry, so without this report the problem
   * would show only at the next connection.
   */
  #reportCertificates({ credentials }: TcpContext): void {
    const reason = credentials?.problem();
    if (reason !== undefined && reason !== this.#certificateProblem)
      this.#trouble.report({ type: 'dropped', count: 0, isRefusal: true, reason });
    this.#certificateProblem = reason;
  }

  close(): Promise<void> {
    this.#closing ??= this.#close();
    return this.#closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  async #close(): Promise<void> {
    const connections = this.#context?.connections ?? [];
    if (!this.#isOpen) await this.#opening?.catch(() => {});
    this.#isOpen = false;
    this.#context = undefined;
    realTime.clearInterval(this.#ticker);
    realTime.clearTimeout(this.#renewal);
    this.#trouble.close();
    const listening = this.#listener?.close();
    for (const dialer of [...this.#dialers.values()].flat()) dialer.close();
    for (const connection of connections) connection.end('this node closed the connection');
    await Promise.all([listening, ...Array.from(connections, ({ closed }) => closed)]);
  }
}
