import type { NodeId, RoundNum } from '@paxakos/core/contracts';
import { ByteReader, ByteWriter, MalformedError } from '@paxakos/core/plugin-kit';

/** The version of the format `ensureLeadership` that has these messages. Version 1 has only the empty request for a heartbeat. */
export const canvassVersion = 2;
/** The maximum number of members on a path to the leader. */
export const hopsMax = 8;
export const idBytesMax = 1_024;

/** Asks the voters for the leader. */
export interface Question {
  readonly type: 'question';
  readonly id: number;
  /** `'first'`: only the leader answers. `'again'`: every voter does. `'overdue'`: every voter also asks the leader itself. */
  readonly urgency: 'first' | 'again' | 'overdue';
  /** The member that should pass on the entries after `committed`, because the sender does not reach the leader; or the empty string. */
  readonly via: NodeId;
  readonly committed: RoundNum;
}

export interface Answer {
  readonly type: 'answer';
  /** The id of the question. */
  readonly id: number;
  /**
   * The number of the sender's questions that the leader has not answered, from 0 to 3. The value 4 means three misses and no bid in progress, so
   * nobody needs to wait for the sender's last bid.
   */
  readonly misses: number;
  /** The members from the sender to the leader, both included; empty if the sender does not know that it reaches one. */
  readonly path: readonly NodeId[];
}

/** `'read'` asks for a linearizable read, and `'seen'` names the round that this read has seen. */
export interface ReadMessage {
  readonly type: 'read' | 'seen';
  readonly id: number;
  readonly round: RoundNum;
}

type CanvassMessage = Question | Answer | ReadMessage;

/** The index of a kind is its code. Each message has an id, one more number, and a list of members. */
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
  try {
    reader.open(bytes);
    const [version, code, id, value] = [reader.u8(), reader.u8(), reader.varint(), reader.varint()];
    const path: NodeId[] = [];
    while (reader.remaining > 0 && path.length < hopsMax) path.push(reader.text(idBytesMax));
    if (version !== canvassVersion || reader.remaining > 0) return undefined;
    const kind = kinds[code];
    if (kind === 'answer') return { type: 'answer', id, misses: value, path };
    if (kind === 'read' || kind === 'seen') return { type: kind, id, round: value };
    return kind && { type: 'question', id, urgency: kind, via: path[0] ?? '', committed: value };
  } catch (error) {
    if (error instanceof MalformedError) return undefined;
    throw error;
  }
}
