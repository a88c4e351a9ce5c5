import type { Channel, NodeId } from '@paxakos/core/contracts';
import { type InternalHost, unlessMalformed } from '@paxakos/core/internal';
import { ByteReader, ByteWriter, endWithin, whenAborted } from '@paxakos/core/plugin-kit';

/** A question is sent this many times, at least this many milliseconds apart, before a member counts as silent. */
const triesMax = 5;
const pauseMsMin = 200;
const version = 1;

/** A question or its answer. The body of an answer is JSON. */
export interface PeerMessage {
  readonly isQuestion: boolean;
  readonly id: number;
  readonly body: Uint8Array;
}

export function encodePeerMessage({ isQuestion, id, body }: PeerMessage): Uint8Array {
  const writer = new ByteWriter();
  for (const number of [version, Number(isQuestion), id]) writer.varint(number);
  writer.block(body);
  return writer.copy();
}

export function decodePeerMessage(bytes: Uint8Array): PeerMessage | undefined {
  if (bytes[0] !== version) return undefined;
  const reader = new ByteReader();
  return unlessMalformed(() => {
    reader.open(bytes, 1);
    return { isQuestion: reader.boolean(), id: reader.varint(), body: reader.block(bytes.length).slice() };
  });
}

/** Asks the other members something that only their running code can answer. A question may arrive twice. */
export class PeerQuestions<Answer extends object> {
  readonly #host: InternalHost;
  readonly #channel: Channel;
  readonly #open = new Map<number, (member: NodeId, answer: Answer) => void>();
  #lastId: number | undefined;

  /** `answer` computes this member's reply to another member's question. If it resolves to `undefined`, no reply is sent. */
  constructor(
    host: InternalHost,
    name: string,
    answer: (question: Uint8Array, member: NodeId) => Promise<Answer | undefined>,
  ) {
    this.#host = host;
    this.#channel = host.channel(name);
    this.#channel.onMessage((sender, bytes) => {
      const message = decodePeerMessage(bytes);
      if (message === undefined || !host.node.members.all.some(({ id }) => id === sender.id)) return;
      const { id, body } = message;
      if (!message.isQuestion)
        return this.#open.get(id)?.(sender.id, Object(JSON.parse(new TextDecoder().decode(body))));
      const reply = (value: Answer | undefined): void => {
        const text = value && new TextEncoder().encode(JSON.stringify(value));
        if (text !== undefined) this.#channel.send([sender], encodePeerMessage({ isQuestion: false, id, body: text }));
      };
      answer(body, sender.id).then(reply, (error: unknown) => host.reportError(name, error));
    });
  }

  /** The other members that have ever started. */
  get peers(): readonly NodeId[] {
    const { id, versions } = this.#host.node;
    return [...versions.members.keys()].filter((member) => member !== id);
  }

  /** Resolves to the answers of those members that answer within about a second. */
  async ask(members: readonly NodeId[], body: Uint8Array): Promise<ReadonlyMap<NodeId, Answer>> {
    const { clock, node, pace, random, signal } = this.#host;
    // Start at a random id, so that a late answer to this node's previous process does not match.
    const id = (this.#lastId ?? Math.floor(random() * 2 ** 32) * 2 ** 16) + 1;
    this.#lastId = id;
    const answers = new Map<NodeId, Answer>();
    const { promise: complete, resolve } = Promise.withResolvers<void>();
    const unwatch = whenAborted(signal, resolve);
    this.#open.set(id, (member, answer) => {
      if (answers.set(member, answer).size >= members.length) resolve();
    });
    for (let tries = 0; tries < triesMax && answers.size < members.length && !signal.aborted; tries += 1) {
      const unheard = node.members.all.filter((each) => members.includes(each.id) && !answers.has(each.id));
      this.#channel.send(unheard, encodePeerMessage({ isQuestion: true, id, body }));
      await endWithin(clock, Math.max(pauseMsMin, pace.roundTripMs), complete);
    }
    unwatch();
    this.#open.delete(id);
    return answers;
  }
}
