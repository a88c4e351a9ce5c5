import { ByteReader, MalformedError } from '../../bytes/byte-reader.ts';
import type { ValueCache } from '../../bytes/value-cache.ts';
import type { BlockKey } from './block-key.ts';
import type { BlockStore } from './block-store.ts';
import { separateBytesMin } from './block-writer.ts';

/** A block that has not arrived yet. */
export interface MissingBlock {
  readonly key: BlockKey;
  readonly length: number;
}

/**
 * The error for a message whose block has not arrived yet. One instance is reused, because it is thrown for every message with a new block, and a
 * new stack trace each time would be slow.
 */
const incomplete = new MalformedError('a block of the message has not arrived yet');

/** Reads messages, and takes their large blocks from a store. */
export class BlockReader extends ByteReader {
  readonly #store: BlockStore;
  /** A block that the last message needs, but that has not arrived yet; `undefined` if there is no such block. */
  missing: MissingBlock | undefined;

  constructor(store: BlockStore, cache: ValueCache) {
    super(undefined, cache);
    this.#store = store;
  }

  override open(bytes: Uint8Array, from = 0, to: number = bytes.length): void {
    super.open(bytes, from, to);
    this.missing = undefined;
  }

  /**
   * Reads a length, and then that many bytes. If the message does not contain the bytes and the store lacks them, sets `missing`
   * and throws.
   */
  override block(bytesMax: number = Number.MAX_SAFE_INTEGER): Uint8Array {
    const length = this.varint();
    if (length > bytesMax) throw new MalformedError('a byte string is too long');
    if (length < separateBytesMin) return this.raw(length);
    const key = this.longId();
    const block = this.#store.get(key);
    if (block === undefined) {
      this.missing = { key, length };
      throw incomplete;
    }
    if (block.length !== length) throw new MalformedError('the length of a block does not match its message');
    return block;
  }
}
