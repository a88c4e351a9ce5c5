/** The size of a block (a byte array) that several records share, in bytes. A record is one key with its value. */
const blockBytes = 32_768;

/** A longer record gets a block of its own, so that little space is wasted at the end of a shared block. */
const sharedBytesMax = blockBytes / 16;

/** A block is sparse, and will be compacted, if fewer than this many of its bytes are in use. */
const usedBytesMin = blockBytes * 0.8;

/**
 * A record begins with the offset of its value and the length of its value, in four bytes each. The key follows in UTF-16, which preserves
 * every string, and can be compared without decoding it.
 */
const headerBytes = 8;

/**
 * A record that is shorter than this many bytes is padded. This limits the number of records in a block, and so the time that one compaction takes.
 */
const recordBytesMin = 64;

/** Until there are this many blocks, a shared block starts small and grows, so that a small map needs little memory. */
const smallMapBlocks = 4;

/** A long key is decoded in pieces of this many code units, because `String.fromCharCode` takes only a limited number of arguments. */
const unitsPerCall = 1_024;

/** The position of a record: the index of its block times `blockBytes`, plus its offset in the block. */
export type RecordPosition = number;

/**
 * Stores pairs of a key and a value in large arrays of bytes. A record is never overwritten, so copies of this object can share their
 * blocks.
 */
export class RecordBlocks {
  readonly #blocks: (Uint8Array | undefined)[] = [];
  /** For each block, the total size of the records that have not been released. */
  readonly #usedBytes: number[] = [];
  /** The free indexes in `#blocks`, for reuse. */
  readonly #vacant: number[] = [];
  /** The indexes of the blocks that `compact` will empty. */
  readonly #sparse = new Set<number>();
  /** The index of the block that receives new records, and the offset of its free space. */
  #open: { readonly index: number; end: number } | undefined;

