import { lookup as systemLookup } from 'node:dns';
import { connect, type LookupFunction, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { NodeId } from '@paxakos/core/contracts';
import { realTime } from '@paxakos/core/plugin-kit';
import { escapeText, serverNameOf, showText } from '@paxakos/settings';
import { type Failure, refusal } from './failure.ts';
import { FrameQueue } from './frame-queue.ts';
import type { Terms } from './greeting-frames.ts';
import { watchName } from './moved-name.ts';
import { type Endpoint, showAddress } from './parse-endpoint.ts';
import { sharedLookup } from './shared-lookup.ts';
import { watchSilence } from './silent-listener.ts';
import type { TcpConnection } from './tcp-connection.ts';
import type { TcpContext } from './tcp-context.ts';

/** The first and the longest pause between two attempts to connect, in milliseconds. */
const retryMsMin = 20;
const retryMsMax = 1_000;

/**
 * The maximum size of the frames that wait for a peer that is down, in bytes, unless a single frame is larger. A restarted node fetches the
 * entries that it has missed much faster than it could handle the outdated frames.
 */
const downBytesMax = 32_768;

/** The time that Node.js first gives each IP address of a name, except the last one, in milliseconds. */
const attemptMsMin = 250;

/** The time for which a peer must send, while no attempt reaches it, before its address counts as wrong, in milliseconds. */
const runningMs = 2_000;

/** What the transport knows about a peer besides one dialer. */
export interface DialedPeer {
  readonly id: NodeId;
  /** Returns the connection that the peer has opened to this node. */
  incoming(): TcpConnection | undefined;
  /** Returns true if any dialer of the peer is connected. */
  isReached(): boolean;
}

/** Keeps a connection to one address of a peer. */
export class Dialer {
  readonly address: string;
  readonly #id: NodeId;
  readonly #peer: DialedPeer;
  readonly #endpoint: Endpoint;
  readonly #context: TcpContext;
  readonly #lookup: LookupFunction;
  /** The frames that wait for the end of the greeting. */
  readonly #queue = new FrameQueue();
  #connection: TcpConnection | undefined;
  #isUp = false;
  /** True from a failed attempt until the peer shows that it is running. */
  #isDown = false;
  /** The suspicion of the last failure. */
  #suspicion: string | undefined;
  /** The peer's own connection, and the time at which the first of the attempts began that have failed while it was open. */
  #witness: { readonly incoming: TcpConnection | undefined; readonly since: number } | undefined;
  /** The number of attempts in a row that something has accepted, but not greeted. A pause of either process explains one of them. */
  #ungreeted = 0;
  #attemptMs = attemptMsMin;
  /** True after an attempt that was given up because its name had moved. */
  #hasMoved = false;
  #isClosed = false;
  #retryMs = retryMsMin;
  #retry: NodeJS.Timeout | undefined;
  /** The number of ticks since a frame was last sent or received. */
  idleTicks = 0;

  constructor(peer: DialedPeer, address: string, endpoint: Endpoint, context: TcpContext) {
    this.#id = peer.id;
    this.#peer = peer;
    this.address = address;
    this.#endpoint = endpoint;
    this.#context = context;
    this.#lookup = sharedLookup(context.options.lookup ?? systemLookup);
    this.#dial();
  }

  get isUp(): boolean {
    return this.#isUp;
  }

  send(frame: Uint8Array): void {
    const { options, trouble } = this.#context;
    this.idleTicks = 0;
    if (this.#isUp) return this.#context.send(this.#connection as TcpConnection, this.#id, frame);
    const bytesMax = this.#isDown ? downBytesMax : options.queuedBytesMax;
    if (this.#queue.add(frame, bytesMax)) return;
    // The newest frames are the most useful ones.
    if (this.#queue.size > 0) trouble.dropped(this.#id, this.#queue.take().length, 'the peer is not connected');
    this.#queue.add(frame, Number.POSITIVE_INFINITY);
  }

  /** Ends the pause between two attempts, because the peer has shown that it is running. */
  wake(): void {
    this.#isDown = false;
    if (this.#retry === undefined) return;
    realTime.clearTimeout(this.#retry);
    this.#dial();
  }

  close(): void {
    this.#isClosed = true;
    realTime.clearTimeout(this.#retry);
    this.#retry = undefined;
    this.#connection?.end('this node closed the connection');
  }

  #dial(): void {
    this.#retry = undefined;
    const incoming = this.#peer.incoming();
    if (this.#witness?.incoming !== incoming) this.#witness = { incoming, since: realTime.now() };
    let connection: TcpConnection;
    try {
      connection = this.#context.add(this.#open());
    } catch (error) {
      return this.#lost({ reason: escapeText(String(error), 200) });
    }
    this.#connection = connection;
    const ungreeted = this.#ungreeted;
    connection.socket.once('connect', () => {
      this.#ungreeted += 1;
    });
    // Some names give another address each time, so every second attempt gets its full time.
    if (!this.#hasMoved) watchName(connection.socket, this.#lookup, () => this.#moved(connection));
    this.#hasMoved = false;
    const suspicionOf = watchSilence(connection, this.#context.credentials !== undefined);
    this.#context.greeting.call(connection, this.#id, (terms) => this.#accepted(connection, terms));
    void connection.closed.then((failure) => this.#lost(failure, suspicionOf(), this.#ungreeted > ungreeted));
  }

  #open(): Socket {
    const { credentials } = this.#context;
    const endpoint = this.#endpoint;
    // Node.js resolves the name for each connection, and tries IPv6 and IPv4 in turn.
    const families = { autoSelectFamily: true, autoSelectFamilyAttemptTimeout: this.#attemptMs };
    // Deferred, so that `watchName` also sees an answer that comes at once.
    const lookup: LookupFunction = (...request) => realTime.nextTick(() => this.#lookup(...request));
    const target = { ...endpoint, ...families, lookup };
    if (credentials === undefined) return connect(target);
    const servername = 'host' in endpoint ? serverNameOf(endpoint.host) : undefined;
    // The greeting checks the certificate against the id of the node, which need not be its host name.
    return connectTls({
      ...target,
      ...credentials.current,
      ...(servername !== undefined && { servername }),
      rejectUnauthorized: true,
      checkServerIdentity: () => undefined,
    });
  }

  #moved(connection: TcpConnection): void {
    this.#hasMoved = true;
    this.#retryMs = retryMsMin;
    connection.destroy({ reason: 'the name has got another address' });
  }

  #accepted(connection: TcpConnection, terms: Terms): void {
    const context = this.#context;
    const id = this.#id;
    connection.greeted(terms, (frame) => {
      this.idleTicks = 0;
      context.deliver(frame, id);
    });
    connection.onUnreachable((cause) => {
      const own = context.address === undefined ? 'does not listen' : `listens at ${showAddress(context.address)}`;
      context.trouble.refused(
        id,
        `${showText(id)} cannot reach this node, which ${own}; it reports ${escapeText(cause)}`,
      );
    });
    this.#isUp = true;
    this.#ungreeted = 0;
    this.#retryMs = retryMsMin;
    for (const frame of this.#queue.take()) context.send(connection, id, frame);
    context.trouble.reconnected(id);
  }

  #lost(failure: Failure, suspicion?: string, hasConnected = false): void {
    if (this.#isUp) this.#witness = undefined;
    this.#isUp = false;
    this.#isDown = true;
    this.#connection = undefined;
    if (this.#isClosed) return;
    // The jitter keeps many clients from reconnecting at the same moment.
    this.#retry = realTime.setTimeout(() => this.#dial(), this.#retryMs * (0.5 + Math.random() / 2));
    this.#retryMs = Math.min(this.#retryMs * 2, retryMsMax);
    // Node.js abandons an address that is merely far away. The time starts low again if it leaves no room for the other addresses.
    if (failure.isHasty === true) this.#attemptMs *= 2;
    if (this.#attemptMs >= this.#context.options.silenceMs) this.#attemptMs = attemptMsMin;
    const isConfirmed = suspicion !== undefined && suspicion === this.#suspicion && failure.isRefusal !== true;
    this.#suspicion = suspicion;
    // A peer that refuses the certificate of this node does not say why.
    const own = hasConnected ? this.#context.credentials?.problem() : undefined;
    const cause = own ?? (isConfirmed ? suspicion : undefined);
    // The former address of a peer that has moved is no trouble.
    if (!this.#peer.isReached()) this.#report(cause === undefined ? failure : refusal(cause), hasConnected);
  }

  #report({ reason, remedy, isRefusal = false }: Failure, hasConnected: boolean): void {
    const { trouble } = this.#context;
    const { incoming, since = 0 } = this.#witness ?? {};
    const isHeard = incoming !== undefined && incoming.heardAt >= since + runningMs && !incoming.socket.destroyed;
    const isRunning = isHeard && !(hasConnected && this.#ungreeted === 1);
    // If the peer is running, its address is wrong. The peer itself cannot see that.
    const isMisplaced = isRunning && !isRefusal;
    const advice = isMisplaced ? 'give the node the same reachable address on all nodes' : remedy;
    const cause = `${escapeText(this.address, 300)}: ${reason}${advice === undefined ? '' : `: ${advice}`}`;
    const prefix = isMisplaced ? `${showText(this.#id)} is running, but not at ` : '';
    trouble.disconnected(this.#id, prefix + cause, { isRefusal: isRefusal || isRunning });
    if (isRunning) incoming.tellUnreachable(cause);
  }
}
