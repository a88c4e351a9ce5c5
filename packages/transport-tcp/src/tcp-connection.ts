import type { Socket } from 'node:net';
import { FrameQueue } from './frame-queue.ts';
import { FrameSplitter } from './frame-splitter.ts';

/** The maximum size of a frame, in bytes. Core splits longer messages. */
export const frameBytesMax = 1_048_576;

/** The maximum size of a frame during the greeting, in bytes. */
const greetingBytesMax = 1_024;

/** The number of ticks within `silenceMs`. */
export const ticksPerSilence = 5;

/** The time that `end` waits for the other side, in milliseconds. */
const lingerMs = 250;

const keepAlive: Uint8Array = new Uint8Array(0);

/** Sends and receives frames over one socket, and notices if the other side falls silent. */
export class TcpConnection {
  readonly socket: Socket;
  readonly #queuedBytesMax: number;
  readonly #queue = new FrameQueue();
  readonly #splitter = new FrameSplitter(greetingBytesMax, (frame) => {
    if (this.#reason === undefined) this.#onFrame(frame);
  });
  #onFrame: (frame: Uint8Array) => void = () => {};
  #isGreeted = false;
  #isFlushDue = false;
  #hasWritten = false;
  #silentTicks = 0;
  #bytesRead = 0;
  /** The reason why the connection is closing; `undefined` while it is open. */
  #reason: string | undefined;
  /** Resolves to the reason once the socket is closed. */
  readonly closed: Promise<string>;

  constructor(socket: Socket, queuedBytesMax: number) {
    this.socket = socket;
    this.#queuedBytesMax = queuedBytesMax;
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => {
      // Before the greeting, single bytes must not keep a stranger's connection open.
      if (this.#isGreeted) this.#silentTicks = 0;
      if (this.#reason === undefined && !this.#splitter.add(chunk))
        this.destroy('the other side does not speak this protocol');
      // Empty frames are skipped, so the limit on each frame does not limit what a stranger can send.
      this.#bytesRead += chunk.length;
      if (!this.#isGreeted && this.#bytesRead > 2 * greetingBytesMax) this.destroy('the greeting is too long');
    });
    socket.on('drain', this.#flush);
    // If a name has several addresses, the error has a code but no message.
    socket.on('error', (error: NodeJS.ErrnoException) => this.destroy(error.message || String(error.code)));
    this.closed = new Promise((resolve) => {
      socket.once('close', () => {
        this.#reason ??= 'the other side closed the connection';
        resolve(this.#reason);
      });
    });
  }

  /** Sets the function that receives the next frames of the greeting. */
  expect(onFrame: (frame: Uint8Array) => void): void {
    this.#onFrame = onFrame;
  }

  /** Ends the greeting. From now on, frames may have their full size, and go to `onFrame`. */
  greeted(onFrame: (frame: Uint8Array) => void): void {
    this.#isGreeted = true;
    this.#silentTicks = 0;
    this.#splitter.bytesMax = frameBytesMax;
    this.#onFrame = onFrame;
  }

  /**
   * Sends a frame. Returns false if the queue is full. The first frames of a turn of the event loop leave at once, because a peer may be
   * waiting for them. The others leave together at the end of the turn, because each write is expensive.
   */
  send(frame: Uint8Array): boolean {
    if (!this.#queue.add(frame, this.#queuedBytesMax - this.socket.writableLength)) return false;
    if (this.#isFlushDue) return true;
    this.#isFlushDue = true;
    process.nextTick(this.#flush);
    setImmediate(this.#endTurn);
    return true;
  }

  readonly #endTurn = (): void => {
    this.#isFlushDue = false;
    this.#flush();
  };

  readonly #flush = (): void => {
    // While the socket is busy, the frames stay in the queue, which counts their true memory.
    if (!this.socket.writableNeedDrain) this.#write();
  };

  #write(): void {
    const { socket } = this;
    if (this.#queue.size === 0 || !socket.writable) return;
    this.#hasWritten = true;
    socket.cork();
    for (const buffer of this.#queue.takeEncoded()) socket.write(buffer);
    socket.uncork();
  }

  /**
   * Sends a sign of life if the connection is idle, and closes the connection if the other side is silent. The connection counts ticks
   * instead of time, so that a pause of this process does not count against the other side.
   */
  tick(): void {
    this.#silentTicks += 1;
    if (this.#silentTicks > ticksPerSilence)
      return this.destroy(this.#isGreeted ? 'the other side has fallen silent' : 'no answer in time');
    if (this.#isGreeted && !this.#hasWritten && this.#queue.size === 0) {
      this.#queue.add(keepAlive, this.#queuedBytesMax);
      this.#flush();
    }
    this.#hasWritten = false;
  }

  /** Closes the connection at once. */
  destroy(reason: string): void {
    this.#reason ??= reason;
    this.socket.destroy();
  }

  /** Sends the waiting frames, and closes the connection. Delivers no more frames. */
  end(reason: string): void {
    if (this.#reason !== undefined) return;
    if (!this.#isGreeted && this.#queue.size === 0) return this.destroy(reason);
    this.#reason = reason;
    this.#write();
    this.socket.end();
    const timer = setTimeout(() => this.socket.destroy(), lingerMs);
    this.socket.once('close', () => clearTimeout(timer));
  }
}
