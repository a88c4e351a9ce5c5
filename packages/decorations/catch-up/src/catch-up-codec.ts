import type { NodeInfo } from '@paxakos/core/contracts';
import { type Layout, optional, readWhole, record, union, varint } from '@paxakos/core/internal';
import { ByteReader, ByteWriter, MalformedError } from '@paxakos/core/plugin-kit';
import { type CatchUpMessage, indexesMax, membersMax, messageVersion, type SnapshotName } from './catch-up-message.ts';

/** The maximum size of a message without its chunk, indexes and members, in bytes. */
const headBytes = 64;

const u32: Layout<number> = { write: (to, value) => to.u32(value), read: (from) => from.u32() };
const nodeInfo: Layout<NodeInfo> = { write: (to, value) => to.nodeInfo(value), read: (from) => from.nodeInfo() };
/** All remaining bytes. They are read as a view of the message. */
const rest: Layout<Uint8Array> = { write: (to, value) => to.raw(value), read: (from) => from.raw(from.remaining) };
const name = record<SnapshotName>({ round: varint, length: varint, high: u32, low: u32 });

/** Unlike the `list` of core, this list has its length in four bytes. */
function listOf<Item>({ write, read }: Layout<Item>, lengthMax: number): Layout<readonly Item[]> {
  return {
    write(writer, items) {
      writer.u32(items.length);
      for (const item of items) write(writer, item);
    },
    read(reader) {
      const length = reader.u32();
      if (length > lengthMax) throw new MalformedError('a list is too long');
      return Array.from({ length }, () => read(reader));
    },
  };
}

const body = union<CatchUpMessage>('the message has an unknown type', {
  find: [0, record({ nonce: u32, atLeast: varint })],
  have: [1, record({ nonce: u32, round: varint, held: optional(name) })],
  none: [2, record({ nonce: u32, members: listOf(nodeInfo, membersMax) })],
  open: [3, record({ nonce: u32, atLeast: varint, resume: optional(name) })],
  pending: [4, record({ nonce: u32 })],
  opened: [5, record({ nonce: u32, name, chunkBytes: u32 })],
  want: [6, record({ name, indexes: listOf(u32, indexesMax) })],
  chunk: [7, record({ name, index: u32, bytes: rest })],
  gone: [8, record({ name })],
});

export function encodeCatchUpMessage(message: CatchUpMessage): Uint8Array {
  const writer = new ByteWriter(headBytes + (message.type === 'chunk' ? message.bytes.length : 0));
  writer.u8(messageVersion);
  body.write(writer, message);
  return writer.view();
}

/** Throws a `MalformedError` if the bytes are not a valid message. */
export function decodeCatchUpMessage(bytes: Uint8Array): CatchUpMessage {
  const reader = new ByteReader(bytes);
  if (reader.u8() !== messageVersion) throw new MalformedError('the message has an unknown version');
  return readWhole(body, reader);
}
