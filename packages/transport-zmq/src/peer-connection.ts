import type { NodeId } from '@paxakos/core/contracts';
import type { TroubleReporter } from '@paxakos/core/plugin-kit';
import { escapeText } from '@paxakos/settings';
import { type Event, Push, type SocketOptions } from 'zeromq';
import { pack } from './batch.ts';
import { cleanEndpoint } from './endpoint.ts';
import { descriptorsToConnect, lackOfDescriptors } from './lack-of-descriptors.ts';
import { NamedEndpoint } from './named-endpoint.ts';
import type { PeerReports } from './peer-reports.ts';
import { readEvents } from './read-events.ts';
import { SendQueue } from './send-queue.ts';
import type { ResolvedZmqOptions } from './zmq-transport-options.ts';

/**
 * The maximum number of messages that ZeroMQ itself holds for a peer. It is low, because messages can be large. A higher limit
 * does not make sending faster.
 */
const sendHighWaterMark = 2;
const refusedRetryMs = 1_000;
/** The number of handshakes in a row that must break off before the keys count as wrong. A peer that stops can break off one. */
const brokenHandshakesMax = 3;

/** The options of a connection to a peer. */
export interface PeerConnectionOptions {
  readonly socket: SocketOptions<Push>;
  /** The first part of each message, which proves the sender's identity to the peer. Undefined without CURVE. */
  readonly proof?: Uint8Array;
}

/** The parts that all connections of a transport share. */
export interface PeerConnectionParts {
  readonly limits: Pick<
    ResolvedZmqOptions,
    'peerQueueBytesMax' | 'peerQueueFramesMax' | 'reconnectMs' | 'reconnectMsMax'
  >;
  readonly trouble: TroubleReporter;
  readonly reports: PeerReports;
  /** If this throws, or ZeroMQ rejects the options or the endpoint, the connection tries again later. */
  optionsOf(peer: NodeId): PeerConnectionOptions;
  helloTo(peer: NodeId): Uint8Array[];
}

/** The connection to one peer at one endpoint: a socket, and the frames waiting to be sent. */
export class PeerConnection {
  /** The endpoint as it was given. */
  readonly address: string;
  readonly #endpoint: string;
  /** True if anything was sent since this property was last set to false. */
  used = true;
  readonly #peer: NodeId;
  readonly #parts: PeerConnectionParts;
  readonly #queue: SendQueue;
  readonly #done: () => void = () => this.#onDone();
  readonly #name: NamedEndpoint | undefined;
  #socket: Push | undefined;
  /** The endpoint to which the socket connects. It contains no host name. */
  #dialled: string | undefined;
  /** True while ZeroMQ waits between two attempts to connect. */
  #isWaiting = false;
  #proof: readonly Uint8Array[] = [];
  #isBusy = false;
  #state: 'new' | 'up' | 'down' = 'new';
  #isHelloDue = false;
  #brokenHandshakes = 0;
  #retry: NodeJS.Timeout | undefined;
  #isClosed = false;
  #ended: Promise<void> = Promise.resolve();

