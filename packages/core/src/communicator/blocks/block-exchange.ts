import { type ByteReader, MalformedError } from '../../bytes/byte-reader.ts';
import { ByteWriter } from '../../bytes/byte-writer.ts';
import type { Clock, NodeId, NodeInfo, Sender } from '../../contracts/index.ts';
import { BlockFetcher } from './block-fetcher.ts';
import type { MissingBlock } from './block-reader.ts';
import { BlockStore } from './block-store.ts';
import type { PartRequest } from './incoming-block.ts';

/** The maximum total size, in bytes, of the blocks kept in memory after being sent or received. */
const storedBytesMax: number = 32 * 1_024 * 1_024;

/** The maximum number of requests in one frame. */
const requestsMax = 128;

/** The maximum size of one request in bytes: a key, an offset and a length. */
const requestBytesMax = 28;

/** The maximum size of a part of a block, in bytes. Other messages can be sent between two parts. */
const partBytesMax: number = 32 * 1_024;

/** The maximum number of peers whose addresses are remembered. */
const peersMax = 256;

/** The minimum time between two calls to `onTransfer` for the same peer, in milliseconds. */
const reportMs = 100;

/** The dependencies of a block exchange. */
export interface BlockExchangeParts {
  readonly clock: Clock;
  readonly incomingBytesMax: number;
  /** Returns the number of bytes that currently fit into the body of a frame. */
  bodyBytesMax(): number;
  send(receiver: NodeInfo, kind: 'requests' | 'part', body: Uint8Array): void;
  /** Called with each message that waited for a block, once the block has arrived. */
  deliver(sender: Sender, message: Uint8Array): void;
  onTransfer(peer: NodeId): void;
  onGivenUp(peer: NodeId, reason: string): void;
}

interface KnownPeer {
  info: NodeInfo;
  reportedAt: number;
}

/** Exchanges the large blocks of messages with peers. Requests the blocks that this node lacks, and sends blocks that peers request. */
export class BlockExchange {
  readonly store: BlockStore;
  readonly #parts: BlockExchangeParts;
  readonly #fetcher: BlockFetcher;
  readonly #peers = new Map<NodeId, KnownPeer>();
  #lastReceivers: readonly NodeInfo[] = [];
  readonly #body = new ByteWriter(partBytesMax + requestBytesMax);

  constructor(parts: BlockExchangeParts) {
    const { clock, incomingBytesMax } = parts;
    this.#parts = parts;
    this.store = new BlockStore(clock, storedBytesMax);
    this.#fetcher = new BlockFetcher({
      clock,
      store: this.store,
      incomingBytesMax,
      partBytes: () => Math.max(this.#frameSpace - (this.#frameSpace % 16), 16),
      request: (peer, requests) => this.#request(peer, requests),
      deliver: ({ sender, bytes }) => parts.deliver(sender, bytes),
      onGivenUp: (peer, reason) => parts.onGivenUp(peer, reason),
    });
  }

  /** Remembers the addresses of the nodes that this node sends to. */
  noteReceivers(receivers: readonly NodeInfo[]): void {
    if (receivers === this.#lastReceivers) return;
    this.#lastReceivers = receivers;
    for (const info of receivers) this.#peerOf(info.id, info).info = info;
  }

  /** Delivers a message once its missing block has arrived. The caller must not change the bytes of the message after the call. */
  await(sender: Sender, message: Uint8Array, missing: MissingBlock): void {
    this.#fetcher.await(sender, message, missing);
  }

  afterTransfers(peer: NodeId, callback: () => void): void {
    this.#fetcher.barriers.add(peer, callback);
  }

  /**
   * Sends the parts of blocks that a peer requests. If a block is no longer in memory, answers with an empty part.
   */
  answer(peer: NodeId, requests: ByteReader): void {
    let lacking: string | undefined;
    for (let count = 0; requests.remaining > 0; count++) {
      if (count === requestsMax) throw new MalformedError('the frame holds too many requests');
      const key = requests.longId();
      const offset = requests.varint();
      const end = offset + requests.varint();
      if (end > offset + partBytesMax) throw new MalformedError('a requested part is too long');
      const block = this.store.get(key);
      if (block === undefined) lacking = key;
      if (block === undefined || end > block.length) continue;
      this.#sendPart(this.#peerOf(peer).info, key, block.subarray(0, end), offset);
      this.#report(peer);
    }
    // Send at most one "block is missing" answer for each frame of requests, so that requests with invented keys cannot amplify traffic.
    if (lacking === undefined) return;
    this.#body.reset();
    this.#body.longId(lacking);
    this.#body.varint(0);
    this.#parts.send(this.#peerOf(peer).info, 'part', this.#body.view());
  }

  /** Handles an incoming part, copying its bytes. */
  take(sender: Sender, part: ByteReader): void {
    if (this.#fetcher.take(sender, part.longId(), part.varint(), part.raw(part.remaining))) this.#report(sender.id);
  }

  close(): void {
    this.#fetcher.close();
    this.store.clear();
  }

  #request(peer: NodeId, requests: readonly PartRequest[]): void {
    const body = this.#body;
    const { info } = this.#peerOf(peer);
    body.reset();
    for (const { block, length, offset } of requests) {
      if (body.length + requestBytesMax > this.#parts.bodyBytesMax()) {
        this.#parts.send(info, 'requests', body.view());
        body.reset();
      }
      body.longId(block.key);
      body.varint(offset);
      body.varint(length);
    }
    this.#parts.send(info, 'requests', body.view());
  }

  /** The number of bytes of a block that fit into one frame. */
  get #frameSpace(): number {
    return Math.min(Math.max(this.#parts.bodyBytesMax() - requestBytesMax, 1), partBytesMax);
  }

  /** Sends the bytes from `offset` on. If this node's frames are smaller than the peer's, sends several frames. */
  #sendPart(to: NodeInfo, key: string, bytes: Uint8Array, offset: number): void {
    const body = this.#body;
    const space = this.#frameSpace;
    for (let at = offset; at < bytes.length; at += space) {
      body.reset();
      body.longId(key);
      body.varint(at);
      body.raw(bytes.subarray(at, at + space));
      this.#parts.send(to, 'part', body.view());
    }
  }

  /** Returns what this node knows about a peer. The table is limited, because anyone on the bus can invent ids (H81). */
  #peerOf(id: NodeId, info: NodeInfo = { id }): KnownPeer {
    let peer = this.#peers.get(id);
    if (peer !== undefined) return peer;
    peer = { info, reportedAt: Number.NEGATIVE_INFINITY };
    this.#peers.set(id, peer);
    const [oldest] = this.#peers.keys();
    if (this.#peers.size > peersMax && oldest !== undefined) this.#peers.delete(oldest);
    return peer;
  }

  #report(id: NodeId): void {
    const peer = this.#peerOf(id);
    const now = this.#parts.clock.now();
    if (now < peer.reportedAt + reportMs) return;
    peer.reportedAt = now;
    this.#parts.onTransfer(id);
  }
}
