/** Identifies the content of a block: 32 hexadecimal digits. */
export type BlockKey = string;

function rotated(word: number, bits: number): number {
  return (word << bits) | (word >>> (32 - bits));
}

function mixed(lane: number): number {
  const first = Math.imul(lane ^ (lane >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return second ^ (second >>> 16);
}

function digitsOf(lane: number): string {
  return (lane >>> 0).toString(16).padStart(8, '0');
}

/**
 * Computes the key of a block step by step. The key is a 128-bit hash (MurmurHash3; the last bytes are padded with zeros). It
 * protects against accidental collisions, but not against attacks.
 */
export class BlockHash {
  readonly #lanes = new Int32Array(4);
  #length = 0;

  /** Adds bytes. The length must be a multiple of 16, except in the final call. */
  add(bytes: Uint8Array): void {
    const whole = bytes.length - (bytes.length % 16);
    mix(this.#lanes, new DataView(bytes.buffer, bytes.byteOffset, whole));
    this.#length += bytes.length;
    if (whole === bytes.length) return;
    const rest = new Uint8Array(16);
    rest.set(bytes.subarray(whole));
    mix(this.#lanes, new DataView(rest.buffer));
  }

  /** Returns the key of all the bytes added. */
  key(): BlockKey {
    const lanes = this.#lanes.map((lane) => lane ^ this.#length);
    // Mixes the four 32-bit words (lanes), so that each of them affects every digit of the result.
    spread(lanes);
    const result = lanes.map(mixed);
    spread(result);
    return Array.from(result, digitsOf).join('');
  }
}

export function blockKey(bytes: Uint8Array): BlockKey {
  const hash = new BlockHash();
  hash.add(bytes);
  return hash.key();
}

function mix(lanes: Int32Array, view: DataView): void {
  let [a = 0, b = 0, c = 0, d = 0] = lanes;
  for (let at = 0; at < view.byteLength; at += 16) {
    a ^= Math.imul(rotated(Math.imul(view.getInt32(at, true), 0x239b961b), 15), 0xab0e9789);
    a = (Math.imul((rotated(a, 19) + b) | 0, 5) + 0x561ccd1b) | 0;
    b ^= Math.imul(rotated(Math.imul(view.getInt32(at + 4, true), 0xab0e9789), 16), 0x38b34ae5);
    b = (Math.imul((rotated(b, 17) + c) | 0, 5) + 0x0bcaa747) | 0;
    c ^= Math.imul(rotated(Math.imul(view.getInt32(at + 8, true), 0x38b34ae5), 17), 0xa1e38b93);
    c = (Math.imul((rotated(c, 15) + d) | 0, 5) + 0x96cd1c35) | 0;
    d ^= Math.imul(rotated(Math.imul(view.getInt32(at + 12, true), 0xa1e38b93), 18), 0x239b961b);
    d = (Math.imul((rotated(d, 13) + a) | 0, 5) + 0x32ac3b17) | 0;
  }
  lanes.set([a, b, c, d]);
}

function spread(lanes: Int32Array): void {
  const [a = 0, b = 0, c = 0, d = 0] = lanes;
  const sum = (a + b + c + d) | 0;
  lanes.set([sum, b + sum, c + sum, d + sum]);
}
