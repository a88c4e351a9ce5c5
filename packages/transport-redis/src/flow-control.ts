// Redis accepts every published message at once, and buffers it for each subscriber. If a buffer overflows, Redis disconnects the
// subscriber, and all its buffered frames are lost. So a sender must learn from the receiver how much the receiver has read.
//
// Between its frames, the sender publishes `mark BYTES SENDER` to the receiver's control channel. The mark arrives behind these frames.
// The receiver answers with `read BYTES RECEIVER`. Lost frames need no special handling, because the next answer covers them too.

import type { NodeId } from '@paxakos/core/contracts';
import { Fifo } from '@paxakos/core/internal';
import type { ReceiverGroups, TroubleReporter } from '@paxakos/core/plugin-kit';
import type { BrokerTopics } from '@paxakos/settings/internal';
import { overheadBytes, type Publisher } from './publisher.ts';

/**
 * The window size: a sender queues further frames once a receiver has this many unread bytes. By default, Redis disconnects a subscriber whose
 * buffer exceeds 32 MB, or 8 MB for 60 s.
 */
export const windowBytes: number = 2 * 1024 * 1024;
const markBytes = windowBytes / 4;
/** The maximum number of receivers to track, which is twice a member's limit on clients. Beyond it, the oldest receiver is forgotten. */
const peersMax = 8_192;
const controlBytesMax = 1_024;

/** The dependencies of the flow control. */
export interface FlowControlParts {
  readonly self: NodeId;
  readonly channels: BrokerTopics;
  readonly groups: Pick<ReceiverGroups, 'routeOf'>;
  readonly publisher: Pick<Publisher, 'publish'>;
  /** The maximum total size of the frames that wait, in bytes. */
  readonly queueBytesMax: number;
  readonly trouble: TroubleReporter;
}

/**
 * The state of one receiver. `sent` counts the bytes that were published for it. `marked` is the count in the last `mark` message to the receiver,
 * and `read` is the highest count that the receiver has confirmed.
 */
interface Peer {
  readonly id: NodeId;
  sent: number;
  marked: number;
  read: number;
  readonly waiting: Fifo<Buffer>;
  waitingBytes: number;
}

/** Publishes frames no faster than their receivers read them. A slow receiver does not delay the others. */
export class FlowControl {
  readonly #parts: FlowControlParts;
  readonly #peers = new Map<NodeId, Peer>();
  /** The peers for which frames are waiting. */
  readonly #slow = new Set<Peer>();
  #waitingBytes = 0;

  constructor(parts: FlowControlParts) {
    this.#parts = parts;
  }

  send(ids: readonly NodeId[], frame: Buffer): void {
    const peers = ids.map((id) => this.#peerOf(id));
    const { groups, channels, publisher } = this.#parts;
    // A group's channel reaches all its nodes, including slow ones. So if any receiver is slow, the frame is published to each receiver separately.
    const route = peers.every(isReady) ? groups.routeOf(ids, frame.length) : undefined;
    const isShared =
      route && publisher.publish(channels.ofGroup(route.group), Buffer.concat([route.list, frame]), route.ids);
    for (const peer of peers) {
      if (route?.ids.includes(peer.id) === true) {
        if (isShared === true) this.#count(peer, frame);
      } else if (isReady(peer)) this.#publish(peer, frame);
      else this.#enqueue(peer, frame);
    }
  }

  /** Handles a message from this node's control channel. Ignores unknown messages, which may come from a newer version. */
  take(message: Buffer): void {
    if (message.length > controlBytesMax) return;
    const [, type, bytes, id] = /^(mark|read) (\d{1,16}) (.*)$/s.exec(message.toString()) ?? [];
    if (id === undefined) return;
    if (type === 'mark') this.#sendControl(id, `read ${bytes}`);
    else this.#onRead(this.#peers.get(id), Number(bytes));
  }

  /** Asks each peer with waiting frames again how much it has read, because the previous `mark` message or its answer may have been lost. */
  repeatMarks(): void {
    for (const peer of this.#slow) this.#mark(peer);
  }

  /** Drops and reports all waiting frames, and forgets the byte counts of all receivers. Called when the connection is lost. */
  clear(reason: string): void {
    for (const peer of this.#peers.values()) this.#forget(peer, reason);
  }

  #peerOf(id: NodeId): Peer {
    let peer = this.#peers.get(id);
    if (peer !== undefined) return peer;
    const [oldest] = this.#peers.values();
    if (this.#peers.size === peersMax && oldest !== undefined) this.#forget(oldest, 'there are too many receivers');
    peer = { id, sent: 0, marked: 0, read: 0, waiting: new Fifo(), waitingBytes: 0 };
    this.#peers.set(id, peer);
    return peer;
  }

  #forget(peer: Peer, reason: string): void {
    this.#peers.delete(peer.id);
    while (this.#shift(peer) !== undefined) this.#parts.trouble.dropped(peer.id, 1, reason);
  }

  #publish(peer: Peer, frame: Buffer): void {
    if (this.#parts.publisher.publish(this.#parts.channels.of(peer.id), frame, [peer.id])) this.#count(peer, frame);
  }

  #count(peer: Peer, frame: Buffer): void {
    peer.sent += frame.length;
    if (peer.sent >= peer.marked + markBytes) this.#mark(peer);
  }

  #mark(peer: Peer): void {
    const { sent } = peer;
    peer.marked = sent;
    // If the mark reaches no subscriber, count all bytes as read: the server buffers nothing for a node that is not subscribed.
    this.#sendControl(peer.id, `mark ${sent}`, (subscribers) => subscribers === 0 && this.#onRead(peer, sent));
  }

  #sendControl(to: NodeId, text: string, onPublished?: (subscribers: unknown) => void): void {
    const { publisher, channels, self } = this.#parts;
    publisher.publish(channels.controlOf(to), Buffer.from(`${text} ${self}`), [], onPublished);
  }

  #onRead(peer: Peer | undefined, bytes: number): void {
    // Ignore a byte count above `sent`: it answers a `mark` message from before a restart or a reconnection, which reset the counters.
    if (peer === undefined || bytes > peer.sent) return;
    peer.read = Math.max(peer.read, bytes);
    while (isWindowOpen(peer)) {
      const frame = this.#shift(peer);
      if (frame === undefined) return;
      this.#publish(peer, frame);
    }
  }

  /** Queues a frame. If too much is waiting, drops the oldest frames of the peer with the longest queue. */
  #enqueue(peer: Peer, frame: Buffer): void {
    peer.waiting.push(frame);
    this.#resize(peer, frame.length + overheadBytes);
    this.#slow.add(peer);
    while (this.#waitingBytes > this.#parts.queueBytesMax + overheadBytes) {
      let longest = peer;
      for (const other of this.#slow) if (other.waitingBytes > longest.waitingBytes) longest = other;
      this.#shift(longest);
      this.#parts.trouble.dropped(longest.id, 1, 'the peer does not keep up');
    }
  }

  #shift(peer: Peer): Buffer | undefined {
    const frame = peer.waiting.first;
    peer.waiting.shift();
    if (frame !== undefined) this.#resize(peer, -frame.length - overheadBytes);
    if (peer.waiting.size === 0) this.#slow.delete(peer);
    return frame;
  }

  #resize(peer: Peer, bytes: number): void {
    peer.waitingBytes += bytes;
    this.#waitingBytes += bytes;
  }
}

function isWindowOpen({ sent, read }: Peer): boolean {
  return sent - read < windowBytes;
}

function isReady(peer: Peer): boolean {
  return peer.waiting.size === 0 && isWindowOpen(peer);
}
