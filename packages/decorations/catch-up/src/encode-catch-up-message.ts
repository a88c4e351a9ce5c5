import { ByteWriter } from '@paxakos/core/plugin-kit';
import { type CatchUpMessage, messageTypes, messageVersion, type SnapshotName } from './catch-up-message.ts';

/** The maximum size of a message without its chunk, indexes and members, in bytes. */
const headBytes = 64;

export function encodeCatchUpMessage(message: CatchUpMessage): Uint8Array {
  const writer = new ByteWriter(headBytes + (message.type === 'chunk' ? message.bytes.length : 0));
  writer.u8(messageVersion);
  writer.u8(messageTypes.indexOf(message.type));
  if ('nonce' in message) writer.u32(message.nonce);
  switch (message.type) {
    case 'find':
      writer.varint(message.atLeast);
      break;
    case 'have':
      writer.varint(message.round);
      writeOptionalName(writer, message.held);
      break;
    case 'none':
      writer.u32(message.members.length);
      for (const member of message.members) writer.nodeInfo(member);
      break;
    case 'open':
      writer.varint(message.atLeast);
      writeOptionalName(writer, message.resume);
      break;
    case 'opened':
      writeName(writer, message.name);
      writer.u32(message.chunkBytes);
      break;
    case 'want':
      writeName(writer, message.name);
      writer.u32(message.indexes.length);
      for (const index of message.indexes) writer.u32(index);
      break;
    case 'chunk':
      writeName(writer, message.name);
      writer.u32(message.index);
      writer.raw(message.bytes);
      break;
    case 'gone':
      writeName(writer, message.name);
      break;
  }
  return writer.view();
}

function writeName(writer: ByteWriter, { round, length, high, low }: SnapshotName): void {
  writer.varint(round);
  writer.varint(length);
  writer.u32(high);
  writer.u32(low);
}

function writeOptionalName(writer: ByteWriter, name: SnapshotName | undefined): void {
  writer.u8(name === undefined ? 0 : 1);
  if (name !== undefined) writeName(writer, name);
}
