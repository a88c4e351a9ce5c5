import type { AcceptanceMessage, Message } from '../contracts/index.ts';
import type { ByteWriter } from '../plugin-kit/byte-writer.ts';
import { checkRun } from './check-run.ts';
import { messageCodes } from './message-codes.ts';
import { writeEntries, writeIds, writeProposals } from './proposals.ts';
import { writeFact, writeFounding } from './write-members.ts';

/** The longest name of a decoration's channel, in bytes. */
export const channelBytesMax = 255;

/** Writes a message. Throws if a value in it is invalid or too long. In that case, the writer contains a partial message. */
export function encodeMessage(writer: ByteWriter, message: Message): void {
  writer.u8(messageCodes[message.type]);
  // The cast is safe, because the table has the right encoder for each type.
  (encoders[message.type] as Encoder)(writer, message);
}

type Encoder<M extends Message = Message> = (writer: ByteWriter, message: M) => void;

const encoders: { readonly [Type in Message['type']]: Encoder<Extract<Message, { readonly type: Type }>> } = {
  prepare(writer, { number, from }) {
    writer.number(number);
    writer.round(from);
  },
  promise(writer, { number, incarnation, from, through, committed, accepted }) {
    writer.number(number);
    writer.longId(incarnation);
    writer.round(from);
    writer.round(through);
    writer.varint(committed);
    writeProposals(writer, accepted);
  },
  supplanted(writer, { refused, greatest }) {
    writer.number(refused);
    writer.number(greatest);
  },
  converged(writer, { refused, greatest, round, committed }) {
    writer.number(refused);
    writer.number(greatest);
    writer.round(round);
    writer.varint(committed);
  },
  abstention(writer, { number, incarnation, data }) {
    writer.number(number);
    writer.longId(incarnation);
    writer.block(data);
  },
  offer(writer, { entry }) {
    writer.block(entry.bytes);
  },
  received(writer, { id }) {
    writer.block(id);
  },
  propose(writer, { number, from, entries, repeated }) {
    writer.number(number);
    writer.round(from);
    writer.u8(repeated ? 1 : 0);
    checkRun(from, entries.length);
    writeEntries(writer, entries);
  },
  acceptance: encodeAcceptance,
  rejection(writer, { number, incarnation, round, data }) {
    writer.number(number);
    writer.longId(incarnation);
    writer.round(round);
    writer.block(data);
  },
  commit(writer, { number, from, ids, vote }) {
    writer.number(number);
    writer.round(from);
    checkRun(from, ids.length);
    writeIds(writer, ids);
    writer.u8(vote === undefined ? 0 : 1);
    if (vote === undefined) return;
    writer.longId(vote.incarnation);
    writer.round(vote.accepted);
  },
  lead(writer, { number, beat }) {
    writer.number(number);
    writer.varint(beat);
  },
  support(writer, { number, incarnation, beat, committed, data }) {
    writer.number(number);
    writer.longId(incarnation);
    writer.varint(beat);
    writer.varint(committed);
    writer.block(data);
  },
  entries(writer, { entries, committed }) {
    writeProposals(writer, entries);
    writer.varint(committed);
  },
  fetch(writer, { from, to }) {
    writer.round(from);
    checkRun(from, to - from + 1);
    writer.round(to);
  },
  progress(writer, { committed, partial, retained, reply, seen }) {
    writer.varint(committed);
    writer.round(retained);
    writer.u8((reply ? 1 : 0) + (seen === undefined ? 0 : 2) + (partial ? 4 : 0));
    if (seen === undefined) return;
    writer.longId(seen.incarnation);
    writer.longId(seen.life);
    writer.number(seen.number);
    writer.varint(seen.accepted ?? 0);
  },
  inquire(writer, { number, round }) {
    writer.number(number);
    writer.round(round);
  },
  readQuery(writer, { query, through, mustBid }) {
    writer.varint(query);
    writer.varint(through);
    writer.u8(mustBid ? 1 : 0);
  },
  readAnswer(writer, { query, incarnation, last, isLeader }) {
    writer.varint(query);
    writer.longId(incarnation);
    writer.varint(last);
    writer.u8(isLeader ? 1 : 0);
  },
  meet(writer, { incarnation, founding, bound }) {
    writer.longId(incarnation);
    writer.u8(bound ? 1 : 0);
    writeFounding(writer, founding);
  },
  founded(writer, { founding, receiver, committed }) {
    writeFounding(writer, founding);
    writer.u8(receiver === undefined ? 0 : 1);
    if (receiver !== undefined) writeFact(writer, receiver);
    writer.varint(committed);
  },
  rejoin(writer, { incarnation, since, attempt }) {
    writer.longId(incarnation);
    writer.u8(since === undefined ? 0 : 1);
    if (since !== undefined) writer.varint(since);
    writer.round(attempt);
  },
  announce(writer, { incarnation }) {
    writer.longId(incarnation);
  },
  announced(writer, { life }) {
    writer.longId(life);
  },
  challenge(writer, { incarnation, nonce }) {
    writer.longId(incarnation);
    writer.varint(nonce);
  },
  response(writer, { incarnation, nonce, voted }) {
    writer.longId(incarnation);
    writer.varint(nonce);
    writer.u8(voted ? 1 : 0);
  },
  overlap(writer, { incarnation, nonce, life, voted }) {
    writer.longId(incarnation);
    writer.varint(nonce);
    writer.longId(life);
    writer.u8(voted ? 1 : 0);
  },
  occupied(writer, { incarnation }) {
    writer.longId(incarnation);
  },
  channel(writer, { channel, bytes }) {
    writer.text(channel, channelBytesMax);
    writer.block(bytes);
  },
};

function encodeAcceptance(writer: ByteWriter, message: AcceptanceMessage): void {
  const { from, to, data } = message;
  writer.number(message.number);
  writer.longId(message.incarnation);
  writer.round(from);
  checkRun(from, to - from + 1);
  writer.round(to);
  writer.varint(message.committed);
  writer.count(data.length);
  for (const block of data) writer.block(block);
}
