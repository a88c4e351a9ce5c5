import { SpareBuffer } from '@paxakos/core/internal';

/** The size of the length that precedes each frame, in bytes. */
export const lengthBytes = 4;

/** A length with this bit set marks a notice: a control frame that is meant for the transport itself. */
export const noticeFlag: number = 2 ** 31;

/** The memory in which all splitters assemble their frames. */
const spare = new SpareBuffer();

/**
 * Splits a stream of bytes into frames. Each frame follows its length, in big-endian order. Empty frames are skipped. A frame is valid only until
 * its listener returns.
 */
export class FrameSplitter {
  readonly #onFrame: (frame: Uint8Array) => void;
  /** How many of the four bytes of the length prefix have arrived, and the value of those bytes. */
  #lengthRead = 0;
  #length = 0;
  /** A frame that spans several chunks, and the number of its bytes that have arrived. */
  #partial: Uint8Array | undefined;
  #filled = 0;
  /** The maximum size of a frame. `onFrame` may change it for the next frame. */
  bytesMax: number;
  /** Receives the notices. Without it, a notice counts as a frame that is too long. */
  onNotice: ((notice: Uint8Array) => void) | undefined;
  #isNotice = false;

  constructor(bytesMax: number, onFrame: (frame: Uint8Array) => void) {
    this.bytesMax = bytesMax;
    this.#onFrame = onFrame;
  }

  /** Calls `onFrame` for each frame that this chunk completes. Returns false if a frame is too long. */
  add(chunk: Uint8Array): boolean {
    for (let at = 0; at < chunk.length;) {
      if (this.#lengthRead === lengthBytes) {
        at = this.#takeBody(chunk, at);
        continue;
      }
      this.#length = this.#length * 256 + (chunk[at] as number);
      this.#lengthRead += 1;
      at += 1;
      if (this.#lengthRead < lengthBytes) continue;
      this.#isNotice = this.onNotice !== undefined && this.#length >= noticeFlag;
      if (this.#isNotice) this.#length -= noticeFlag;
      if (this.#length > this.bytesMax) return false;
      if (this.#length === 0) this.#lengthRead = 0;
    }
    return true;
  }

  /** Consumes bytes of the current frame's body, and returns the position in `chunk` after them. */
  #takeBody(chunk: Uint8Array, at: number): number {
    const count = Math.min(this.#length - this.#filled, chunk.length - at);
    // Create a plain `Uint8Array` view, and not a Buffer. A receiver may call `slice` to copy the frame, and `slice` of a Buffer does not copy.
    const part = new Uint8Array(chunk.buffer, chunk.byteOffset + at, count);
    if (count < this.#length) {
      this.#partial ??= spare.allocate(this.#length);
      this.#partial.set(part, this.#filled);
      this.#filled += count;
      if (this.#filled < this.#length) return at + count;
    }
    const frame = this.#partial ?? part;
    this.#partial = undefined;
    this.#filled = 0;
    this.#length = 0;
    this.#lengthRead = 0;
    if (this.#isNotice) this.onNotice?.(frame);
    else this.#onFrame(frame);
    if (frame !== part) spare.recycle(frame);
    return at + count;
  }
}
