import type { AcceptanceMessage, Message, ProgressMessage, PromiseMessage } from '../contracts/index.ts';
import { type ByteReader, MalformedError } from '../plugin-kit/byte-reader.ts';
import { checkRun } from './check-run.ts';
import { channelBytesMax } from './encode-message.ts';
import { entryIdBytesMax } from './entry-bytes.ts';
import { messageCodes } from './message-codes.ts';
import { readEntries, readEntry, readIds, readProposals } from './proposals.ts';
import { readFact, readFounding } from './read-members.ts';

/**
 * Decodes the remaining bytes of the reader as one message. Throws a `MalformedError` unless they are exactly one valid message.
 */
export function decodeMessage(reader: ByteReader): Message {
  const decoder = decoders[reader.u8()];
  if (decoder === undefined) throw new MalformedError('a message has an unknown type');
  const message = decoder(reader);
  reader.end();
  return message;
}

type Decoder<M extends Message = Message> = (reader: ByteReader) => M;

// Properties are evaluated in source order, so each object lists them in the order of the bytes.
const decodersByType: { readonly [Type in Message['type']]: Decoder<Extract<Message, { readonly type: Type }>> } = {
  prepare: (reader) => ({ type: 'prepare', number: reader.number(), from: reader.round() }),
  promise: decodePromise,
  supplanted: (reader) => ({ type: 'supplanted', refused: reader.number(), greatest: reader.number() }),
  converged: (reader) => ({
    type: 'converged',
    refused: reader.number(),
    greatest: reader.number(),
    round: reader.round(),
    committed: reader.varint(),
  }),
  abstention: (reader) => ({
    type: 'abstention',
    number: reader.number(),
    incarnation: reader.longId(),
    data: reader.block(),
  }),
  offer: (reader) => ({ type: 'offer', entry: readEntry(reader.block()) }),
  received: (reader) => ({ type: 'received', id: reader.block(entryIdBytesMax) }),
  propose: (reader) => {
    const number = reader.number();
    const from = reader.round();
    const repeated = reader.boolean() && ({ repeated: true } as const);
    const entries = readEntries(reader);
    checkRun(from, entries.length);
    return { type: 'propose', number, from, entries, ...repeated };
  },
  acceptance: decodeAcceptance,
  rejection: (reader) => ({
    type: 'rejection',
    number: reader.number(),
    incarnation: reader.longId(),
    round: reader.round(),
    data: reader.block(),
  }),
  commit: (reader) => {
    const number = reader.number();
    const from = reader.round();
    const ids = readIds(reader);
    checkRun(from, ids.length);
    const vote = reader.boolean() && { incarnation: reader.longId(), accepted: reader.round() };
    return { type: 'commit', number, from, ids, ...(vote && { vote }) };
  },
  lead: (reader) => ({ type: 'lead', number: reader.number(), beat: reader.varint() }),
  support: (reader) => ({
    type: 'support',
    number: reader.number(),
    incarnation: reader.longId(),
    beat: reader.varint(),
    committed: reader.varint(),
    data: reader.block(),
  }),
  entries: (reader) => ({ type: 'entries', entries: readProposals(reader), committed: reader.varint() }),
  fetch: (reader) => {
    const from = reader.round();
    const to = reader.round();
    checkRun(from, to - from + 1);
    return { type: 'fetch', from, to };
  },
  progress: readProgress,
  inquire: (reader) => ({ type: 'inquire', number: reader.number(), round: reader.round() }),
  readQuery: (reader) => {
    const query = reader.varint();
    const through = reader.varint();
    return { type: 'readQuery', query, through, ...(reader.boolean() && { mustBid: true }) };
  },
  readAnswer: (reader) => ({
    type: 'readAnswer',
    query: reader.varint(),
    incarnation: reader.longId(),
    last: reader.varint(),
    isLeader: reader.boolean(),
  }),
  meet: (reader) => ({
    type: 'meet',
    incarnation: reader.longId(),
    bound: reader.boolean(),
    founding: readFounding(reader),
  }),
  founded: (reader) => ({
    type: 'founded',
    founding: readFounding(reader),
    receiver: reader.boolean() ? readFact(reader) : undefined,
    committed: reader.varint(),
  }),
  rejoin: (reader) => ({
    type: 'rejoin',
    incarnation: reader.longId(),
    since: reader.boolean() ? reader.varint() : undefined,
    attempt: reader.round(),
  }),
  announce: (reader) => ({ type: 'announce', incarnation: reader.longId() }),
  announced: (reader) => ({ type: 'announced', life: reader.longId() }),
  challenge: (reader) => ({ type: 'challenge', incarnation: reader.longId(), nonce: reader.varint() }),
  response: (reader) => ({
    type: 'response',
    incarnation: reader.longId(),
    nonce: reader.varint(),
    voted: reader.boolean(),
  }),
  overlap: (reader) => ({
    type: 'overlap',
    incarnation: reader.longId(),
    nonce: reader.varint(),
    life: reader.longId(),
    voted: reader.boolean(),
  }),
  occupied: (reader) => ({ type: 'occupied', incarnation: reader.longId() }),
  channel: (reader) => ({ type: 'channel', channel: reader.text(channelBytesMax), bytes: reader.block() }),
};

const decoders: (Decoder | undefined)[] = [];
for (const type of Object.keys(messageCodes) as Message['type'][]) decoders[messageCodes[type]] = decodersByType[type];

function decodePromise(reader: ByteReader): PromiseMessage {
  const number = reader.number();
  const incarnation = reader.longId();
  const from = reader.round();
  const through = reader.round();
  checkRun(from, through - from + 1);
  const committed = reader.varint();
  const accepted = readProposals(reader);
  for (const { round } of accepted) {
    if (round < from || round > through)
      throw new MalformedError('a promise reports a proposal for a round that it does not cover');
  }
  return { type: 'promise', number, incarnation, from, through, accepted, committed };
}

function decodeAcceptance(reader: ByteReader): AcceptanceMessage {
  const number = reader.number();
  const incarnation = reader.longId();
  const from = reader.round();
  const to = reader.round();
  checkRun(from, to - from + 1);
  const committed = reader.varint();
  const count = reader.count(1);
  if (count > to - from + 1) throw new MalformedError('an acceptance has more data than rounds');
  const data: Uint8Array[] = [];
  for (let index = 0; index < count; index++) data.push(reader.block());
  return { type: 'acceptance', number, incarnation, from, to, committed, data };
}

function readProgress(reader: ByteReader): ProgressMessage {
  const committed = reader.varint();
  const retained = reader.round();
  const flags = reader.u8();
  if (flags > 7) throw new MalformedError('a progress message has an unknown flag');
  const partial = flags > 3 && ({ partial: true } as const);
  const progress = { type: 'progress', committed, retained, reply: flags % 2 === 1, ...partial } as const;
  if (flags % 4 < 2) return progress;
  const seen = { incarnation: reader.longId(), life: reader.longId(), number: reader.number() };
  const accepted = reader.varint();
  return { ...progress, seen: accepted === 0 ? seen : { ...seen, accepted } };
}
