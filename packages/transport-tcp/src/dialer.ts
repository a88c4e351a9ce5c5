import { lookup as systemLookup } from 'node:dns';
import { connect, type LookupFunction, type Socket } from 'node:net';
import { connect as connectTls } from 'node:tls';
import type { NodeId } from '@paxakos/core/contracts';
import { FrameQueue } from './frame-queue.ts';
import type { Endpoint } from './parse-endpoint.ts';
import { sharedLookup } from './shared-lookup.ts';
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

/** The maximum number of different reasons to report for one outage. */
const reasonsMax = 8;

/** Keeps a connection to one address of a peer. */
export class Dialer {
  readonly address: string;
  readonly #id: NodeId;
  readonly #endpoint: Endpoint;
  readonly #context: TcpContext;
  readonly #lookup: LookupFunction;
  /** The frames that wait for the end of the greeting. */
  readonly #queue = new FrameQueue();
  #connection: TcpConnection | undefined;
  #isUp = false;
  /** True from a failed attempt until the peer shows that it is running. */
  #isDown = false;
  #isReportedDown = false;
  /** The reasons that were reported during the current outage. */
  readonly #reasons = new Set<string>();
  #isClosed = false;
  #retryMs = retryMsMin;
  #retry: NodeJS.Timeout | undefined;
  /** The number of ticks since a frame was last sent or received. */
  idleTicks = 0;

  constructor(id: NodeId, address: string, endpoint: Endpoint, context: TcpContext) {
    this.#id = id;
    this.address = address;
    this.#endpoint = endpoint;
    this.#context = context;
    this.#lookup = sharedLookup(context.options.lookup ?? systemLookup);
    this.#dial();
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
    clearTimeout(this.#retry);
    this.#dial();
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#retry);
    this.#retry = undefined;
    this.#connection?.end('this node closed the connection');
  }

  #dial(): void {
    this.#retry = undefined;
    let connection: TcpConnection;
    try {
      connection = this.#context.add(this.#open());
    } catch (error) {
      return this.#lost(String(error));
    }
    this.#connection = connection;
    this.#context.greeting.call(connection, this.#id, () => this.#accepted(connection));
    void connection.closed.then((reason) => this.#lost(reason));
  }

  #open(): Socket {
    const { credentials } = this.#context;
    // Node.js resolves the name for each connection, and tries IPv6 and IPv4 in turn.
    const target = { ...this.#endpoint, lookup: this.#lookup, autoSelectFamily: true };
    if (credentials === undefined) return connect(target);
    // The greeting checks the certificate against the id of the node, which need not be its host name.
    return connectTls({
      ...target,
      ...credentials.current,
      rejectUnauthorized: true,
      checkServerIdentity: () => undefined,
    });
  }

  #accepted(connection: TcpConnection): void {
    const context = this.#context;
    connection.greeted((frame) => {
      this.idleTicks = 0;
      context.deliver(frame, this.#id);
    });
    this.#isUp = true;
    this.#retryMs = retryMsMin;
    for (const frame of this.#queue.take()) context.send(connection, this.#id, frame);
    if (this.#isReportedDown) context.trouble.report({ type: 'reconnected', peer: this.#id });
    this.#isReportedDown = false;
  }

  #lost(reason: string): void {
    this.#isUp = false;
    this.#isDown = true;
    this.#connection = undefined;
    if (this.#isClosed) return;
    // The jitter keeps many clients from reconnecting at the same moment.
    this.#retry = setTimeout(() => this.#dial(), this.#retryMs * (0.5 + Math.random() / 2));
    this.#retryMs = Math.min(this.#retryMs * 2, retryMsMax);
    // A new reason is reported too, because a peer that is back may now refuse this node.
    if (this.#isReportedDown && this.#reasons.has(reason)) return;
    if (!this.#isReportedDown) this.#reasons.clear();
    if (this.#reasons.size >= reasonsMax) return;
    this.#reasons.add(reason);
    this.#isReportedDown = true;
    this.#context.trouble.report({ type: 'disconnected', peer: this.#id, reason: `${this.address}: ${reason}` });
  }
}
