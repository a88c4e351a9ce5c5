import { overTransport } from '@paxakos/core';
import type { ClusterId, LifeId, Message, NodeId } from '@paxakos/core/contracts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import { FalseMessages, type PublicFacts } from '../faults/false-messages.ts';

const lifeOf = (random: SeededRandom): LifeId =>
  Array.from({ length: 32 }, () => random.below(16).toString(16)).join('');

/**
 * False `entries` messages name only rounds that are at least this many rounds away from the last committed round. A node may not yet have the real
 * entry for a more recent round, so it could not recognise a false one.
 */
const newRounds = 64;

/** Entries this many rounds behind the last committed round are still in the nodes' storage, but no longer in memory. */
const storedRounds = 250;

/**
 * Returns true if a node would have no way to tell that the message is false. A node that is missing an entry takes a single member's word
 * for it.
 */
function isBelievable(message: Message, { committed }: PublicFacts): boolean {
  return message.type === 'entries' && message.entries.some(({ round }) => Math.abs(round - committed) < newRounds);
}

/** Creates frames with valid headers, checksums and message types, but with false claims in their messages. */
export class FrameSource {
  readonly #messages: FalseMessages;
  readonly #send: (message: Message) => Uint8Array;

  private constructor(messages: FalseMessages, send: (message: Message) => Uint8Array) {
    this.#messages = messages;
    this.#send = send;
  }

  /** Creates a source. `id` may or may not belong to a member. */
  static async open(cluster: { name: string; id: ClusterId }, id: NodeId, random: SeededRandom): Promise<FrameSource> {
    let last: Uint8Array = new Uint8Array();
    const life = lifeOf(random);
    const transport = {
      frameBytesMax: 1_048_576,
      open: () => Promise.resolve(),
      send: (_: unknown, frame: Uint8Array) => {
        last = frame;
      },
      close: () => Promise.resolve(),
    };
    const communicator = overTransport(transport, { cluster: cluster.name, defer: (flush) => flush() });
    await communicator.open({ id }, life, () => {});
    communicator.setCluster(cluster.id);
    return new FrameSource(new FalseMessages(random, id, life), (message) => {
      communicator.send([{ id: 'a' }], message);
      return last;
    });
  }

  /** Returns a request for entries that the receiver no longer has in memory, and must read from its storage. */
  requestForStored({ committed }: PublicFacts): Uint8Array {
    return this.#send({ type: 'fetch', from: Math.max(1, committed - storedRounds), to: committed });
  }

  /** Returns a new frame and the type of its message. */
  next(publicFacts: PublicFacts): { readonly frame: Uint8Array; readonly type: Message['type'] } {
    let message = this.#messages.next(publicFacts);
    while (isBelievable(message, publicFacts)) message = this.#messages.next(publicFacts);
    return { frame: this.#send(message), type: message.type };
  }
}
