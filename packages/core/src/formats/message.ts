import { type ByteReader, MalformedError } from '../bytes/byte-reader.ts';
import type { ByteWriter } from '../bytes/byte-writer.ts';
import {
  block,
  boolean,
  checked,
  type Layout,
  list,
  longId,
  number,
  omitted,
  optional,
  readWhole,
  record,
  round,
  storedAs,
  text,
  union,
  varint,
} from '../bytes/layout.ts';
import type { AcceptanceMessage, CommitMessage, Message, ProgressMessage, PromiseMessage } from '../contracts/index.ts';
import type { ChannelMessage } from '../contracts/message.ts';
import { entryIdBytesMax } from './entry.ts';
import { fact, founding } from './members.ts';
import { checkRun, entries, entry, proposals, run } from './proposals.ts';

/** The longest name of a decoration's channel, in bytes. */
const channelBytesMax = 255;

const incarnation = longId;
const committed = varint;
const data = block();
const channelName = text(channelBytesMax);
const id = block(entryIdBytesMax);
const flag = omitted(storedAs<true | undefined, boolean>(boolean, Boolean, (isSet) => isSet || undefined));

const promise: Layout<Omit<PromiseMessage, 'type'>> = checked(
  record({ number, incarnation, from: round, through: round, committed, accepted: proposals }),
  ({ from, through, accepted }) => {
    checkRun(from, through - from + 1);
    if (accepted.some((proposal) => proposal.round < from || proposal.round > through))
      throw new MalformedError('a promise reports a proposal for a round that it does not cover');
  },
);

const lengthOf = ({ from, to }: { readonly from: number; readonly to: number }): number => to - from + 1;

const acceptance: Layout<Omit<AcceptanceMessage, 'type'>> = checked(
  run(record({ number, incarnation, from: round, to: round, committed, data: list(data, 1) }), lengthOf),
  (message) => {
    if (message.data.length > lengthOf(message)) throw new MalformedError('an acceptance has more data than rounds');
  },
);

const roundOrZero = storedAs<number | undefined, number>(
  varint,
  (value) => value ?? 0,
  (stored) => stored || undefined,
);
const seenVote = record<NonNullable<ProgressMessage['seen']>>({
  incarnation,
  life: longId,
  number,
  accepted: omitted(roundOrZero),
});

/** The layout of a `progress` message. One byte of flags holds `reply`, `partial`, and whether `seen` is present. */
const progress: Layout<Omit<ProgressMessage, 'type'>> = {
  write(writer, message) {
    const { partial, reply, seen } = message;
    writer.varint(message.committed);
    writer.round(message.retained);
    writer.u8((reply ? 1 : 0) + (seen === undefined ? 0 : 2) + (partial ? 4 : 0));
    if (seen !== undefined) seenVote.write(writer, seen);
  },
  read(reader) {
    const [committed, retained, flags] = [reader.varint(), reader.round(), reader.u8()];
    if (flags > 7) throw new MalformedError('a progress message has an unknown flag');
    const seen = flags % 4 >= 2 && { seen: seenVote.read(reader) };
    return { committed, retained, reply: flags % 2 === 1, ...(flags > 3 && { partial: true }), ...seen };
  },
};

const leaderVote = omitted(optional(record<NonNullable<CommitMessage['vote']>>({ incarnation, accepted: round })));

/** A message of a channel whose bytes never travel as a separate block. Only a receiver that reads version 10 of `paxakos/storage` knows it. */
type InlineChannelMessage = Omit<ChannelMessage, 'type' | 'isInline'> & { readonly type: 'inlineChannel' };
type WireMessage = Exclude<Message, ChannelMessage> | Omit<ChannelMessage, 'isInline'> | InlineChannelMessage;

const rest: Layout<Uint8Array> = {
  write: (writer, bytes) => writer.raw(bytes),
  read: (reader) => reader.raw(reader.remaining),
};

const layout = union<WireMessage>('a message has an unknown type', {
  prepare: [1, record({ number, from: round })],
  promise: [2, promise],
  supplanted: [3, record({ refused: number, greatest: number })],
  converged: [4, record({ refused: number, greatest: number, round, committed })],
  abstention: [5, record({ number, incarnation, data })],
  propose: [6, run(record({ number, from: round, repeated: flag, entries }), (message) => message.entries.length)],
  acceptance: [7, acceptance],
  rejection: [8, record({ number, incarnation, round, data })],
  commit: [9, run(record({ number, from: round, ids: list(id, 1), vote: leaderVote }), ({ ids }) => ids.length)],
  entries: [10, record({ entries: proposals, committed })],
  fetch: [11, run(record({ from: round, to: round }), lengthOf)],
  progress: [12, progress],
  inquire: [13, record({ number, round })],
  meet: [14, record({ incarnation, bound: boolean, founding })],
  founded: [15, record({ founding, receiver: optional(fact), committed })],
  rejoin: [16, record({ incarnation, since: optional(varint), attempt: round })],
  channel: [17, record({ channel: channelName, bytes: data })],
  announce: [18, record({ incarnation })],
  announced: [19, record({ life: longId })],
  challenge: [20, record({ incarnation, nonce: varint })],
  response: [21, record({ incarnation, nonce: varint, voted: boolean })],
  overlap: [22, record({ incarnation, nonce: varint, life: longId, voted: boolean })],
  occupied: [23, record({ incarnation })],
  offer: [24, record({ entry })],
  received: [25, record({ id })],
  lead: [26, record({ number, beat: varint })],
  support: [27, record({ number, incarnation, beat: varint, committed, data })],
  readQuery: [28, record({ query: varint, through: varint, mustBid: flag })],
  readAnswer: [29, record({ query: varint, incarnation, last: varint, isLeader: boolean })],
  inlineChannel: [30, record({ channel: channelName, bytes: rest })],
});

/** Writes a message. Throws if a value in it is invalid or too long. In that case, the writer contains a partial message. */
export function encodeMessage(writer: ByteWriter, message: Message): void {
  const isInline = message.type === 'channel' && message.isInline === true;
  layout.write(writer, isInline ? { ...message, type: 'inlineChannel' } : message);
}

/** Decodes the remaining bytes of the reader as one message. Throws a `MalformedError` unless they are exactly one valid message. */
export function decodeMessage(reader: ByteReader): Message {
  const message = readWhole(layout, reader);
  return message.type === 'inlineChannel' ? { ...message, type: 'channel' } : message;
}
