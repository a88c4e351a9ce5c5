import { lookup as systemLookup } from 'node:dns';
import { connect, type LookupFunction, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { NodeId } from '@paxakos/core/contracts';
import { realTime } from '@paxakos/core/plugin-kit';
import { escapeText, serverNameOf, showText } from '@paxakos/settings';
import { isLoopback } from '@paxakos/settings/internal';
import { type Failure, refusal } from './failure.ts';
import { FrameQueue } from './frame-queue.ts';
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

/** The initial time that Node.js waits for one IP address of a host name before it tries the next address, in milliseconds. */
const attemptMsMin = 250;

/** If a peer keeps sending to this node for this many milliseconds while all attempts to connect to it fail, its address counts as wrong. */
const runningMs = 2_000;

/** The information about a peer that a dialer needs from the transport. */
export interface DialedPeer {
  readonly id: NodeId;
  /** Returns the connection that the peer has opened to this node. */
  incoming(): TcpConnection | undefined;
  /** Returns true if any dialer of the peer is connected. */
  isReached(): boolean;
}

/**
 * Keeps an outgoing connection to one address of a peer, and reconnects with exponential backoff.
 *
 * The constructor starts the first attempt. `send` queues frames until the greeting (the handshake) has succeeded. At most one attempt or
 * connection exists at a time, and after `close` no new one starts.
 *
 * A failed attempt does not show whether the peer is restarting or a setting is wrong. So the dialer reports a wrong setting only with evidence:
 * an explicit refusal, a problem with this node's certificates, the same symptom twice in a row, or a peer that keeps sending to this node while
 * it cannot be reached.
 */
export class Dialer {
  readonly address: string;
  readonly #id: NodeId;
  readonly #peer: DialedPeer;
  readonly #endpoint: Endpoint;
  readonly #context: TcpContext;
  readonly #lookup: LookupFunction;
  /** The frames that wait until a connection has completed its greeting (the handshake). */
  readonly #queue = new FrameQueue();
  #connection: TcpConnection | undefined;
  #isUp = false;
  /** True from a failed attempt until the peer shows that it is running. */
  #isDown = false;
  /**
   * The text of the wrong setting that `watchSilence` suspected after the last failed attempt. It is reported only if the next attempt leads to the
   * same suspicion.
   */
  #suspicion: string | undefined;
  /**
   * Evidence that the peer is running: its connection to this node, and the start time of the first attempt that failed while that connection
   * was open.
   */
  #peerActivity: { readonly incoming: TcpConnection | undefined; readonly since: number } | undefined;
  /** The number of attempts in a row that connected but got no greeting. A single one proves nothing, because either process may have been paused. */
  #ungreeted = 0;
  #attemptMs = attemptMsMin;
  /** True if the last attempt was cancelled because the host name now resolves to other IP addresses. */
  #hasMoved = false;
  #isClosed = false;
  #retryMs = retryMsMin;
  #retry: NodeJS.Timeout | undefined;
  /** The number of ticks of the transport's timer since a frame was last sent or received. The transport closes a dialer that stays idle. */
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
    // The queue is full. Drop the old frames, because the newest ones are the most useful.
    if (this.#queue.size > 0) trouble.dropped(this.#id, this.#queue.take().length, 'the peer is not connected');
    this.#queue.add(frame, Number.POSITIVE_INFINITY);
  }

  /** Reconnects at once instead of waiting for the backoff timer, because the peer has shown that it is running. */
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
    if (this.#peerActivity?.incoming !== incoming) this.#peerActivity = { incoming, since: realTime.now() };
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
    // Cancel the attempt if the host name gets other IP addresses meanwhile, but never twice in a row. Some names resolve to a different address each
    // time, so no attempt would ever get its full timeout.
    if (!this.#hasMoved) watchName(connection.socket, this.#lookup, () => this.#moved(connection));
    this.#hasMoved = false;
    const suspicionOf = watchSilence(connection, this.#context.credentials !== undefined);
    this.#context.greeting.call(connection, this.#id, (silenceMs) => this.#accepted(connection, silenceMs));
    void connection.closed.then((failure) => this.#lost(failure, suspicionOf(), this.#ungreeted > ungreeted));
  }

  #open(): Socket {
    const { credentials } = this.#context;
    const endpoint = this.#endpoint;
    // Node.js resolves the name for each connection, and tries IPv6 and IPv4 in turn.
    const families = { autoSelectFamily: true, autoSelectFamilyAttemptTimeout: this.#attemptMs };
    // The lookup is deferred, so that `watchName` has added its listener even if the answer is synchronous.
    const lookup: LookupFunction = (...request) => realTime.nextTick(() => this.#lookup(...request));
    const target = { ...endpoint, ...families, lookup };
    if (credentials === undefined) return connect(target);
    const servername = 'host' in endpoint ? serverNameOf(endpoint.host) : undefined;
    // Turn off the host name check of Node.js. The greeting checks the certificate against the id of the node instead, which need not be its host
    // name.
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

  #accepted(connection: TcpConnection, silenceMs: number): void {
    const context = this.#context;
    const id = this.#id;
    connection.greeted(silenceMs, (frame) => {
      this.idleTicks = 0;
      context.deliver(frame, id);
    });
    connection.onUnreachable((cause) => {
      const own = context.address === undefined ? 'does not listen' : `listens at ${showAddress(context.address)}`;
      const loopbackProblem = isLoopback(connection.socket.remoteAddress ?? '::1')
        ? undefined
        : context.loopbackProblem;
      context.trouble.refused(
        id,
        `${showText(id)} cannot reach this node, which ${own}; ${loopbackProblem ?? `it reports ${escapeText(cause)}`}`,
      );
    });
    this.#isUp = true;
    this.#ungreeted = 0;
    this.#retryMs = retryMsMin;
    for (const frame of this.#queue.take()) context.send(connection, id, frame);
    context.trouble.reconnected(id);
  }

  #lost(failure: Failure, suspicion?: string, hasConnected = false): void {
    if (this.#isUp) this.#peerActivity = undefined;
    this.#isUp = false;
    this.#isDown = true;
    this.#connection = undefined;
    if (this.#isClosed) return;
    // The jitter keeps many clients from reconnecting at the same moment.
    this.#retry = realTime.setTimeout(() => this.#dial(), this.#retryMs * (0.5 + Math.random() / 2));
    this.#retryMs = Math.min(this.#retryMs * 2, retryMsMax);
    // An IP address that timed out may just be far away, so double the timeout. Reset it once it would leave no time for the other addresses.
    if (failure.hasAddressTimedOut === true) this.#attemptMs *= 2;
    if (this.#attemptMs >= this.#context.options.silenceMs) this.#attemptMs = attemptMsMin;
    const isConfirmed = suspicion !== undefined && suspicion === this.#suspicion && failure.isRefusal !== true;
    this.#suspicion = suspicion;
    // A peer that refuses the certificate of this node does not say why, so look for a problem in this node's own certificates.
    const own = hasConnected ? this.#context.credentials?.problem() : undefined;
    const cause = own ?? (isConfirmed ? suspicion : undefined);
    // Report nothing if the peer is connected at another address: this dialer then has the old address of a peer that has moved.
    if (!this.#peer.isReached()) this.#report(cause === undefined ? failure : refusal(cause), hasConnected);
  }

  #report({ reason, remedy, isRefusal = false, isRemote }: Failure, hasConnected: boolean): void {
    const { trouble } = this.#context;
    // A peer on another machine cannot reach this node either, and probably has the same problem.
    const loopbackProblem = isRemote === true ? this.#context.loopbackProblem : undefined;
    const { incoming, since = 0 } = this.#peerActivity ?? {};
    const isHeard = incoming !== undefined && incoming.heardAt >= since + runningMs && !incoming.socket.destroyed;
    const isRunning = isHeard && !(hasConnected && this.#ungreeted === 1);
    // If the peer is running but cannot be reached, its address is wrong. The peer cannot detect that itself, so it gets a notice below.
    const isAddressWrong = isRunning && !isRefusal;
    const advice = isAddressWrong
      ? 'give the node the same reachable address on all nodes'
      : (loopbackProblem ?? remedy);
    const cause = `${escapeText(this.address, 300)}: ${reason}${advice === undefined ? '' : `: ${advice}`}`;
    const prefix = isAddressWrong ? `${showText(this.#id)} is running, but not at ` : '';
    trouble.disconnected(this.#id, prefix + cause, {
      isRefusal: isRefusal || isRunning || loopbackProblem !== undefined,
    });
    if (isRunning) incoming.sendUnreachable(cause);
  }
}
