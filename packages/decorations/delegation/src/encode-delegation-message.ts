import type { AppendErrorCode, SessionTicket } from '@paxakos/core/contracts';
import { ByteWriter, writeTicket } from '@paxakos/core/plugin-kit';
import type {
  AnswerItem,
  AppendItem,
  DelegationMessage,
  RequestItem,
  WireError,
  WireRefusal,
} from './delegation-message.ts';

/** The version of the message format. Every message begins with it. */
export const wireVersion = 1;

/** The types of messages and items. Each is encoded as its index, so the order must not change. Add new ones at the end. */
export const messageTypes = ['hello', 'welcome', 'requests', 'answers', 'unknownSession'] as const;
export const requestTypes = ['append', 'again', 'cancel'] as const;
export const answerTypes = ['committed', 'failed', 'missing', 'forgotten'] as const;
export const leaderships = ['acquire', 'require', 'check'] as const;
/** `next` stands for the ticket of the previous item, with the next number. */
export const ticketForms = ['none', 'whole', 'next'] as const;
export const errorCodes: readonly (AppendErrorCode | 'PAXAKOS_INVALID')[] = [
  'PAXAKOS_CONVERGED',
  'PAXAKOS_LOST',
  'PAXAKOS_RAILROADED',
  'PAXAKOS_NO_QUORUM',
  'PAXAKOS_UNACCEPTABLE',
  'PAXAKOS_PASSIVE',
  'PAXAKOS_DISORIENTED',
  'PAXAKOS_EXILED',
  'PAXAKOS_OVERLOADED',
  'PAXAKOS_ABORTED',
  'PAXAKOS_DECORATION',
  'PAXAKOS_SHUT_DOWN',
  'PAXAKOS_UNFOUNDED',
  'PAXAKOS_INVALID',
  'PAXAKOS_OUTDATED',
  'PAXAKOS_UNKNOWN_ENTRY',
  'PAXAKOS_UPGRADE',
  'PAXAKOS_SESSION_EXPIRED',
];

export function encodeDelegationMessage(message: DelegationMessage): Uint8Array {
  const writer = new ByteWriter();
  writer.u8(wireVersion);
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
  writer.u8(requestTypes.indexOf(item.type));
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
  writeText(writer, item.entryId);
  writer.block(item.payload);
}

function formOf(ticket: SessionTicket | undefined, previous: SessionTicket | undefined): (typeof ticketForms)[number] {
  if (ticket === undefined) return 'none';
  const isAlike = (['session', 'since', 'settled', 'keepsOutcome'] as const).every(
    (name) => ticket[name] === previous?.[name],
  );
  return isAlike && ticket.number - 1 === previous?.number ? 'next' : 'whole';
}

function writeAnswer(writer: ByteWriter, item: AnswerItem): void {
  writer.u8(answerTypes.indexOf(item.type));
  writer.varint(item.id);
  if (item.type === 'committed') writer.varint(item.round);
  if (item.type === 'failed') writeError(writer, item.error);
}

function writeError(writer: ByteWriter, error: WireError): void {
  writer.u8(errorCodes.indexOf(error.code));
  writer.u8(error.effect === 'none' ? 0 : 1);
  writeText(writer, error.message);
  writeText(writer, error.leader ?? '');
  writer.varint(error.round ?? 0);
  writeText(writer, error.entryType ?? '');
  writer.u8(error.isCaughtUp === true ? 1 : 0);
  writeData(writer, error.data);
  const lists = error.refusals ?? [];
  writer.varint(lists.length);
  for (const list of lists) writeRefusals(writer, list);
}

function writeRefusals(writer: ByteWriter, list: readonly WireRefusal[]): void {
  writer.varint(list.length);
  for (const { node, data } of list) {
    writeText(writer, node);
    writeData(writer, data);
  }
}

/** Writes the code units of a string, so that every string is preserved exactly. */
function writeText(writer: ByteWriter, text: string): void {
  writer.varint(text.length);
  for (let at = 0; at < text.length; at += 1) writer.varint(text.charCodeAt(at));
}

function writeData(writer: ByteWriter, data: Uint8Array | undefined): void {
  writer.u8(data === undefined ? 0 : 1);
  if (data !== undefined) writer.block(data);
}
