import { connect } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { type NodeId, TransportError } from '@paxakos/core/contracts';
import type { TroubleReporter } from '@paxakos/core/plugin-kit';
import { escapeText } from '@paxakos/settings';
import { type Event, Pull, type SocketOptions } from 'zeromq';
import { unpack } from './batch.ts';
import { type Hello, newestVersion, readHello } from './hello.ts';
import { Inbox } from './inbox.ts';
import { readEvents } from './read-events.ts';
import type { SenderCheck } from './sender-check.ts';

/**
 * 0 means that ZeroMQ's own receive queue has no limit, so ZeroMQ never stops reading from a connection. If it did stop and the connection were
 * reset, ZeroMQ would abort the process at the next heartbeat probe among the unread bytes (libzmq issue 4364, H96). `Inbox` limits the backlog
 * instead.
 */
const receiveHighWaterMark = 0;

/** The maximum number of messages that move into the inbox between two deliveries. */
const readsAtOnceMax = 4_096;

/**
 * Delivery yields to the event loop after this many frames, or after `turnMsMax` ms. Even a few frames can take a long time if each is expensive to
 * handle.
 */
const framesPerTurnMax = 1_000;
const turnMsMax = 4;
const messagesAtOnceMax = 32;

/** The time without a refused connection after which the end of the refusals is reported, in milliseconds. */
const refusalMs = 15_000;

/** Receives a frame. `sender` is the id of its sender, if a key has proven this id. */
export type Deliver = (frame: Uint8Array, sender?: NodeId) => void;

/** The socket that receives the frames from all peers. */
export class ListeningSocket {
  readonly endpoint: string;
  /** Called for each connection that the socket accepts. */
  onAccept: (() => void) | undefined;
  onHello: ((hello: Hello) => void) | undefined;
  readonly #inbox = new Inbox();
  readonly #socket: Pull;
  readonly #trouble: TroubleReporter;
  readonly #senders: SenderCheck | undefined;
  readonly #ended: Promise<void>;
  #isClosed = false;
  #refusedAt = 0;
  #refusalEnd: NodeJS.Timeout | undefined;

  /**
   * Starts listening immediately. With `senders`, each message must begin with a proof of its sender's identity. If the socket cannot
   * listen, throws a `TransportError` that names the endpoint and the cause.
   */
  constructor(endpoint: string, options: SocketOptions<Pull>, trouble: TroubleReporter, senders?: SenderCheck) {
    this.#trouble = trouble;
    this.#senders = senders;
    const socket = new Pull({ ...options, receiveHighWaterMark });
    try {
      socket.bindSync(endpoint);
      // Events must be read only after `bindSync`. Otherwise, a `bindSync` error would not include the cause.
      this.#ended = readEvents(socket.events, (event) => this.#onEvent(event));
    } catch (error) {
      socket.close();
      throw cannotListen(endpoint, error);
    }
    this.#socket = socket;
    this.endpoint = socket.lastEndpoint ?? endpoint;
  }

  /** Delivers all frames until the socket is closed. */
  async receiveAll(deliver: Deliver): Promise<void> {
    let frames = 0;
    let turnAt = performance.now();
    while (!this.#isClosed) {
      try {
        await this.#readWaiting();
      } catch {
        return; // `receive` rejects when the socket is closed
      }
      // Waiting messages are delivered together, so that a node that has fallen behind answers them with one frame and one write.
      for (let count = 0; count < messagesAtOnceMax; count += 1) {
        const parts = this.#inbox.shift();
        if (parts === undefined) break;
        frames += this.#take(parts, deliver);
        if (frames < framesPerTurnMax && performance.now() < turnAt + turnMsMax) continue;
        frames = 0;
        await nextTurn(); // a flood must not keep timers and other sockets waiting
        turnAt = performance.now();
        break;
      }
    }
  }

  /** Moves the messages that ZeroMQ holds into the inbox. If the inbox is empty, waits for a message. */
  async #readWaiting(): Promise<void> {
    for (let count = 0; count < readsAtOnceMax && (this.#inbox.length === 0 || this.#socket.readable); count += 1) {
      const dropped = this.#inbox.push(await this.#socket.receive());
      if (dropped > 0) this.#trouble.dropped(undefined, dropped, 'this node does not keep up');
    }
  }

