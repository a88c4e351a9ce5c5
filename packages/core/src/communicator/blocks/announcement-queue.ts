import type { NodeId } from '../../contracts/index.ts';
import type { MissingBlock } from './block-reader.ts';
import { isSameMessage, type WaitingMessage } from './incoming-block.ts';

/** The maximum number of queued messages that wait for a large block: in total, and from one peer. */
const countMax = 16_384;
const countOfPeerMax = 32;

/** A message that has arrived without its large block (a byte array that is sent separately), and the key and length of that block. */
export interface Announcement extends MissingBlock {
  readonly message: WaitingMessage;
}

/** Queues the messages whose large blocks cannot be fetched yet, because too many other blocks are already arriving (H113). */
export class AnnouncementQueue {
  readonly #bytesMax: number;
  /** One queue for each peer. The order of the map is the round-robin order of the peers. */
  readonly #queues = new Map<NodeId, Announcement[]>();
  #count = 0;
  #bytes = 0;

  /** `bytesMax` limits the total size of the messages. */
  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get isEmpty(): boolean {
    return this.#count === 0;
  }

  /** Queues an announcement, unless it is already queued. Returns false if a limit is reached. */
  add(announcement: Announcement): boolean {
    const { sender, bytes } = announcement.message;
    const queue = this.#queues.get(sender.id) ?? [];
    if (queue.some(({ message }) => isSameMessage(message, announcement.message))) return true;
    const isFull = this.#count >= countMax || this.#bytes + bytes.length > this.#bytesMax;
    if (!this.isEmpty && (isFull || queue.length >= countOfPeerMax)) return false;
    this.#queues.set(sender.id, [...queue, announcement]);
    this.#count += 1;
    this.#bytes += bytes.length;
    return true;
  }

  messagesOf(peer: NodeId): readonly WaitingMessage[] {
    return this.#queues.get(peer)?.map(({ message }) => message) ?? [];
  }

  /** Returns the oldest announcement of the peer from which the fewest blocks are arriving. */
  next(arrivingFrom: (peer: NodeId) => number): Announcement | undefined {
    let next: NodeId | undefined;
    for (const peer of this.#queues.keys())
      if (next === undefined || arrivingFrom(peer) < arrivingFrom(next)) next = peer;
    return next === undefined ? undefined : this.#queues.get(next)?.[0];
  }

  /** Removes the oldest announcement of a peer, and moves the peer to the end of the round robin. */
  shift(peer: NodeId): void {
    const [first, ...rest] = this.#queues.get(peer) ?? [];
    if (first === undefined) return;
    this.#count -= 1;
    this.#bytes -= first.message.bytes.length;
    this.#queues.delete(peer);
    if (rest.length > 0) this.#queues.set(peer, rest);
  }
}
