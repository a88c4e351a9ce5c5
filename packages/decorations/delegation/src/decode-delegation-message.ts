import type { SessionTicket } from '@paxakos/core/contracts';
import { readTicket, unlessMalformed } from '@paxakos/core/internal';
import { ByteReader, MalformedError } from '@paxakos/core/plugin-kit';
import { readCodeUnits, readWireError } from '@paxakos/errors/internal';
import type { AnswerItem, DelegationMessage, RequestItem } from './delegation-message.ts';
import {
  answerTypes,
  leaderships,
  messageTypes,
  requestTypes,
  ticketForms,
  wireVersion,
} from './encode-delegation-message.ts';

/** The maximum number of items in one message. No node sends more. */
const itemsMax = 32_768;

/** All messages share this reader, because the cache of a new reader would take more memory than most messages. */
const sharedReader = new ByteReader();

/**
 * Decodes a message. Returns `undefined` if the bytes are not a valid message. The payloads are not copied: they are views of
 * `bytes`.
 */
export function decodeDelegationMessage(bytes: Uint8Array): DelegationMessage | undefined {
  return unlessMalformed(() => {
    sharedReader.open(bytes);
    return readMessage(sharedReader);
  });
}

function readMessage(reader: ByteReader): DelegationMessage {
  const version = reader.u8();
  if (version < 1 || version > wireVersion) throw new MalformedError('an unknown version');
  const type = oneOf(messageTypes, reader.u8());
  switch (type) {
    case 'hello':
      return ended(reader, { type, nonce: reader.longId() });
    case 'welcome':
      return ended(reader, { type, nonce: reader.longId(), session: reader.longId() });
    case 'requests': {
      const session = reader.longId();
      const floor = reader.varint();
      return { type, session, floor, items: all(reader, readRequest) };
    }
    case 'answers':
      return { type, session: reader.longId(), items: all(reader, readAnswer) };
    case 'unknownSession':
      return ended(reader, { type, session: reader.longId() });
  }
}

/** Reads items until the end of the bytes. */
function all<T>(reader: ByteReader, read: (reader: ByteReader, previous: T | undefined) => T): readonly T[] {
  const items: T[] = [];
  while (reader.remaining > 0 && items.length < itemsMax) items.push(read(reader, items.at(-1)));
  reader.end();
  return items;
}

function ended(reader: ByteReader, message: DelegationMessage): DelegationMessage {
  reader.end();
  return message;
}

function readRequest(reader: ByteReader, previous: RequestItem | undefined): RequestItem {
  const type = oneOf(requestTypes, reader.u8());
  const id = reader.varint();
  if (type === 'again' || type === 'cancel') return { type, id };
  const leadership = oneOf(leaderships, reader.u8());
  const mustLead = reader.boolean();
  const from = orNone(reader.varint());
  const to = orNone(reader.varint());
  const ticket = readOptionalTicket(reader, previous?.type === 'append' ? previous.ticket : undefined);
  const entryId = readCodeUnits(reader);
  const payload = reader.block();
  return { type: 'append', id, leadership, mustLead, from, to, ticket, entryId, payload, isChange: type === 'change' };
}

function readOptionalTicket(reader: ByteReader, previous: SessionTicket | undefined): SessionTicket | undefined {
  const form = oneOf(ticketForms, reader.u8());
  if (form !== 'next') return form === 'whole' ? readTicket(reader) : undefined;
  if (previous === undefined) throw new MalformedError('a ticket refers to an item without a ticket');
  const { session, since, number, settled, keepsOutcome, follows } = previous;
  if (follows !== undefined) return { session, since, number: number + 1, settled, keepsOutcome, follows };
  return { session, since, number: number + 1, settled, keepsOutcome };
}

function readAnswer(reader: ByteReader): AnswerItem {
  const type = oneOf(answerTypes, reader.u8());
  const id = reader.varint();
  if (type === 'committed') return { type, id, round: reader.varint() };
  if (type === 'failed') return { type, id, error: readWireError(reader) };
  return { type, id };
}

function orNone(round: number): number | undefined {
  return round === 0 ? undefined : round;
}

function oneOf<T>(list: readonly T[], index: number): T {
  const value = list[index];
  if (value === undefined) throw new MalformedError('an unknown kind');
  return value;
}
