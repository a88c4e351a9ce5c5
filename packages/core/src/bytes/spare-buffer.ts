/** Returns an array of this length. Its content is arbitrary, and its buffer may be longer. */
export type Allocate = (length: number) => Uint8Array;

export const allocateNew: Allocate = (length) => new Uint8Array(length);

/** A shorter array is not worth reusing, and a longer one would occupy too much memory while it is not used. */
const bytesMin = 1_024;
const bytesMax = 4 * 1_024 * 1_024;

/** A pool of one buffer for short-lived arrays. V8 runs a full collection after about each 10 MB of garbage outside its heap. */
export class SpareBuffer {
  #buffer: ArrayBufferLike | undefined;

  readonly allocate: Allocate = (length) => {
    const buffer = this.#buffer;
    if (length < bytesMin || buffer === undefined || buffer.byteLength < length) return new Uint8Array(length);
    this.#buffer = undefined;
    return new Uint8Array(buffer, 0, length);
  };

  /** Offers the whole buffer of these bytes for reuse. Nobody may use any view of that buffer afterwards. */
  recycle(bytes: Uint8Array): void {
    if (bytes.length < bytesMin) return;
    const { buffer } = bytes;
    if (buffer.byteLength > (this.#buffer?.byteLength ?? 0) && buffer.byteLength <= bytesMax) this.#buffer = buffer;
  }
}
