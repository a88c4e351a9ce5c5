import type { NodeId } from '@paxakos/core/contracts';
import type { TroubleReporter } from '@paxakos/core/plugin-kit';
import { type Event, Push, type SocketOptions } from 'zeromq';
import { pack } from './batch.ts';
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
  #socket: Push | undefined;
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
    limits: Pick<ResolvedZmqOptions, 'peerQueueBytesMax' | 'peerQueueFramesMax'>,
    trouble: TroubleReporter,
  ) {
    this.endpoint = endpoint;
    this.#peer = peer;
    this.#socketOptions = options;
    this.#trouble = trouble;
    this.#queue = new SendQueue(limits.peerQueueBytesMax, limits.peerQueueFramesMax);
    this.#connect();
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
      socket.connect(this.endpoint);
    } catch (error) {
      this.#onRefused(`cannot connect to ${this.endpoint}: ${(error as Error).message}`);
      return;
    }
    this.#onDone();
  }

  #disconnect(): void {
    const socket = this.#socket;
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
    switch (event.type) {
      case 'handshake':
        if (this.#state === 'down') this.#trouble.report({ type: 'reconnected', peer: this.#peer });
        this.#state = 'up';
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
