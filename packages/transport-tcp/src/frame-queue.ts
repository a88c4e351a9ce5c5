import { lengthBytes } from './frame-splitter.ts';

/** The estimated memory that a waiting frame takes in addition to its bytes. */
const overheadBytes = 128;

/**
 * A frame of this size or more is written from its own memory. Smaller frames are copied together, because passing one more buffer to the socket
 * costs more than the copy.
 */
const copiedBytesMax = 16_384;

/** The frames that wait for a connection. */
export class FrameQueue {
  #frames: Uint8Array[] = [];
  /** The memory that the frames take. */
  bytes = 0;

  get size(): number {
    return this.#frames.length;
  }

  /** Adds a frame. Returns false, and adds nothing, if the frames would then take more than `bytesMax`. */
  add(frame: Uint8Array, bytesMax: number): boolean {
    const bytes = this.bytes + frame.length + overheadBytes;
    if (bytes > bytesMax) return false;
    this.bytes = bytes;
    this.#frames.push(frame);
    return true;
  }

  /** Removes all frames, and returns them. */
  take(): readonly Uint8Array[] {
    const frames = this.#frames;
    this.#frames = [];
    this.bytes = 0;
    return frames;
  }

  /** Removes all frames, and returns the buffers to write, which include the length of each frame. */
  takeEncoded(): readonly Uint8Array[] {
    const frames = this.take();
    let copiedBytes = 0;
    for (const { length } of frames) copiedBytes += lengthBytes + (length < copiedBytesMax ? length : 0);
    const copied = Buffer.allocUnsafe(copiedBytes);
    const buffers: Uint8Array[] = [];
    let from = 0;
    let at = 0;
    for (const frame of frames) {
      at = copied.writeUInt32BE(frame.length, at);
      if (frame.length < copiedBytesMax) {
        copied.set(frame, at);
        at += frame.length;
      } else {
        buffers.push(copied.subarray(from, at), frame);
        from = at;
      }
    }
    if (from < at) buffers.push(from === 0 ? copied : copied.subarray(from));
    return buffers;
  }
}