  /** Delivers the frames of a message and returns how many there were. A message that is dropped counts as one frame. */
  #take(parts: Buffer[], deliver: Deliver): number {
    const proof = this.#senders === undefined ? undefined : parts.shift();
    const sender = proof === undefined ? undefined : this.#senders?.senderOf(proof);
    if (this.#senders !== undefined && sender === undefined) {
      this.#trouble.dropped(undefined, 1, 'the key of the sender is not the one that curve.peers lists for its id');
      return 1;
    }
    const hello = readHello(parts);
    if (hello !== undefined) {
      const remedy = `this node reads up to version ${newestVersion}: upgrade this node`;
      if (typeof hello === 'number') this.#trouble.refused(sender, `a message has version ${hello}, and ${remedy}`);
      else this.onHello?.({ ...hello, from: sender ?? hello.from });
      return 1;
    }
    const delivered = unpack(parts, (frame) => {
      if (this.#isClosed) return;
      try {
        deliver(frame, sender);
      } catch (error) {
        this.#trouble.dropped(undefined, 1, `the function that receives frames threw: ${String(error)}`);
      }
    });
    if (delivered < 0) this.#trouble.dropped(undefined, 1, 'a message has an unknown format');
    return Math.max(delivered, 1);
  }

  /** Closes the socket. Resolves when ZeroMQ has released the endpoint. */
  close(): Promise<void> {
    this.#isClosed = true;
    clearTimeout(this.#refusalEnd);
    this.#socket.close();
    return this.#ended;
  }

  #onEvent(event: Event): void {
    if (event.type === 'accept' && !this.#isClosed) this.onAccept?.();
    // Do not report a broken handshake as a wrong setting: a port scan, or a peer that stops, causes one too.
    if (event.type === 'handshake:error:other')
      this.#trouble.dropped(undefined, 1, 'a connection ended during its handshake');
    if (event.type !== 'handshake:error:auth' && event.type !== 'handshake:error:protocol') return;
    const now = performance.now();
    if (this.#isClosed || (this.#refusedAt !== 0 && now - this.#refusedAt < 100)) return; // an unknown peer may keep trying
    this.#refusedAt = now;
    const reason = `a connection was refused (${event.error.message}): set curve on all nodes, with the key of every node in curve.peers`;
    this.#trouble.report({ type: 'disconnected', reason, isRefusal: true });
    clearTimeout(this.#refusalEnd);
    this.#refusalEnd = setTimeout(() => this.#trouble.report({ type: 'reconnected' }), refusalMs).unref();
  }
}

const noSuchAddress = 'bind takes an IP address of this machine or the name of an interface, not a host name';
const remedies: Readonly<Record<string, string>> = {
  EADDRINUSE: 'something is already listening there: stop it, or use another endpoint',
  EADDRNOTAVAIL: noSuchAddress,
  ENODEV: noSuchAddress,
  EACCES:
    'this user is not allowed to listen there: choose a port from 1024 up, or a directory that the user can write to',
  ENOENT: 'its directory does not exist: create it first',
  ENAMETOOLONG: 'the path is too long for a socket (at most 107 bytes on Linux, 103 on macOS): choose a shorter one',
  EINVAL: 'that is not an endpoint: write tcp://ip:port or ipc:///path',
};

function cannotListen(endpoint: string, cause: unknown): TransportError {
  const { code = '', message } = cause as NodeJS.ErrnoException;
  return new TransportError(`cannot listen at ${escapeText(endpoint)}: ${remedies[code] ?? message} (${code})`, {
    cause,
    isRefusal: code in remedies,
  });
}

/**
 * Rejects with a `TransportError` if a running process listens at an IPC endpoint, because ZeroMQ would take over that process's socket
 * path. A path left behind by a killed process can be reused.
 */
export async function checkIpcFree(endpoint: string): Promise<void> {
  const path = /^ipc:\/\/([^*].*)$/.exec(endpoint)?.[1];
  if (path === undefined) return;
  const socket = connect({ path: path.replace(/^@/, '\0') });
  const isTaken = await new Promise<boolean>((resolve) => {
    socket.once('connect', () => resolve(true)).once('error', () => resolve(false));
  });
  socket.destroy();
  if (isTaken) throw cannotListen(endpoint, Object.assign(new Error('address in use'), { code: 'EADDRINUSE' }));
}
