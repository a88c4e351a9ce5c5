import type { SessionTicket } from '@paxakos/core/contracts';
import { writeTicket } from '@paxakos/core/internal';
import { ByteWriter } from '@paxakos/core/plugin-kit';
import { writeCodeUnits, writeWireError } from '@paxakos/errors/internal';
import type { AnswerItem, AppendItem, DelegationMessage, RequestItem } from './delegation-message.ts';

/**
 * The version of the message format that added changes of the members. Every message begins with its version, which is 1 unless the message contains
 * such a change.
 */
const changesVersion = 2;
/** The highest version that this release reads. */
export const wireVersion = 2;

/** The types of messages and items. Each is encoded as its index, so the order must not change. Add new ones at the end. */
export const messageTypes = ['hello', 'welcome', 'requests', 'answers', 'unknownSession'] as const;
export const requestTypes = ['append', 'again', 'cancel', 'change'] as const;
export const answerTypes = ['committed', 'failed', 'missing', 'forgotten'] as const;
export const leaderships = ['acquire', 'require', 'check'] as const;
/**
 * The ways to encode an item's session ticket: no ticket, the whole ticket, or `next`. `next` stands for the previous item's ticket with its `number`
 * increased by 1.
 */
export const ticketForms = ['none', 'whole', 'next'] as const;

export function encodeDelegationMessage(message: DelegationMessage): Uint8Array {
  const writer = new ByteWriter();
  const hasChange =
    message.type === 'requests' && message.items.some((item) => item.type === 'append' && item.isChange);
  writer.u8(hasChange ? changesVersion : 1);
  writer.u8(messageTypes.indexOf(message.type));
  switch (message.type) {
    case 'hello':
      writer.longId(message.nonce);
      break;
    case 'welcome':
      writer.longId(message.nonce);
      writer.longId(message.session);
      break;
    case 'requests':
      writer.longId(message.session);
      writer.varint(message.floor);
      message.items.forEach((item, index) => {
        writeRequest(writer, item, message.items[index - 1]);
      });
      break;
    case 'answers':
      writer.longId(message.session);
      for (const item of message.items) writeAnswer(writer, item);
      break;
    case 'unknownSession':
      writer.longId(message.session);
      break;
  }
  return writer.view();
}

function writeRequest(writer: ByteWriter, item: RequestItem, previous: RequestItem | undefined): void {
  writer.u8(requestTypes.indexOf(item.type === 'append' && item.isChange ? 'change' : item.type));
  writer.varint(item.id);
  if (item.type === 'append') writeAppend(writer, item, previous?.type === 'append' ? previous.ticket : undefined);
}

function writeAppend(writer: ByteWriter, item: AppendItem, previous: SessionTicket | undefined): void {
  writer.u8(leaderships.indexOf(item.leadership));
  writer.u8(item.mustLead ? 1 : 0);
  // 0 stands for `undefined`, because the first round is 1.
  writer.varint(item.from ?? 0);
  writer.varint(item.to ?? 0);
  const form = formOf(item.ticket, previous);
  writer.u8(ticketForms.indexOf(form));
  if (form === 'whole') writeTicket(writer, item.ticket as SessionTicket);
  writeCodeUnits(writer, item.entryId);
  writer.block(item.payload);
}

function formOf(ticket: SessionTicket | undefined, previous: SessionTicket | undefined): (typeof ticketForms)[number] {
  if (ticket === undefined) return 'none';
  if (previous === undefined || ticket.number - 1 !== previous.number) return 'whole';
  const { session, since, settled, keepsOutcome, follows } = previous;
  const isAlike = ticket.session === session && ticket.since === since && ticket.settled === settled;
  return isAlike && ticket.keepsOutcome === keepsOutcome && ticket.follows === follows ? 'next' : 'whole';
}

function writeAnswer(writer: ByteWriter, item: AnswerItem): void {
  writer.u8(answerTypes.indexOf(item.type));
  writer.varint(item.id);
  if (item.type === 'committed') writer.varint(item.round);
  if (item.type === 'failed') writeWireError(writer, item.error);
}