  constructor(peer: NodeId, address: string, parts: PeerConnectionParts) {
    const { limits } = parts;
    const endpoint = cleanEndpoint(address);
    this.address = address;
    this.#endpoint = endpoint;
    this.#peer = peer;
    this.#parts = parts;
    this.#queue = new SendQueue(limits.peerQueueBytesMax, limits.peerQueueFramesMax);
    this.#name = NamedEndpoint.of(endpoint, {
      reconnectMs: limits.reconnectMs,
      reconnectMsMax: limits.reconnectMsMax,
      onChange: () => this.#dial(),
      onError: (reason) => this.#reportDown(reason),
    });
    this.#connect();
  }

  /** `'new'` until the first attempt has ended. */
  get state(): 'new' | 'up' | 'down' {
    return this.#state;
  }

  /** Sends a hello as soon as the socket is free, if the peer is connected. */
  greet(): void {
    this.#isHelloDue = this.#state === 'up';
    if (!this.#isBusy) this.#onDone();
  }

  /** If the connection is down and waits for its next attempt, makes this attempt now. */
  retryNow(): void {
    if (!this.#isWaiting) return;
    this.#dial();
    this.#name?.resolve();
  }

  send(frame: Uint8Array): void {
    this.used = true;
    if (!this.#isBusy && this.#socket !== undefined) {
      this.#write([frame], 1);
      return;
    }
    const dropped = this.#queue.push(frame);
    if (dropped > 0) this.#parts.trouble.dropped(this.#peer, dropped, 'the peer does not keep up');
  }

  /** Closes the connection. Resolves when ZeroMQ has closed the socket. */
  close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#retry);
    this.#name?.close();
    this.#disconnect();
    return this.#ended;
  }

  #connect(): void {
    const lack = lackOfDescriptors(descriptorsToConnect);
    if (lack !== undefined) {
      this.#connectLater(`cannot connect to ${this.#endpoint}: ${lack.message}`, false);
      return;
    }
    try {
      const { socket: options, proof } = this.#parts.optionsOf(this.#peer);
      const socket = new Push({ ...options, sendHighWaterMark, immediate: true });
      this.#socket = socket;
      this.#proof = proof === undefined ? [] : [proof];
      this.#ended = readEvents(socket.events, (event) => socket === this.#socket && this.#onEvent(event));
    } catch (error) {
      this.#onRefused(`cannot connect to ${this.#endpoint}: ${(error as Error).message}`);
      return;
    }
    this.#dial();
    this.#name?.resolve();
    if (this.#socket !== undefined) this.#onDone();
  }

  /** Ends any earlier attempt, and connects. The socket stays open, so it keeps the message that waits for the connection. */
  #dial(): void {
    const socket = this.#socket;
    const endpoint = this.#name === undefined ? this.#endpoint : this.#name.current;
    if (socket === undefined || endpoint === undefined) return;
    this.#isWaiting = false;
    try {
      if (this.#dialled !== undefined) socket.disconnect(this.#dialled);
      this.#dialled = endpoint;
      socket.ipv6 = endpoint.includes('[');
      socket.connect(endpoint);
    } catch (error) {
      this.#onRefused(`cannot connect to ${this.#endpoint}: ${(error as Error).message}`);
    }
  }

  #disconnect(): void {
    const socket = this.#socket;
    this.#dialled = undefined;
    this.#isWaiting = false;
    this.#socket = undefined;
    socket?.close();
  }

  /**
   * Starts to send a message. ZeroMQ accepts only one message at a time. Until it has accepted this one, further frames wait in the
   * queue. They are then sent together.
   */
  #write(message: readonly Uint8Array[], frames: number): void {
    const socket = this.#socket;
    if (socket === undefined) return;
    this.#isBusy = true;
    socket.send([...this.#proof, ...message]).then(this.#done, (error: Error) => {
      if (this.#isClosed) return;
      if (frames > 0) this.#parts.trouble.dropped(this.#peer, frames, `the connection was lost: ${error.message}`);
      if (socket === this.#socket) this.#onDone();
    });
  }

  #onDone(): void {
    this.#isBusy = false;
    if (this.#isHelloDue) {
      this.#isHelloDue = false;
      return this.#write(this.#parts.helloTo(this.#peer), 0);
    }
    if (this.#queue.length === 0) return;
    const frames = this.#queue.take();
    this.#write(pack(frames), frames.length);
  }

  #onEvent(event: Event): void {
    this.#isWaiting = event.type === 'connect:retry';
    switch (event.type) {
      case 'handshake':
        this.#state = 'up';
        this.#brokenHandshakes = 0;
        this.#name?.noteUp();
        this.#parts.reports.noteUp(this.#peer);
        this.greet();
        break;
      case 'disconnect':
        if (this.#state === 'up') this.#parts.reports.forget(this.#peer);
        this.#onDown('the connection was lost');
        break;
      case 'connect:retry':
        this.#onDown(`nothing answers at ${this.#endpoint}: start the node, or correct its address`);
        break;
      case 'handshake:error:auth':
        this.#onRefused('the peer does not know the key of this node: add it to curve.peers on all nodes');
        break;
      case 'handshake:error:protocol':
        this.#onRefused(
          `the encryption handshake failed (${event.error.code}): correct the address, or set curve on all nodes`,
        );
        break;
      case 'handshake:error:other': {
        this.#brokenHandshakes += 1;
        // A broken handshake counts as a refusal only with CURVE. Without it, the cause may be a proxy in front of a node that is down.
        const isRefusal = this.#proof.length > 0 && this.#brokenHandshakes >= brokenHandshakesMax;
        const reason = isRefusal
          ? 'the peer ends each handshake: check its key in curve.peers, and that it uses curve'
          : `the handshake with ${this.#endpoint} broke off: check that a paxakos node listens there, and whether it uses curve`;
        this.#onDown(reason, isRefusal);
        break;
      }
    }
  }

  #onDown(reason: string, isRefusal = false): void {
    this.#name?.noteDown();
    this.#reportDown(reason, isRefusal);
  }

  #reportDown(reason: string, isRefusal = false): void {
    this.#state = 'down';
    this.#parts.reports.noteDown(this.#peer, this.#endpoint, escapeText(reason), isRefusal);
  }

  /**
   * Handles an error after which ZeroMQ does not try to connect again. This class tries again, because an operator may correct
   * the key.
   */
  #onRefused(reason: string): void {
    this.#connectLater(reason, true);
  }

  #connectLater(reason: string, isRefusal: boolean): void {
    this.#onDown(reason, isRefusal);
    this.#isBusy = true;
    this.#disconnect();
    this.#retry = setTimeout(() => this.#connect(), refusedRetryMs).unref();
  }
}
