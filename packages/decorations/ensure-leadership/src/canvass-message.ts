import type { NodeId, RoundNum } from '@paxakos/core/contracts';
import { unlessMalformed } from '@paxakos/core/internal';
import { ByteReader, ByteWriter } from '@paxakos/core/plugin-kit';

/**
 * The version of the message format `ensureLeadership` that added the messages in this file. Version 1 has only one message: an empty request for a
 * heartbeat.
 */
const canvassVersion = 2;
/** The maximum number of members on a path to the leader. */
export const hopsMax = 8;
export const idBytesMax = 1_024;

/** Asks the voters whether there is a working leader, and through which members it can be reached. */
export interface Question {
  readonly type: 'question';
  readonly id: number;
  /**
   * Decides who answers. `'first'`: only the leader. `'again'`: every voter. `'overdue'`: every voter, and each of them also checks that it reaches
   * the leader.
   */
  readonly urgency: 'first' | 'again' | 'overdue';
  /**
   * If the sender cannot reach the leader, the member that should forward the entries after the round `committed` to the sender. Otherwise, the empty
   * string.
   */
  readonly via: NodeId;
  readonly committed: RoundNum;
}

export interface Answer {
  readonly type: 'answer';
  /** The id of the question. */
  readonly id: number;
  /**
   * The number of questions in a row that the sender has asked without an answer from the leader, from 0 to 3. The value 4 means 3, and also that the
   * sender is not bidding for leadership. No node then needs to wait for the result of the sender's last bid.
   */
  readonly misses: number;
  /** The members on the path from the sender to the leader, both included; empty if the sender knows no such path. */
  readonly path: readonly NodeId[];
}

/**
 * `'read'` asks another member to perform a linearizable read. That member answers with `'seen'`, whose `round` is the round at which it has read.
 */
export interface ReadMessage {
  readonly type: 'read' | 'seen';
  readonly id: number;
  readonly round: RoundNum;
}

type CanvassMessage = Question | Answer | ReadMessage;

/** The kinds of messages. Each kind is encoded as its index in this list, followed by the message's id, one more number, and a list of members. */
const kinds = ['first', 'again', 'overdue', 'answer', 'read', 'seen'] as const;

function fieldsOf(message: CanvassMessage): readonly [(typeof kinds)[number], number, readonly NodeId[]] {
  if (message.type === 'question') return [message.urgency, message.committed, message.via === '' ? [] : [message.via]];
  return message.type === 'answer' ? ['answer', message.misses, message.path] : [message.type, message.round, []];
}

export function encodeCanvass(message: CanvassMessage): Uint8Array {
  const writer = new ByteWriter();
  const [kind, value, members] = fieldsOf(message);
  writer.u8(canvassVersion);
  writer.u8(kinds.indexOf(kind));
  writer.varint(message.id);
  writer.varint(value);
  for (const id of members) writer.text(id, idBytesMax);
  return writer.view();
}

const reader: ByteReader = /* @__PURE__ */ new ByteReader();

/** Returns `undefined` if the bytes are malformed. */
export function decodeCanvass(bytes: Uint8Array): CanvassMessage | undefined {
  return unlessMalformed(() => {
    reader.open(bytes);
    const [version, code, id, value] = [reader.u8(), reader.u8(), reader.varint(), reader.varint()];
    const path: NodeId[] = [];
    while (reader.remaining > 0 && path.length < hopsMax) path.push(reader.text(idBytesMax));
    if (version !== canvassVersion || reader.remaining > 0) return undefined;
    const kind = kinds[code];
    if (kind === 'answer') return { type: 'answer', id, misses: value, path };
    if (kind === 'read' || kind === 'seen') return { type: kind, id, round: value };
    return kind && { type: 'question', id, urgency: kind, via: path[0] ?? '', committed: value };
  });
}
