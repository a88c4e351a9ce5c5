import { Fifo } from '@paxakos/core/internal';
import { batchBytesMax, batchFramesMax } from './batch.ts';

/** The frames queued for one peer, limited in both total size and number. The oldest frames are dropped first. */
export class SendQueue {
  readonly #bytesMax: number;
  readonly #framesMax: number;
  readonly #frames = new Fifo<Uint8Array>();
  #bytes = 0;

  constructor(bytesMax: number, framesMax: number) {
    this.#bytesMax = bytesMax;
    this.#framesMax = framesMax;
  }

  get length(): number {
    return this.#frames.size;
  }

  /** Adds a frame. Returns the number of older frames that were dropped to make space. */
  push(frame: Uint8Array): number {
    this.#frames.push(frame);
    this.#bytes += frame.byteLength;
    let dropped = 0;
    while (this.#bytes > this.#bytesMax || this.length > this.#framesMax) {
      this.#shift();
      dropped += 1;
    }
    return dropped;
  }

  /** Removes and returns the frames of the next message. Returns at least one frame, unless the queue is empty. */
  take(): Uint8Array[] {
    const taken: Uint8Array[] = [];
    let bytes = 0;
    for (
      let next = this.#frames.first;
      next !== undefined && taken.length < batchFramesMax;
      next = this.#frames.first
    ) {
      bytes += next.byteLength;
      if (taken.length > 0 && bytes > batchBytesMax) break;
      taken.push(next);
      this.#shift();
    }
    return taken;
  }

  #shift(): void {
    this.#bytes -= this.#frames.first?.byteLength ?? 0;
    this.#frames.shift();
  }
}
