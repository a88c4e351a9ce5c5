import type { NodeId } from '@paxakos/core/contracts';
import type { TroubleReporter } from '@paxakos/core/plugin-kit';
import { type Event, Push, type SocketOptions } from 'zeromq';
import { pack } from './batch.ts';
import { NamedEndpoint } from './named-endpoint.ts';
import { readEvents } from './read-events.ts';
import { SendQueue } from './send-queue.ts';
import type { ResolvedZmqOptions } from './zmq-transport-options.ts';

/**
 * The maximum number of messages that ZeroMQ itself holds for a peer. It is low, because messages can be large. A higher limit
 * does not make sending faster.
 */
const sendHighWaterMark = 2;
const refusedRetryMs = 1_000;

/** The options of a connection to a peer. */
export interface PeerConnectionOptions {
  readonly socket: SocketOptions<Push>;
  /** The first part of each message, which proves the sender's identity to the peer. Undefined without CURVE. */
  readonly proof?: Uint8Array;
}

/** The connection to one peer at one endpoint: a socket, and the frames waiting to be sent. */
export class PeerConnection {
  readonly endpoint: string;
  /** True if anything was sent since this property was last set to false. */
  used = true;
  readonly #peer: NodeId;
  readonly #socketOptions: () => PeerConnectionOptions;
  readonly #trouble: TroubleReporter;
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
  #retry: NodeJS.Timeout | undefined;
  #isClosed = false;
  #ended: Promise<void> = Promise.resolve();

  /** If `options` throws, or ZeroMQ rejects the options or the endpoint, the connection tries again later. */
  constructor(
    peer: NodeId,
    endpoint: string,
    options: () => PeerConnectionOptions,
    limits: Pick<ResolvedZmqOptions, 'peerQueueBytesMax' | 'peerQueueFramesMax' | 'reconnectMs' | 'reconnectMsMax'>,
    trouble: TroubleReporter,
  ) {
    this.endpoint = endpoint;
    this.#peer = peer;
    this.#socketOptions = options;
    this.#trouble = trouble;
    this.#queue = new SendQueue(limits.peerQueueBytesMax, limits.peerQueueFramesMax);
    this.#name = NamedEndpoint.of(endpoint, {
      reconnectMs: limits.reconnectMs,
      reconnectMsMax: limits.reconnectMsMax,
      onChange: () => this.#dial(),
      onError: (reason) => this.#reportDown(reason),
    });
    this.#connect();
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
      this.#write([frame]);
      return;
    }
    const dropped = this.#queue.push(frame);
    if (dropped > 0) this.#trouble.dropped(this.#peer, dropped, 'the peer does not keep up');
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
    try {
      const { socket: options, proof } = this.#socketOptions();
      const socket = new Push({ ...options, sendHighWaterMark, immediate: true });
      this.#socket = socket;
      this.#proof = proof === undefined ? [] : [proof];
      this.#ended = readEvents(socket.events, (event) => socket === this.#socket && this.#onEvent(event));
    } catch (error) {
      this.#onRefused(`cannot connect to ${this.endpoint}: ${(error as Error).message}`);
      return;
    }
    this.#dial();
    this.#name?.resolve();
    if (this.#socket !== undefined) this.#onDone();
  }

  /** Ends any earlier attempt, and connects. The socket stays open, so it keeps the message that waits for the connection. */
  #dial(): void {
    const socket = this.#socket;
    const endpoint = this.#name === undefined ? this.endpoint : this.#name.current;
    if (socket === undefined || endpoint === undefined) return;
    this.#isWaiting = false;
    try {
      if (this.#dialled !== undefined) socket.disconnect(this.#dialled);
      this.#dialled = endpoint;
      socket.ipv6 = endpoint.includes('[');
      socket.connect(endpoint);
    } catch (error) {
      this.#onRefused(`cannot connect to ${this.endpoint}: ${(error as Error).message}`);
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
  #write(frames: Uint8Array[]): void {
    const socket = this.#socket;
    if (socket === undefined) return;
    this.#isBusy = true;
    socket.send([...this.#proof, ...pack(frames)]).then(this.#done, (error: Error) => {
      if (this.#isClosed) return;
      this.#trouble.dropped(this.#peer, frames.length, `the connection was lost: ${error.message}`);
      if (socket === this.#socket) this.#onDone();
    });
  }

  #onDone(): void {
    this.#isBusy = false;
    if (this.#queue.length > 0) this.#write(this.#queue.take());
  }

  #onEvent(event: Event): void {
    this.#isWaiting = event.type === 'connect:retry';
    switch (event.type) {
      case 'handshake':
        if (this.#state === 'down') this.#trouble.report({ type: 'reconnected', peer: this.#peer });
        this.#state = 'up';
        this.#name?.noteUp();
        break;
      case 'disconnect':
        this.#onDown('the connection was lost');
        break;
      case 'connect:retry':
        this.#onDown(`nothing answers at ${this.endpoint}`);
        break;
      case 'handshake:error:auth':
        this.#onRefused('the peer does not know the key of this node');
        break;
      case 'handshake:error:protocol':
        this.#onRefused(`the encryption handshake failed: ${event.error.message} (${event.error.code})`);
        break;
      case 'handshake:error:other':
        this.#onDown('the peer ended the handshake: the keys or protocols of the two nodes do not match');
        break;
    }
  }

  #onDown(reason: string): void {
    this.#name?.noteDown();
    this.#reportDown(reason);
  }

  #reportDown(reason: string): void {
    if (this.#state !== 'down') this.#trouble.report({ type: 'disconnected', peer: this.#peer, reason });
    this.#state = 'down';
  }

  /**
   * Handles an error after which ZeroMQ does not try to connect again. This class tries again, because an operator may correct
   * the key.
   */
  #onRefused(reason: string): void {
    this.#onDown(reason);
    this.#isBusy = true;
    this.#disconnect();
    this.#retry = setTimeout(() => this.#connect(), refusedRetryMs).unref();
  }
}
