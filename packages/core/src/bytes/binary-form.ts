// The binary form of the default codec keeps long byte arrays out of its JSON. It belongs to version 10 of the format `paxakos/storage`.
//
// The layout is `magic`, and then blocks. A block is its length in four bytes (little-endian), and its content. The first block is the JSON, with a
// placeholder for each long byte array. The further blocks are those arrays, in the order of their placeholders.
import { InvalidError } from '../contracts/index.ts';
import { toBase64 } from './base64.ts';
import { type Allocate, allocateNew } from './spare-buffer.ts';
import { decodeUtf8, encodeUtf8 } from './utf8.ts';

/** The version of the formats of entries, snapshots and maps from which they may contain the binary form. */
export const binaryVersion = 10;

/** No JSON begins with 0xc1, which is not UTF-8. The mark is long, so that the output of another codec is not taken for this form. */
const magic: readonly number[] = [0xc1, 0x70, 0x78, 0x62, 0x69, 0x6e, 0x00, binaryVersion];
const lengthBytes = 4;

export function isBinaryForm(bytes: Uint8Array): boolean {
  // A loop, because `every` would allocate a closure for each entry.
  for (let at = 0; at < magic.length; at += 1) if (bytes[at] !== magic[at]) return false;
  return true;
}

/** Returns the output of a custom codec. Throws an `InvalidError` if readers would take it for the binary form. */
export function checkedForeign(bytes: Uint8Array): Uint8Array {
  if (!isBinaryForm(bytes)) return bytes;
  const remedy = 'let the codec write a byte of its own before such a value';
  throw new InvalidError('codec.encode()', undefined, remedy, 'begins with the 8 bytes that mark a format of paxakos');
}

/** A binary form that is not written yet, so that its blocks can be copied directly to their destination. */
export class BinaryBlocks {
  /** The length of the binary form, in bytes. */
  readonly length: number;
  readonly #blocks: readonly Uint8Array[];

  constructor(blocks: readonly Uint8Array[]) {
    this.length = blocks.reduce((sum, block) => sum + lengthBytes + block.length, magic.length);
    this.#blocks = blocks;
  }

  /** Writes the binary form at `from`, and returns the offset after it. */
  put(bytes: Uint8Array, from: number): number {
    const view = new DataView(bytes.buffer, bytes.byteOffset);
    bytes.set(magic, from);
    let at = from + magic.length;
    for (const block of this.#blocks) {
      view.setUint32(at, block.length, true);
      bytes.set(block, at + lengthBytes);
      at += lengthBytes + block.length;
    }
    return at;
  }

  joined(allocate: Allocate = allocateNew): Uint8Array {
    const bytes = allocate(this.length);
    this.put(bytes, 0);
    return bytes;
  }
}

/** Reads the blocks of a binary form in order. Its methods throw an `InvalidError` if the form is malformed. */
export class BlockReader {
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #at = magic.length;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  /** Returns a view of the next block, which is always a plain `Uint8Array`. */
  next(): Uint8Array {
    const from = this.#at + lengthBytes;
    if (from > this.#bytes.length) throw malformed('lacks a byte array');
    this.#at = from + this.#view.getUint32(this.#at, true);
    if (this.#at > this.#bytes.length) throw malformed('ends inside a byte array');
    return new Uint8Array(this.#view.buffer, this.#view.byteOffset + from, this.#at - from);
  }

  end(): void {
    if (this.#at !== this.#bytes.length) throw malformed('has bytes that belong to no value');
  }
}

/** Replaces each placeholder in JSON with the base64 of the next byte array. No string contains a placeholder, because JSON escapes its quotes. */
export function withBase64(text: string, next: () => Uint8Array): string {
  return text.replaceAll('{"$bytes":1}', () => `{"$bytes":"${toBase64(next())}"}`);
}

/** Converts the binary form to the text form, for a reader that knows only JSON. Returns any other bytes as they are. */
export function textFormOf(bytes: Uint8Array): Uint8Array {
  if (!isBinaryForm(bytes)) return bytes;
  const blocks = new BlockReader(bytes);
  const text = withBase64(decodeUtf8(blocks.next()), () => blocks.next());
  blocks.end();
  return encodeUtf8(text);
}

function malformed(problem: string): InvalidError {
  return new InvalidError('encoded value', undefined, 'pass the bytes exactly as they were encoded', problem);
}
