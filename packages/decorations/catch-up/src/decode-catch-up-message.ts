import { ByteReader, MalformedError } from '@paxakos/core/plugin-kit';
import {
  type CatchUpMessage,
  indexesMax,
  membersMax,
  messageTypes,
  messageVersion,
  type SnapshotName,
} from './catch-up-message.ts';

/** Decodes a message. The bytes of a chunk are not copied. Throws if the bytes are not a valid message of this version. */
export function decodeCatchUpMessage(bytes: Uint8Array): CatchUpMessage {
  const reader = new ByteReader(bytes);
  if (reader.u8() !== messageVersion) throw new MalformedError('the message has an unknown version');
  const type = messageTypes[reader.u8()];
  if (type === undefined) throw new MalformedError('the message has an unknown type');
  const message = readBody(reader, type);
  reader.end();
  return message;
}

function readBody(reader: ByteReader, type: CatchUpMessage['type']): CatchUpMessage {
  switch (type) {
    case 'find':
      return { type, nonce: reader.u32(), atLeast: reader.varint() };
    case 'have':
      return { type, nonce: reader.u32(), round: reader.varint(), held: readOptionalName(reader) };
    case 'none':
      return { type, nonce: reader.u32(), members: readList(reader, membersMax, () => reader.nodeInfo()) };
    case 'open':
      return { type, nonce: reader.u32(), atLeast: reader.varint(), resume: readOptionalName(reader) };
    case 'pending':
      return { type, nonce: reader.u32() };
    case 'opened':
      return { type, nonce: reader.u32(), name: readName(reader), chunkBytes: reader.u32() };
    case 'want':
      return { type, name: readName(reader), indexes: readList(reader, indexesMax, () => reader.u32()) };
    case 'chunk':
      return { type, name: readName(reader), index: reader.u32(), bytes: reader.raw(reader.remaining) };
    case 'gone':
      return { type, name: readName(reader) };
  }
}

function readName(reader: ByteReader): SnapshotName {
  return { round: reader.varint(), length: reader.varint(), high: reader.u32(), low: reader.u32() };
}

function readOptionalName(reader: ByteReader): SnapshotName | undefined {
  return reader.boolean() ? readName(reader) : undefined;
}

function readList<Item>(reader: ByteReader, lengthMax: number, readItem: () => Item): Item[] {
  const length = reader.u32();
  if (length > lengthMax) throw new MalformedError('a list is too long');
  return Array.from({ length }, readItem);
}
