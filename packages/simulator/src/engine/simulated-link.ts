/**
 * The fate of a frame that cannot be sent immediately. `queued`: it waits for the frames before it. `dropped`: the link discards the frame,
 * because its queue is full.
 */
export type Congestion = 'dropped' | 'queued';

/**
 * The number of bytes that may be queued in one direction of a link. This limit is low because simulated links are slow: draining this
 * queue at 1 KB/s takes as long as draining 16 MiB at 1 MB/s.
 */
export const linkQueueBytesMax = 16_384;

/**
 * One direction of a link with limited bandwidth. Each frame waits for earlier frames, then takes time in proportion to its size. If too
 * many bytes are queued, the link drops the frame, just as a transport would.
 */
export class SimulatedLink {
  /** The time at which the link will finish sending its queued frames. */
  #freeAt = 0;
  #bytesPerMs = 0;

  /** Returns the number of bytes that the link has not sent yet. */
  waitingBytes(now: number): number {
    return Math.max(0, this.#freeAt - now) * this.#bytesPerMs;
  }

  /**
   * Queues a frame. Returns how long it will be until the frame is fully sent, in ms, or `undefined` if the link drops it. An idle link
   * accepts a frame of any size.
   */
  take(now: number, frameBytes: number, bytesPerMs: number): number | undefined {
    const waiting = this.waitingBytes(now);
    if (waiting > 0 && waiting + frameBytes > linkQueueBytesMax) return undefined;
    this.#bytesPerMs = bytesPerMs;
    this.#freeAt = now + (waiting + frameBytes) / bytesPerMs;
    return this.#freeAt - now;
  }
}
