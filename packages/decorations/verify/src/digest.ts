/** A hash of a state: 64 bits, as 16 hexadecimal digits. It detects accidental differences, but not malicious ones. */
export type Digest = string;

/** Computes a digest from any number of parts. The result also depends on where one part ends and the next one begins. */
export class DigestBuilder {
  #high = 0x811c9dc5;
  #low = 0x9e3779b9;

  /** Adds bytes, or a string. Throws a `TypeError` for anything else. */
  add(content: Uint8Array | string): this {
    const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
    if (!(bytes instanceof Uint8Array)) throw new TypeError('the digest function must return a string or a Uint8Array');
    this.beginPart(bytes.length);
    return this.addPiece(bytes);
  }

  /** Begins a part of `length` bytes, whose pieces follow. */
  beginPart(length: number): void {
    this.#high ^= length;
  }

  /** Adds a piece of the current part. The length of each piece but the last must be a multiple of 4. */
  addPiece(bytes: Uint8Array): this {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    let high = this.#high;
    let low = this.#low;
    let at = 0;
    for (const end = bytes.length - 3; at < end; at += 4) {
      const word = view.getUint32(at, true);
      high = Math.imul(high ^ word, 0x01000193);
      high ^= high >>> 13;
      low = Math.imul(low ^ word, 0x5bd1e995);
      low ^= low >>> 15;
    }
    for (; at < bytes.length; at += 1) {
      const byte = bytes[at] as number;
      high = Math.imul(high ^ byte, 0x01000193);
      low = Math.imul(low ^ byte, 0x5bd1e995);
      low ^= low >>> 15;
    }
    this.#high = high;
    this.#low = low;
    return this;
  }

  get digest(): Digest {
    return hex(this.#high) + hex(this.#low);
  }
}

function hex(word: number): string {
  return (word >>> 0).toString(16).padStart(8, '0');
}
