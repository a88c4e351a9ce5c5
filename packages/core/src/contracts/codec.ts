/**
 * Converts values to bytes and back. `decode(encode(value))` equals `value`, and equal values are encoded to equal bytes on every
 * node.
 *
 * The functions throw if their argument is invalid. `decode` and `decodeParts` must be safe to call with any bytes.
 */
export interface Codec<T = unknown> {
  encode(value: T): Uint8Array;
  decode(bytes: Uint8Array): T;
  /**
   * Encodes a large value in parts of at most about 64 KiB. The node encodes frozen states in this way, and does other work between parts.
   * Equal values are encoded to equal parts on every node. Without this function, the node encodes a state in one step.
   */
  encodeParts?(value: T): Iterable<Uint8Array>;
  /** Decodes the parts of one value. Required if `encodeParts` is defined. */
  decodeParts?(parts: AsyncIterable<Uint8Array>): Promise<T>;
}
