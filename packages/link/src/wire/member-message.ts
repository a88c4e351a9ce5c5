import type { LifeId, NodeId, NodeInfo, RoundNum } from '@paxakos/core/contracts';
import { type ByteReader, ByteWriter, MalformedError } from '@paxakos/core/plugin-kit';
import { readWireError, type WireError, writeWireError } from '@paxakos/errors/internal';
import { decodeWith, readAll } from './client-message.ts';

/** The condition of a member. Each of its messages contains it. */
export interface MemberCondition {
  /** The last round that the member has applied. */
  readonly applied: RoundNum;
  /**
   * The member's time in milliseconds, plus a random offset that changes with each restart. Clients echo it, and the member refuses an append whose
   * stamp is old, or from before a restart.
   */
  readonly stamp: number;
  /** False if clients should use another member. */
  readonly isServing: boolean;
}

/** The result of a request. An append whose outcome is not available has a round and an error. */
export type Answer =
  | { readonly type: 'value'; readonly round: RoundNum; readonly value: Uint8Array | undefined }
  | { readonly type: 'noOutcome'; readonly round: RoundNum; readonly error: WireError }
  /** `isRetryable` is true if a single attempt has failed, and the member itself would make another one. */
  | { readonly type: 'failure'; readonly error: WireError; readonly isRetryable?: boolean };

export const valueBytesOf = (answer: Answer): number => (answer.type === 'value' ? (answer.value?.length ?? 0) : 0);

/**
 * A `ForbiddenError` is sent with the code `PAXAKOS_INVALID`, and with this value as its `entryType`. The errors on the wire
 * have no code of their own for it, and a client does not retry that code.
 */
export const forbiddenMark = 'forbidden';

/** The messages that detect two processes with the same client id. Both processes receive them. */
export type TwinStatement =
  /** Asks every process with this client id, except the process `life`, to answer. */
  | { readonly type: 'rollCall'; readonly life: LifeId }
  /** Informs the process `life` that the process `rival` has the same id. `since` is 0 if the member itself knows that `rival` came first. */
  | { readonly type: 'twin'; readonly life: LifeId; readonly rival: LifeId; readonly since: number };

export type MemberStatement =
  | TwinStatement
  | { readonly type: 'welcome'; readonly members: readonly NodeInfo[] }
  /** The member is not working on the `missing` requests. Either they or their answers were lost. */
  | { readonly type: 'status'; readonly missing: readonly number[] }
  /** Answers `whoLeads`. A leader names itself only to invite the client. */
  | { readonly type: 'referral'; readonly leader: NodeId }
  /** Answers a `tally` message with a hash of the ids of the client's requests that the member is working on. */
  | { readonly type: 'digest'; readonly last: number; readonly digest: number }
  | { readonly type: 'answer'; readonly id: number; readonly answer: Answer };

/** The messages from a member to a client. */
export type MemberMessage = MemberCondition & MemberStatement;

/** Each type is encoded as its index, so new types belong at the end. */
const types = [
  'welcome',
  'status',
  'value',
  'noOutcome',
  'failure',
  'rollCall',
  'twin',
  'digest',
  'setback',
  'referral',
] as const;
const laterVersions: Partial<Record<(typeof types)[number], number>> = {
  rollCall: 2,
  twin: 2,
  digest: 3,
  setback: 4,
  referral: 5,
};

/**
 * Short messages share this writer, and are copied out of it. A new writer allocates its buffer outside the heap, which costs more than that copy.
 */
const shortWriter = new ByteWriter();
const shortValueBytesMax = 128;

export function encodeMemberMessage(message: MemberMessage): Uint8Array {
  const isShort = message.type === 'answer' && valueBytesOf(message.answer) <= shortValueBytesMax;
  const writer = isShort ? shortWriter : new ByteWriter();
  writer.reset();
  const type = message.type === 'answer' ? typeOf(message.answer) : message.type;
  writer.u8(laterVersions[type] ?? 1);
  writer.varint(message.applied);
  writer.varint(message.stamp);
  writer.u8(message.isServing ? 1 : 0);
  writer.u8(types.indexOf(type));
  if (message.type === 'welcome') for (const member of message.members) writer.nodeInfo(member);
  else if (message.type === 'status') for (const id of message.missing) writer.varint(id);
  else if (message.type === 'answer') writeAnswer(writer, message.id, message.answer);
  else if (message.type === 'digest') for (const number of [message.last, message.digest]) writer.varint(number);
  else if (message.type === 'referral') writer.nodeId(message.leader);
  else writer.longId(message.life);
  if (message.type === 'twin') {
    writer.longId(message.rival);
    writer.varint(message.since);
  }
  return isShort ? writer.copy() : writer.view();
}

function typeOf(answer: Answer): Answer['type'] | 'setback' {
  return answer.type === 'failure' && answer.isRetryable === true ? 'setback' : answer.type;
}

function writeAnswer(writer: ByteWriter, id: number, answer: Answer): void {
  writer.varint(id);
  if (answer.type !== 'failure') writer.varint(answer.round);
  if (answer.type !== 'value') writeWireError(writer, answer.error);
  else if (answer.value !== undefined) writer.block(answer.value);
}

/** Returns `undefined` if the bytes are not a valid message. A value is a view of `bytes`. */
export function decodeMemberMessage(bytes: Uint8Array): MemberMessage | undefined {
  return decodeWith(bytes, (reader) => ({
    applied: reader.varint(),
    stamp: reader.varint(),
    isServing: reader.boolean(),
    ...readStatement(reader),
  }));
}

function readStatement(reader: ByteReader): MemberStatement {
  const type = types[reader.u8()];
  if (type === undefined) throw new MalformedError('an unknown type');
  if (type === 'welcome') return { type, members: readAll(reader, () => reader.nodeInfo()) };
  if (type === 'status') return { type, missing: readAll(reader, () => reader.varint()) };
  if (type === 'digest') return { type, last: reader.varint(), digest: reader.varint() };
  if (type === 'referral') return { type, leader: reader.nodeId() };
  if (type === 'rollCall') return { type, life: reader.longId() };
  if (type === 'twin') return { type, life: reader.longId(), rival: reader.longId(), since: reader.varint() };
  return { type: 'answer', id: reader.varint(), answer: readAnswer(reader, type) };
}

function readAnswer(reader: ByteReader, type: Answer['type'] | 'setback'): Answer {
  if (type === 'setback') return { type: 'failure', error: readWireError(reader), isRetryable: true };
  if (type === 'failure') return { type, error: readWireError(reader) };
  const round = reader.varint();
  if (type === 'noOutcome') return { type, round, error: readWireError(reader) };
  return { type, round, value: reader.remaining > 0 ? reader.block() : undefined };
}
