import type { Clock } from '../../contracts/index.ts';
import { type BlockKey, blockKey } from './block-key.ts';

/** The retention time for unused blocks in memory, in milliseconds. */
const keptMs = 30_000;

interface StoredBlock {
  readonly bytes: Uint8Array;
  usedAt: number;
}

/**
 * The large blocks that this node has recently sent or received. If a peer requests a part of a block, this node reads the part
 * from this store. If a later message contains the same block, for example because a proposal is repeated, the block need not cross
 * the link again.
 */
export class BlockStore {
  readonly #clock: Clock;
  readonly #bytesMax: number;
  /** The most recently used block comes last. */
  readonly #blocks = new Map<BlockKey, StoredBlock>();
  /** Caches the key (hash) of each byte array that never changes, so that the array is hashed only once. */
  readonly #keys = new WeakMap<Uint8Array, BlockKey>();
  #bytes = 0;
  #cancelExpiry: (() => void) | undefined;

  constructor(clock: Clock, bytesMax: number) {
    this.#clock = clock;
    this.#bytesMax = bytesMax;
  }

  /** The total size of all blocks, in bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  /**
   * Adds a block to send, and returns its key. Copies the bytes unless `lasting` is true. Pass true only if the bytes never change.
   */
  add(bytes: Uint8Array, lasting: boolean): BlockKey {
    const known = lasting ? this.#keys.get(bytes) : undefined;
    // Copy with the constructor, because `slice` returns a view for a `Buffer`.
    const own = lasting ? bytes : new Uint8Array(bytes);
    const key = known ?? blockKey(own);
    if (this.get(key) === undefined) this.#keep(key, own);
    this.#keys.set(own, key);
    return key;
  }

  /** Adds a block that has arrived. `key` must be the key of the bytes. */
  addReceived(key: BlockKey, bytes: Uint8Array): void {
    this.#keep(key, bytes);
    this.#keys.set(bytes, key);
  }

  get(key: BlockKey): Uint8Array | undefined {
    const block = this.#blocks.get(key);
    if (block === undefined) return undefined;
    block.usedAt = this.#clock.now();
    this.#blocks.delete(key);
    this.#blocks.set(key, block);
    return block.bytes;
  }

  /** Removes all blocks. */
  clear(): void {
    this.#cancelExpiry?.();
    this.#cancelExpiry = undefined;
    this.#blocks.clear();
    this.#bytes = 0;
  }

  /** Keeps a block. If the store is then too large, removes the least recently used blocks. */
  #keep(key: BlockKey, bytes: Uint8Array): void {
    this.#remove(key);
    this.#blocks.set(key, { bytes, usedAt: this.#clock.now() });
    this.#bytes += bytes.length;
    for (const first of this.#blocks.keys()) {
      if (this.#bytes <= this.#bytesMax || first === key) break;
      this.#remove(first);
    }
    this.#cancelExpiry ??= this.#clock.after(keptMs, () => this.#expire());
  }

  #remove(key: BlockKey): void {
    this.#bytes -= this.#blocks.get(key)?.bytes.length ?? 0;
    this.#blocks.delete(key);
  }

  #expire(): void {
    this.#cancelExpiry = undefined;
    const now = this.#clock.now();
    for (const [key, { usedAt }] of this.#blocks) {
      if (now < usedAt + keptMs) {
        this.#cancelExpiry = this.#clock.after(usedAt + keptMs - now, () => this.#expire());
        return;
      }
      this.#remove(key);
    }
  }
}
