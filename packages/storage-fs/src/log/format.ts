import { crc32 } from 'node:zlib';

// Every field is described in this package's docs/format.md.

/** The format version of all files except the first segment, whose header has the version of the directory. */
export const formatVersion = 1;
/** The version of a directory. It follows version 1, because the option `formatVersionMax` limits all formats of paxakos with one number. */
export const directoryVersion = 8;
/** The versions that the header of a segment can have. */
export const segmentVersions: readonly number[] = [formatVersion, directoryVersion];
/** The offset of the version in the header of a segment or a snapshot. */
export const versionOffset = 8;

/**
 * The offset of the first frame in a segment, in bytes. The header has its own sector, so that writing a frame never changes it.
 */
export const segmentHeaderBytes = 512;
export const frameHeaderBytes = 64;
/** The size of one entry in a frame's record table, in bytes. The entry contains the length and the rounds of one record. */
export const tableEntryBytes = 20;
export const snapshotHeaderBytes = 96;
/** The size of a full block of a snapshot, in bytes. */
export const snapshotBlockBytes = 65_536;
/** The size of the data in a full block, in bytes. The block begins with a checksum of 4 bytes. */
export const snapshotDataBytes: number = snapshotBlockBytes - 4;

/**
 * The kinds of frames. A `records` frame contains records. A `close` frame marks that the log was closed. A `seal` frame marks that
 * the log continues in the next segment.
 */
export const frameKinds = { records: 1, close: 2, seal: 3 } as const;
export type LogFrameKind = (typeof frameKinds)[keyof typeof frameKinds];

export const segmentMagic: Uint8Array = Buffer.from('PAXAKLOG', 'latin1');
export const snapshotMagic: Uint8Array = Buffer.from('PAXAKSNP', 'latin1');
export const frameMagic: Uint8Array = Buffer.from('PxFr', 'latin1');

/** Identifies a segment: the id of its log, the number of the segment, and its initial length. */
export interface SegmentHeader {
  readonly logId: Uint8Array;
  readonly number: number;
  readonly capacityBytes: number;
}

/** The header of a frame. A frame contains records that were written together. */
export interface FrameHeader {
  readonly kind: LogFrameKind;
  readonly count: number;
  readonly bodyBytes: number;
  readonly bodyChecksum: number;
  /** The number of the frame in the log, counted from 1. */
  readonly number: number;
  /** The sequence number of the frame's first record in the log, counted from 1. */
  readonly sequence: number;
  /** The lowest round of the records; 0 if they have no rounds. */
  readonly from: number;
  /** The highest round of these records and of all earlier ones, including records in frames that are damaged. */
  readonly to: number;
}

/** Describes a snapshot: its round, the records that it covers, and where the log begins once the snapshot is durable. */
export interface SnapshotHeader {
  readonly logId: Uint8Array;
  /** The number of the snapshot in the log, counted from 1. */
  readonly number: number;
  readonly round: number;
  /** The sequence number of the first record that the snapshot does not cover. */
  readonly position: number;
  /** The number of the first retained segment, and the numbers of its first frame and first record. */
  readonly firstSegment: number;
  readonly firstFrame: number;
  readonly firstSequence: number;
  readonly retainedFrom: number;
  readonly bytesLength: number;
}

/** Writes an integer up to 2^53 - 1. The offset need not be aligned. */
export function putInteger(view: DataView, offset: number, value: number): void {
  const low = value >>> 0;
  view.setUint32(offset, low, true);
  view.setUint32(offset + 4, (value - low) / 4_294_967_296, true);
}

