import { crc32 } from '../bytes/crc32.ts';
import { SnapshotError } from '../contracts/index.ts';

/**
 * The highest format version of a snapshot. Version 2 has the same sections as version 1. It is used for a state that the application has migrated,
 * so that earlier releases refuse the snapshot instead of misreading it.
 */
export const snapshotCodecVersion = 2;

/** The first four bytes of every snapshot: the letters "PXS", and a byte that is not text. */
const magic: readonly number[] = [0x50, 0x58, 0x53, 0x97];

/** The types of sections, in the order in which they occur in a snapshot. */
export const sectionTypes = { image: 1, accepted: 2, committed: 3, sessions: 6, state: 4, end: 5 } as const;
export type SectionType = keyof typeof sectionTypes;

const nameOfType = new Map<number, SectionType>(
  Object.entries(sectionTypes).map(([name, code]) => [code, name as SectionType]),
);

const order: readonly string[] = Object.keys(sectionTypes);

/** The size of a section header: type, length, and two checksums. */
const headerBytes = 13;

export interface Section {
  readonly type: SectionType;
  readonly bytes: Uint8Array;
}

interface SectionHeader {
  readonly type: SectionType;
  readonly length: number;
  readonly checksum: number;
}

/**
 * Yields the bytes of a snapshot: magic and version, then the sections, then an end marker. Each section header contains its own checksum,
 * and a running checksum of all section content so far. So a missing, repeated or truncated section is detected, and a damaged length is
 * never used.
 */
export function* encodeSections(sections: Iterable<Section>, version = 1): Generator<Uint8Array> {
  yield Uint8Array.of(...magic, version);
  let checksum = 0;
  for (const { type, bytes } of sections) {
    checksum = crc32(bytes, 0, bytes.length, checksum);
    yield headerOf(type, bytes.length, checksum);
    if (bytes.length > 0) yield bytes;
  }
  yield headerOf('end', 0, checksum);
}

function headerOf(type: SectionType, length: number, checksum: number): Uint8Array {
  const header = new Uint8Array(headerBytes);
  const view = new DataView(header.buffer);
  view.setUint8(0, sectionTypes[type]);
  view.setUint32(1, length, true);
  view.setUint32(5, checksum, true);
  view.setUint32(9, crc32(header, 0, 9), true);
  return header;
}

/** Reads the sections of a snapshot from its bytes, which may arrive in chunks of any size. */
export class SectionReader {
  readonly #chunks: Uint8Array[] = [];
  #available = 0;
  /** The format version; 0 until it has been read. */
  version = 0;
  #checksum = 0;
  #header: SectionHeader | undefined;
  /** The position of the last section's type in `order`. */
  #last = 0;
  #hasEnded = false;

  /** Adds bytes. The caller must not change them afterwards. */
  add(chunk: Uint8Array): void {
    if (!(chunk instanceof Uint8Array)) throw new SnapshotError('a snapshot must consist of bytes');
    if (chunk.length === 0) return;
    if (this.#hasEnded) throw new SnapshotError('the snapshot is malformed: bytes follow its end');
    this.#chunks.push(chunk);
    this.#available += chunk.length;
  }

  /** True once the end has been read. */
  get hasEnded(): boolean {
    return this.#hasEnded;
  }

  /** Returns the next section; `undefined` if more bytes are needed. Throws a `SnapshotError` if the snapshot is damaged. */
  next(): Section | undefined {
    if (this.version === 0 && !this.#begin()) return undefined;
    if (this.#header === undefined && this.#available >= headerBytes) this.#header = this.#readHeader();
    if (this.#header === undefined || this.#available < this.#header.length) return undefined;
    const { type, length, checksum } = this.#header;
    const bytes = this.#take(length);
    this.#header = undefined;
    this.#checksum = crc32(bytes, 0, bytes.length, this.#checksum);
    if (this.#checksum !== checksum) throw damaged();
    if (type === 'end') {
      this.#hasEnded = true;
      if (length > 0 || this.#available > 0) throw new SnapshotError('the snapshot is malformed: bytes follow its end');
    }
    return { type, bytes };
  }

  #begin(): boolean {
    if (this.#available <= magic.length) return false;
    const start = this.#take(magic.length + 1);
    if (magic.some((byte, at) => start[at] !== byte)) throw new SnapshotError('these bytes are not a snapshot');
    const version = start[magic.length] ?? 0;
    if (version < 1 || version > snapshotCodecVersion)
      throw new SnapshotError(
        `the snapshot has format version ${version}, but this release reads versions 1 to ${snapshotCodecVersion}: use the release that took it`,
      );
    this.version = version;
    return true;
  }

  #readHeader(): SectionHeader {
    const header = this.#take(headerBytes);
    const view = new DataView(header.buffer, header.byteOffset);
    if (view.getUint32(9, true) !== crc32(header, 0, 9)) throw damaged();
    const code = view.getUint8(0);
    const type = nameOfType.get(code);
    if (type === undefined || order.indexOf(type) < this.#last)
      throw new SnapshotError('the snapshot is malformed: a section has the wrong type');
    this.#last = order.indexOf(type);
    return { type, length: view.getUint32(1, true), checksum: view.getUint32(5, true) };
  }

  /**
   * Removes the first `length` bytes and returns them. The result is a view of a longer chunk, or else a new array. So a result that fills its
   * whole buffer shares no memory with the caller's chunks, and the decoded state may keep it.
   */
  #take(length: number): Uint8Array {
    this.#available -= length;
    const [first] = this.#chunks;
    if (first !== undefined && first.length > length) {
      this.#chunks[0] = first.subarray(length);
      return first.subarray(0, length);
    }
    const bytes = new Uint8Array(length);
    for (let filled = 0; filled < length;) {
      const chunk = this.#chunks.shift() as Uint8Array;
      const part = chunk.subarray(0, length - filled);
      bytes.set(part, filled);
      filled += part.length;
      if (part.length < chunk.length) this.#chunks.unshift(chunk.subarray(part.length));
    }
    return bytes;
  }
}

function damaged(): SnapshotError {
  return new SnapshotError('the snapshot is damaged: its checksum does not match');
}
