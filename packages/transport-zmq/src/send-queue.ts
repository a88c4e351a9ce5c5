import { batchBytesMax, batchFramesMax } from './batch.ts';

/** The frames queued for one peer, limited in both total size and number. The oldest frames are dropped first. */
export class SendQueue {
  readonly #bytesMax: number;
  readonly #framesMax: number;
  #frames: Uint8Array[] = [];
  #head = 0;
  #bytes = 0;

  constructor(bytesMax: number, framesMax: number) {
    this.#bytesMax = bytesMax;
    this.#framesMax = framesMax;
  }

  get length(): number {
    return this.#frames.length - this.#head;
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
    const last = Math.min(this.#frames.length, this.#head + batchFramesMax);
    let bytes = 0;
    let end = this.#head;
    for (; end < last; end += 1) {
      const next = this.#frames[end]?.byteLength ?? 0;
      if (end > this.#head && bytes + next > batchBytesMax) break;
      bytes += next;
    }
    const taken = this.#frames.slice(this.#head, end);
    this.#bytes -= bytes;
    this.#frames.fill(emptyFrame, this.#head, end); // frees the bytes immediately
    this.#head = end;
    this.#compact();
    return taken;
  }

  #shift(): void {
    this.#bytes -= this.#frames[this.#head]?.byteLength ?? 0;
    this.#frames[this.#head] = emptyFrame;
    this.#head += 1;
    this.#compact();
  }

  /** Keeps at least half of the array in use, so that the cost per frame does not depend on the length of the queue. */
  #compact(): void {
    if (this.#head * 2 < this.#frames.length) return;
    this.#frames = this.#frames.slice(this.#head);
    this.#head = 0;
  }
}

const emptyFrame = new Uint8Array(0);