export function getInteger(view: DataView, offset: number): number {
  return view.getUint32(offset, true) + view.getUint32(offset + 4, true) * 4_294_967_296;
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

export function startsWith(bytes: Uint8Array, magic: Uint8Array): boolean {
  return Buffer.compare(bytes.subarray(0, magic.length), magic) === 0;
}

/**
 * Returns the seed for all frame checksums in a segment. It depends on the log and the segment, so the checksum of a frame from elsewhere
 * does not match.
 */
export function seedOf({ logId, number }: SegmentHeader): number {
  const bytes = new Uint8Array(24);
  bytes.set(logId);
  putInteger(viewOf(bytes), 16, number);
  return crc32(bytes);
}

export function encodeSegmentHeader(header: SegmentHeader): Uint8Array {
  const bytes = new Uint8Array(segmentHeaderBytes);
  const view = viewOf(bytes);
  bytes.set(segmentMagic);
  view.setUint32(versionOffset, header.number === 1 ? directoryVersion : formatVersion, true);
  putInteger(view, 16, header.number);
  putInteger(view, 24, header.capacityBytes);
  bytes.set(header.logId, 32);
  view.setUint32(12, crc32(bytes.subarray(16)), true);
  return bytes;
}

/** Returns undefined if the checksum does not match. The caller must check the version first. */
export function decodeSegmentHeader(bytes: Uint8Array): SegmentHeader | undefined {
  const view = viewOf(bytes);
  if (view.getUint32(12, true) !== crc32(bytes.subarray(16, segmentHeaderBytes))) return undefined;
  return { number: getInteger(view, 16), capacityBytes: getInteger(view, 24), logId: bytes.slice(32, 48) };
}

/** Writes a header. Its checksum covers every field after the checksum itself. */
export function encodeFrameHeader(target: Uint8Array, view: DataView, header: FrameHeader, seed: number): void {
  target.set(frameMagic);
  view.setUint32(8, header.bodyChecksum, true);
  view.setUint32(12, header.kind, true);
  view.setUint32(16, header.count, true);
  view.setUint32(20, 0, true);
  putInteger(view, 24, header.bodyBytes);
  putInteger(view, 32, header.number);
  putInteger(view, 40, header.sequence);
  putInteger(view, 48, header.from);
  putInteger(view, 56, header.to);
  view.setUint32(4, crc32(target.subarray(8, frameHeaderBytes), seed), true);
}

/** Returns undefined if there is no valid frame header of this segment at the offset. */
export function decodeFrameHeader(bytes: Uint8Array, offset: number, seed: number): FrameHeader | undefined {
  if (bytes.length - offset < frameHeaderBytes) return undefined;
  const header = bytes.subarray(offset, offset + frameHeaderBytes);
  if (!startsWith(header, frameMagic)) return undefined;
  const view = viewOf(header);
  if (view.getUint32(4, true) !== crc32(header.subarray(8), seed)) return undefined;
  return {
    bodyChecksum: view.getUint32(8, true),
    kind: view.getUint32(12, true) as LogFrameKind,
    count: view.getUint32(16, true),
    bodyBytes: getInteger(view, 24),
    number: getInteger(view, 32),
    sequence: getInteger(view, 40),
    from: getInteger(view, 48),
    to: getInteger(view, 56),
  };
}

/**
 * Returns the seed for all block checksums in a snapshot. It depends on the log and the snapshot, so the checksum of a block from elsewhere
 * does not match.
 */
export function snapshotSeedOf({ logId, number }: Pick<SnapshotHeader, 'logId' | 'number'>): number {
  return crc32(snapshotMagic, seedOf({ logId, number, capacityBytes: 0 }));
}

/** Returns the checksum of a snapshot block. The checksum depends on `index`, so a misplaced block is detected. */
export function snapshotBlockChecksum(data: Uint8Array, index: number, seed: number): number {
  return crc32(data, (seed ^ index) >>> 0);
}

export function encodeSnapshotHeader(header: SnapshotHeader): Uint8Array {
  const target = new Uint8Array(snapshotHeaderBytes);
  const view = viewOf(target);
  target.set(snapshotMagic);
  view.setUint32(versionOffset, formatVersion, true);
  target.set(header.logId, 16);
  const { number, round, position, firstSegment, firstFrame, firstSequence, retainedFrom, bytesLength } = header;
  const integers = [number, round, position, firstSegment, firstFrame, firstSequence, retainedFrom, bytesLength];
  for (const [index, value] of integers.entries()) putInteger(view, 32 + 8 * index, value);
  view.setUint32(12, crc32(target.subarray(16)), true);
  return target;
}

/** Returns undefined if the checksum does not match. The caller must check the version first. */
export function decodeSnapshotHeader(header: Uint8Array): SnapshotHeader | undefined {
  const view = viewOf(header);
  if (view.getUint32(12, true) !== crc32(header.subarray(16, snapshotHeaderBytes))) return undefined;
  const at = (index: number): number => getInteger(view, 32 + 8 * index);
  return {
    logId: header.slice(16, 32),
    number: at(0),
    round: at(1),
    position: at(2),
    firstSegment: at(3),
    firstFrame: at(4),
    firstSequence: at(5),
    retainedFrom: at(6),
    bytesLength: at(7),
  };
}
