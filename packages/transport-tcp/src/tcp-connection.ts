import type { Socket } from 'node:net';
import { realTime } from '@paxakos/core/plugin-kit';
import { showText } from '@paxakos/settings';
import { type Failure, failureOf, refusal } from './failure.ts';
import { FrameQueue } from './frame-queue.ts';
import { FrameSplitter, lengthBytes, noticeFlag } from './frame-splitter.ts';

/** The maximum size of a frame, in bytes. Core splits longer messages. */
export const frameBytesMax = 1_048_576;

/** The maximum size of a frame during the greeting, in bytes. */
const greetingBytesMax = 1_024;

/** The number of calls of `tick` within `silenceMs`. */
export const ticksPerSilence = 5;

/** The time that `end` waits for the other side, in milliseconds. */
const lingerMs = 250;

/** The shortest keep-alive interval that a peer can ask for, in milliseconds. */
const keepAliveMsMin = 10;

/** The first byte of the notice "I cannot connect to you". The cause follows as text. Notices of other types are ignored. */
const unreachableNotice = 1;

const keepAlive: Uint8Array = new Uint8Array(0);

/**
 * Sends and receives frames over one socket, and closes the socket if the other side sends nothing for `silenceMs`.
 *
 * A connection has two phases. During the greeting, it accepts only small frames, and passes them to the function given to `expect`. After
 * `greeted`, it accepts frames of full size and sends keep-alives. The owner must call `tick` regularly in both phases. After `end` or
 * `destroy`, no frame is delivered, and `closed` resolves to the first reason that was given.
 */