  constructor(original?: RecordBlocks) {
    if (original === undefined) return;
    this.#blocks = original.#blocks.slice();
    this.#usedBytes = original.#usedBytes.slice();
    this.#vacant = original.#vacant.slice();
    this.#sparse = new Set(original.#sparse);
    // The two objects now share the block that receives new records. Only the original keeps adding to it, so the copy treats it like any full
    // block, and compacts it if it is sparse.
    if (original.#open !== undefined) this.#noteIfSparse(original.#open.index);
  }

  /** Stores a copy of the key and the value. */
  add(key: string, value: Uint8Array): RecordPosition {
    const valueOffset = headerBytes + key.length * 2;
    const position = this.#reserve(paddedBytes(valueOffset, value.length));
    const block = this.#blockAt(position);
    const at = position % blockBytes;
    writeLength(block, at, valueOffset);
    writeLength(block, at + 4, value.length);
    for (let index = 0; index < key.length; index++) {
      block[at + headerBytes + index * 2] = key.charCodeAt(index) >>> 8;
      block[at + headerBytes + index * 2 + 1] = key.charCodeAt(index);
    }
    block.set(value, at + valueOffset);
    return position;
  }

  keyAt(position: RecordPosition): string {
    const block = this.#blockAt(position);
    const at = position % blockBytes;
    const end = at + readLength(block, at);
    let key = '';
    for (let from = at + headerBytes; from < end;) {
      const units: number[] = [];
      for (; from < end && units.length < unitsPerCall; from += 2) units.push(readUnit(block, from));
      key += String.fromCharCode(...units);
    }
    return key;
  }

  /** Returns a negative number if the key of the record comes before `key`, 0 if they are equal, and a positive number otherwise. */
  compareKey(position: RecordPosition, key: string): number {
    const block = this.#blockAt(position);
    const at = position % blockBytes;
    let order = (readLength(block, at) - headerBytes) / 2 - key.length;
    for (let index = 0; order === 0 && index < key.length; index++)
      order = readUnit(block, at + headerBytes + index * 2) - key.charCodeAt(index);
    return order;
  }

  /** Returns the value of a record, as a view of its block. */
  valueAt(position: RecordPosition): Uint8Array {
    const block = this.#blockAt(position);
    const at = position % blockBytes;
    const from = at + readLength(block, at);
    return block.subarray(from, from + readLength(block, at + 4));
  }

  /** Marks a record as unused. */
  release(position: RecordPosition): void {
    const index = Math.floor(position / blockBytes);
    const bytes = recordBytes(this.#blockAt(position), position % blockBytes);
    this.#usedBytes[index] = (this.#usedBytes[index] as number) - bytes;
    if (bytes > sharedBytesMax) this.#drop(index);
    else if (index !== this.#open?.index) this.#noteIfSparse(index);
  }

  /**
   * Moves the records out of the sparse blocks, and drops these blocks. `positions` holds the position of each record that is in use, and
   * receives the new positions. After a single `add` or `release`, only a few blocks are sparse.
   */
  compact(positions: Positions): void {
    for (const index of this.#sparse) {
      const block = this.#blocks[index] as Uint8Array;
      // A record begins with the offset of its value, which is never 0. The unused space at the end of a block is all zeros, so an
      // offset of 0 ends the loop.
      for (let at = 0; at + headerBytes < block.length && readLength(block, at) > 0; at += recordBytes(block, at)) {
        const key = this.keyAt(index * blockBytes + at);
        if (positions.get(key) !== index * blockBytes + at) continue;
        const record = block.subarray(at, at + recordBytes(block, at));
        const position = this.#reserve(record.length);
        this.#blockAt(position).set(record, position % blockBytes);
        positions.set(key, position);
      }
      this.#drop(index);
    }
  }

  #blockAt(position: RecordPosition): Uint8Array {
    return this.#blocks[Math.floor(position / blockBytes)] as Uint8Array;
  }

  #reserve(bytes: number): RecordPosition {
    if (bytes > sharedBytesMax) return this.#newBlock(bytes) * blockBytes;
    if (this.#open === undefined || this.#open.end + bytes > blockBytes) {
      if (this.#open !== undefined) this.#noteIfSparse(this.#open.index);
      this.#open = { index: this.#newBlock(this.#blocks.length < smallMapBlocks ? bytes : blockBytes), end: 0 };
    }
    const { index, end } = this.#open;
    this.#open.end += bytes;
    this.#grow(index, this.#open.end);
    this.#usedBytes[index] = (this.#usedBytes[index] as number) + bytes;
    return index * blockBytes + end;
  }

  /** Replaces a block with a longer copy if it is shorter than `bytes`. */
  #grow(index: number, bytes: number): void {
    const block = this.#blocks[index] as Uint8Array;
    if (block.length >= bytes) return;
    const longer = new Uint8Array(Math.min(2 * bytes, blockBytes));
    longer.set(block);
    this.#blocks[index] = longer;
  }

  #newBlock(bytes: number): number {
    const index = this.#vacant.pop() ?? this.#blocks.length;
    this.#blocks[index] = new Uint8Array(bytes);
    this.#usedBytes[index] = 0;
    return index;
  }

  #noteIfSparse(index: number): void {
    if ((this.#usedBytes[index] as number) < usedBytesMin) this.#sparse.add(index);
  }

  #drop(index: number): void {
    this.#blocks[index] = undefined;
    this.#sparse.delete(index);
    this.#vacant.push(index);
  }
}

interface Positions {
  get(key: string): RecordPosition | undefined;
  set(key: string, position: RecordPosition): unknown;
}

function recordBytes(block: Uint8Array, at: number): number {
  return paddedBytes(readLength(block, at), readLength(block, at + 4));
}

function paddedBytes(valueOffset: number, valueBytes: number): number {
  return Math.max(recordBytesMin, valueOffset + valueBytes);
}

function readUnit(block: Uint8Array, at: number): number {
  return ((block[at] as number) << 8) | (block[at + 1] as number);
}

function readLength(block: Uint8Array, at: number): number {
  let length = 0;
  for (let index = 0; index < 4; index++) length = length * 256 + (block[at + index] as number);
  return length;
}

function writeLength(block: Uint8Array, at: number, length: number): void {
  for (let index = 0; index < 4; index++) block[at + index] = length >>> (24 - 8 * index);
}
