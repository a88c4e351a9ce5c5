import type { NodeId } from '../../contracts/index.ts';
import type { MissingBlock } from './block-reader.ts';
import { isSameMessage, type WaitingMessage } from './incoming-block.ts';

/** The maximum number of announcements: in total, and from one peer. */
const countMax = 16_384;
const countOfPeerMax = 32;

/** A message, and the block that it needs. */
export interface Announcement extends MissingBlock {
  readonly message: WaitingMessage;
}

/** The messages whose blocks cannot be fetched yet, because too many others are arriving (H113). */
export class AnnouncementQueue {
  readonly #bytesMax: number;
  /** The peers are in the order of their turns. */
  readonly #lines = new Map<NodeId, Announcement[]>();
  #count = 0;
  #bytes = 0;

  /** `bytesMax` limits the total size of the messages. */
  constructor(bytesMax: number) {
    this.#bytesMax = bytesMax;
  }

  get isEmpty(): boolean {
    return this.#count === 0;
  }

  /** Returns false if there is no room. */
  add(announcement: Announcement): boolean {
    const { sender, bytes } = announcement.message;
    const line = this.#lines.get(sender.id) ?? [];
    if (line.some(({ message }) => isSameMessage(message, announcement.message))) return true;
    const isFull = this.#count >= countMax || this.#bytes + bytes.length > this.#bytesMax;
    if (!this.isEmpty && (isFull || line.length >= countOfPeerMax)) return false;
    this.#lines.set(sender.id, [...line, announcement]);
    this.#count += 1;
    this.#bytes += bytes.length;
    return true;
  }

  messagesOf(peer: NodeId): readonly WaitingMessage[] {
    return this.#lines.get(peer)?.map(({ message }) => message) ?? [];
  }

  /** Returns the oldest announcement of the peer from which the fewest blocks are arriving. */
  next(arrivingFrom: (peer: NodeId) => number): Announcement | undefined {
    let next: NodeId | undefined;
    for (const peer of this.#lines.keys())
      if (next === undefined || arrivingFrom(peer) < arrivingFrom(next)) next = peer;
    return next === undefined ? undefined : this.#lines.get(next)?.[0];
  }

  /** Removes the oldest announcement of a peer, whose next turn comes after those of all others. */
  shift(peer: NodeId): void {
    const [first, ...rest] = this.#lines.get(peer) ?? [];
    if (first === undefined) return;
    this.#count -= 1;
    this.#bytes -= first.message.bytes.length;
    this.#lines.delete(peer);
    if (rest.length > 0) this.#lines.set(peer, rest);
  }
}
