import { type ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import { ByteWriter, clusterBytesMax } from '../bytes/byte-writer.ts';
import { crc32 } from '../bytes/crc32.ts';
import type { ClusterId, LifeId, NodeId, Sender } from '../contracts/index.ts';
import { unknownVersionText } from '../internal/format-exchange.ts';

/**
 * The format version of frames and of the messages in them. Every later release must still read this version. A release that introduces a newer
 * version must declare the format `frames`, and write the newer version only to the peers that can read it.
 */
const frameVersion = 1;

/** The size of the checksum at the end of a frame, in bytes. */
export const checksumBytes = 4;

/**
 * The maximum number of messages in one frame. A byte limit is not enough, because a decoded message can take much more memory than its
 * encoded form.
 */
export const messagesMax = 16_384;

const magic = 0x50;

/**
 * The kind of content that follows the header of a frame: messages, a chunk of a message that is longer than a frame, requests
 * for parts of blocks, or a part of a block. A *block* is a large byte array, such as an entry, that is sent separately from its
 * message.
 */
export type FrameKind = 'messages' | 'chunk' | 'requests' | 'part';
const kinds: readonly FrameKind[] = ['messages', 'chunk', 'requests', 'part'];

/** The header of each kind of frame. All headers have the same length. */
export type FrameHeads = { readonly [Kind in FrameKind]: Uint8Array };

/** The placeholder cluster id that a node puts in its frames until it belongs to a cluster. */
const noCluster: ClusterId = '0'.repeat(32);

/** The fields that a node includes in every frame. */
export interface FrameOrigin {
  /** The name of the cluster. */
  readonly name: string;
  readonly cluster: ClusterId | undefined;
  readonly sender: NodeId;
  readonly life: LifeId;
  /** The version of the application's code. */
  readonly version: number;
}

/** Returns the headers for all frames of a node. */
export function frameHeads(origin: FrameOrigin): FrameHeads {
  return {
    messages: frameHead(origin, 'messages'),
    chunk: frameHead(origin, 'chunk'),
    requests: frameHead(origin, 'requests'),
    part: frameHead(origin, 'part'),
  };
}

/**
 * Returns the header for all frames of one kind: a magic byte, the format version, the cluster (name and id), the sender (node id,
 * life id and code version), and the frame kind.
 */
export function frameHead(
  { name, cluster = noCluster, sender, life, version }: FrameOrigin,
  kind: FrameKind,
): Uint8Array {
  const writer = new ByteWriter();
  writer.u8(magic);
  writer.u8(frameVersion);
  writer.text(name, clusterBytesMax);
  writer.longId(cluster);
  writer.nodeId(sender);
  writer.longId(life);
  writer.varint(version);
  writer.u8(kinds.indexOf(kind));
  return writer.copy();
}

/** The maximum size of the fields that precede the bytes of a part: a key and an offset. */
const partFieldsBytesMax = 24;

/** Joins the header and the body of a frame, and appends a checksum. */
export function sealFrame(head: Uint8Array, body: Uint8Array): Uint8Array {
  const frame = new Uint8Array(head.length + body.length + checksumBytes);
  frame.set(head, 0);
  frame.set(body, head.length);
  const at = frame.length - checksumBytes;
  // The last byte of the header is the kind of the frame.
  const checksum = checksumOf(kinds[head.at(-1) as number], frame, head.length);
  frame[at] = checksum;
  frame[at + 1] = checksum >>> 8;
  frame[at + 2] = checksum >>> 16;
  frame[at + 3] = checksum >>> 24;
  return frame;
}

/**
 * Returns the checksum of a frame whose body begins at `bodyStart`. In a `part` frame, the checksum skips the bytes of the block, because the
 * receiver checks the complete block against its key, which is a hash.
 */
function checksumOf(kind: FrameKind | undefined, frame: Uint8Array, bodyStart: number): number {
  const end = frame.length - checksumBytes;
  return crc32(frame, 0, kind === 'part' ? Math.min(end, bodyStart + partFieldsBytesMax) : end);
}

/** The header of a frame that is intact and has a known version. */
export interface OpenedFrame {
  /** The name of the sender's cluster. */
  readonly name: string;
  readonly sender: Sender;
  readonly kind: FrameKind;
}

/**
 * Reads the header of a frame. The cheapest checks come first. Leaves the reader at the start of the body. Throws a
 * `MalformedError` that says what is wrong.
 */
export function openFrame(reader: ByteReader, frame: Uint8Array): OpenedFrame {
  const end = frame.length - checksumBytes;
  if (end < 2 || frame[0] !== magic) throw new MalformedError('the frame is too short, or its first byte is wrong');
  if (frame[1] !== frameVersion)
    throw new MalformedError(
      'the format version is unknown',
      unknownVersionText('it', frame[1] as number, frameVersion),
    );
  reader.open(frame, 2, end);
  const name = reader.text(clusterBytesMax);
  const cluster = reader.longId();
  const id = reader.nodeId();
  const sender = reader.sender(id, cluster === noCluster ? undefined : cluster);
  const kind = kinds[reader.u8()];
  if (kind === undefined) throw new MalformedError('the kind of the frame is unknown');
  const bodyStart = reader.at;
  reader.open(frame, end);
  if (reader.u32() !== checksumOf(kind, frame, bodyStart)) throw new MalformedError('the checksum does not match');
  reader.open(frame, bodyStart, end);
  return { name, sender, kind };
}