export class TcpConnection {
  readonly socket: Socket;
  readonly #queuedBytesMax: number;
  readonly #silenceMs: number;
  readonly #queue = new FrameQueue();
  readonly #splitter = new FrameSplitter(greetingBytesMax, (frame) => {
    if (this.#failure === undefined) this.#onFrame(frame);
  });
  #onFrame: (frame: Uint8Array) => void = () => {};
  #isGreeted = false;
  #isFlushDue = false;
  #hasWritten = false;
  #silentTicks = 0;
  #bytesRead = 0;
  /** Sends the keep-alives if the other side has a shorter `silenceMs` than this side. Otherwise, `tick` sends them. */
  #keepAliveTimer: NodeJS.Timeout | undefined;
  /** The reason why the connection is closing; `undefined` while it is open. */
  #failure: Failure | undefined;
  /** The first bytes that the other side has sent. */
  firstBytes: Buffer | undefined;
  /** The time at which the other side last sent anything, as a value of `realTime.now()`. */
  heardAt = 0;
  /** Resolves to the reason once the socket is closed. */
  readonly closed: Promise<Failure>;

  constructor(socket: Socket, { queuedBytesMax, silenceMs }: { queuedBytesMax: number; silenceMs: number }) {
    this.socket = socket;
    this.#queuedBytesMax = queuedBytesMax;
    this.#silenceMs = silenceMs;
    socket.setNoDelay(true);
    socket.on('data', (chunk: Buffer) => {
      // Data resets the timeout only after the greeting. Otherwise, an unknown caller could keep the connection open by sending single bytes.
      if (this.#isGreeted) this.#silentTicks = 0;
      this.heardAt = realTime.now();
      this.firstBytes ??= Buffer.from(chunk.subarray(0, 8));
      if (this.#failure === undefined && !this.#splitter.add(chunk)) this.destroyAsForeign();
      // Limit the total bytes of the greeting too. Empty frames are skipped, so an unknown caller could otherwise send them without end.
      this.#bytesRead += chunk.length;
      if (!this.#isGreeted && this.#bytesRead > 2 * greetingBytesMax) this.destroyAsForeign();
    });
    socket.on('drain', this.#flush);
    socket.on('error', (error: NodeJS.ErrnoException) => this.destroy(failureOf(error)));
    this.closed = new Promise((resolve) => {
      socket.once('close', () => {
        realTime.clearInterval(this.#keepAliveTimer);
        this.#failure ??= { reason: 'the other side closed the connection' };
        resolve(this.#failure);
      });
    });
  }

  /** Sets the function that receives the next frames of the greeting. */
  expect(onFrame: (frame: Uint8Array) => void): void {
    this.#onFrame = onFrame;
  }

  /** Ends the greeting. From now on, frames may have their full size, and go to `onFrame`. `silenceMs` is that of the other side. */
  greeted(silenceMs: number, onFrame: (frame: Uint8Array) => void): void {
    this.#isGreeted = true;
    this.#silentTicks = 0;
    this.#splitter.bytesMax = frameBytesMax;
    this.#onFrame = onFrame;
    this.#splitter.onNotice = () => {};
    if (silenceMs >= this.#silenceMs) return;
    const intervalMs = Math.max(keepAliveMsMin, silenceMs / ticksPerSilence);
    this.#keepAliveTimer = realTime.setInterval(() => this.#keepAlive(), intervalMs).unref();
  }

  /** Tells the other side why this node cannot connect to it. */
  sendUnreachable(cause: string): void {
    if (!this.socket.writable || this.socket.writableNeedDrain) return;
    const notice = Buffer.concat([Buffer.alloc(lengthBytes), Uint8Array.of(unreachableNotice), Buffer.from(cause)]);
    notice.writeUInt32BE(noticeFlag + notice.length - lengthBytes);
    this.socket.write(notice);
  }

  /** Sets the function that receives what the other side passes to `sendUnreachable`. */
  onUnreachable(listener: (cause: string) => void): void {
    this.#splitter.onNotice = (notice) => {
      if (notice[0] === unreachableNotice) listener(Buffer.from(notice.subarray(1, greetingBytesMax)).toString());
    };
  }

  /**
   * Sends a frame. Returns false if the queue is full. The first frames in a turn of the event loop are written at once, because a peer may be
   * waiting for them. Later frames are batched into one write at the end of the turn, because each write is expensive.
   */
  send(frame: Uint8Array): boolean {
    if (!this.#queue.add(frame, this.#queuedBytesMax - this.socket.writableLength)) return false;
    if (this.#isFlushDue) return true;
    this.#isFlushDue = true;
    realTime.nextTick(this.#flush);
    realTime.setImmediate(this.#endTurn);
    return true;
  }

  readonly #endTurn = (): void => {
    this.#isFlushDue = false;
    this.#flush();
  };

  readonly #flush = (): void => {
    // While the socket applies backpressure, the frames stay in the queue, whose limit also counts their memory overhead.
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
   * Sends a keep-alive if the connection is idle, and closes the connection if the other side is silent. The timeout counts ticks instead of
   * elapsed time, so that a pause of this process does not look like silence of the other side.
   */
  tick(): void {
    this.#silentTicks += 1;
    if (this.#silentTicks > ticksPerSilence) {
      if (this.#isGreeted) return this.destroy({ reason: 'the other side has fallen silent' });
      const remedy = 'check the firewall, and that a running paxakos node listens there';
      return this.destroy({ reason: 'no answer in time', remedy });
    }
    if (this.#isGreeted && this.#keepAliveTimer === undefined) this.#keepAlive();
  }

  #keepAlive(): void {
    if (!this.#hasWritten && this.#queue.size === 0) {
      this.#queue.add(keepAlive, this.#queuedBytesMax);
      this.#flush();
    }
    this.#hasWritten = false;
  }

  /** Closes the connection at once. */
  destroy(failure: Failure): void {
    this.#failure ??= failure;
    this.socket.destroy();
  }

  /** Closes the connection, because the other side does not speak this protocol. */
  destroyAsForeign(): void {
    if (this.#isGreeted) return this.destroy({ reason: 'the other side has sent a frame that is too long' });
    const answer = showText(this.firstBytes?.toString('latin1') ?? '');
    this.destroy(
      refusal(`the other side does not speak this protocol (it begins with ${answer}): correct the address`),
    );
  }

  /** Sends the waiting frames, and closes the connection. Delivers no more frames. */
  end(reason: string): void {
    if (this.#failure !== undefined) return;
    if (!this.#isGreeted && this.#queue.size === 0) return this.destroy({ reason });
    this.#failure = { reason };
    this.#write();
    this.socket.end();
    const timer = realTime.setTimeout(() => this.socket.destroy(), lingerMs);
    this.socket.once('close', () => realTime.clearTimeout(timer));
  }
}
