import type { Clock, NodeId, Sender } from '../../contracts/index.ts';
import { type Announcement, AnnouncementQueue } from './announcement-queue.ts';
import type { BlockKey } from './block-key.ts';
import type { MissingBlock } from './block-reader.ts';
import type { BlockStore } from './block-store.ts';
import { IncomingBlock, type PartRequest, type WaitingMessage } from './incoming-block.ts';
import { PartFlow } from './part-flow.ts';
import { TransferBarriers } from './transfer-barriers.ts';

/** The interval between two checks for lost requests, in milliseconds. */
const checkMs = 100;

/** If no part of a block arrives for this many milliseconds, the rest may be requested from another peer. */
const silenceMsMax = 1_000;

/** If no part of a block arrives for this many milliseconds, the block is abandoned. */
const givenUpMs = 30_000;

/**
 * If no part of a block arrives for this many milliseconds, the block may be abandoned early, to free capacity for a waiting peer
 * that has no block in progress.
 */
const displacedMs = 3_000;

const incomplete = 'a large block of a message did not arrive completely';

/** The maximum number of blocks that may be arriving at once: in total, and from one peer. */
const blocksMax = 256;
const blocksOfPeerMax = 32;

/** The dependencies of a block fetcher. */
export interface BlockFetcherParts {
  readonly clock: Clock;
  readonly store: BlockStore;
  /** The maximum total size of the blocks that are arriving, in bytes. Blocks from one peer may take up at most half of it. */
  readonly incomingBytesMax: number;
  /** Returns the maximum size of the parts to request, in bytes. The size must be a multiple of 16. */
  partBytes(): number;
  /** Sends requests to a peer. */
  request(peer: NodeId, requests: readonly PartRequest[]): void;
  /** Called with each message once its block has arrived. */
  deliver(message: WaitingMessage): void;
  /** Called if a block does not arrive, or if its bytes do not match its key. */
  onGivenUp(peer: NodeId, reason: string): void;
}

/**
 * Requests each message's large blocks from the peer that sent the message. The receiver decides how fast a block arrives, so that small
 * messages on the same link are hardly delayed. If a part is lost, only that part is requested again.
 *
 * `await` registers a message whose block is missing, and `take` handles each part that arrives. Once the block is complete and matches its
 * hash, its messages are delivered. A timer repeats lost requests, and abandons blocks that have stopped arriving.
 *
 * The number and the total size of the blocks in progress are limited. Further messages wait in an `AnnouncementQueue`.
 */
export class BlockFetcher {
  readonly barriers: TransferBarriers = new TransferBarriers((peer) => this.#arrivingFrom(peer));
  readonly #parts: BlockFetcherParts;
  readonly #blocks = new Map<BlockKey, IncomingBlock>();
  /** The unanswered requests to each peer from which blocks are arriving. */
  readonly #flows = new Map<NodeId, PartFlow<PartRequest>>();
  #queue: AnnouncementQueue;
  #cancelCheck: (() => void) | undefined;
  /** The time at which the next check is due. */
  #checkAt = 0;
  #wasLate = false;
  #serial = 0;

  constructor(parts: BlockFetcherParts) {
    this.#parts = parts;
    this.#queue = new AnnouncementQueue(parts.incomingBytesMax / 4);
  }

  /** Requests a missing block. The message is delivered once the block has arrived. */
  await(sender: Sender, bytes: Uint8Array, { key, length }: MissingBlock): void {
    for (const block of this.#blocks.values()) {
      if (block.source !== sender.id) continue;
      block.sourceLife = sender.life;
      this.#stopIfSourceLacks(block);
    }
    this.#serial += 1;
    const announcement = { key, length, message: { sender, bytes, serial: this.#serial } };
    if (this.#blocks.has(key) || (this.#queue.isEmpty && this.#hasCapacityFor(announcement))) this.#fetch(announcement);
    else this.#postpone(announcement);
    this.#admit();
  }

  #arrivingFrom(peer: NodeId): readonly WaitingMessage[] {
    const fetched = [...this.#blocks.values()].flatMap(({ isLacking, messages }) => (isLacking ? [] : messages));
    return [...fetched.filter(({ sender }) => sender.id === peer), ...this.#queue.messagesOf(peer)];
  }

  /**
   * Stops requesting a block if the peer (`source`) has answered that it no longer has the block. The answer counts only if it
   * comes from the process that last sent a message with a block. On a broker, a second process with the same id also receives each
   * request, and may lack the block.
   */
  #stopIfSourceLacks(block: IncomingBlock): void {
    if (block.deniedBy !== block.sourceLife) return;
    block.isLacking = true;
    this.#release(block);
  }

  #hasCapacityFor({ length, message }: Announcement): boolean {
    if (this.#blocks.size >= blocksMax) return false;
    const bytes = sumOf([...this.#blocks.values()]) + length + message.bytes.length;
    return this.#blocks.size === 0 || bytes <= this.#parts.incomingBytesMax;
  }

  #postpone(announcement: Announcement): void {
    if (!this.#queue.add(announcement)) this.#parts.onGivenUp(announcement.message.sender.id, incomplete);
  }

  /** Starts to fetch the queued blocks, for as long as there is capacity or another block can be evicted. */
  #admit(): void {
    while (!this.#queue.isEmpty) {
      const counts = new Map<NodeId, number>();
      const countOf = (peer: NodeId): number => counts.get(peer) ?? 0;
      for (const { source } of this.#blocks.values()) counts.set(source, countOf(source) + 1);
      const next = this.#queue.next(countOf) as Announcement;
      const peer = next.message.sender.id;
      const hasArrived = this.#parts.store.get(next.key) !== undefined;
      if (hasArrived || this.#blocks.has(next.key) || this.#hasCapacityFor(next)) {
        this.#queue.shift(peer);
        if (hasArrived) this.#parts.deliver(next.message);
        else this.#fetch(next);
      } else if (!this.#evictFor(countOf(peer), countOf)) return;
    }
  }

  /**
   * Evicts a block in favour of a waiting peer that has `count` blocks in progress, so that dead or slow peers cannot use up the capacity.
   * Returns false if no block may be evicted.
   */
  #evictFor(count: number, countOf: (peer: NodeId) => number): boolean {
    const blocks = [...this.#blocks.values()];
    const silentSince = this.#parts.clock.now() - displacedMs;
    const dead = blocks.find(({ isLacking, heardAt }) => isLacking || (count === 0 && heardAt <= silentSince));
    const most = Math.max(count + 2, ...blocks.map(({ source }) => countOf(source)));
    const ofBusiestPeers = blocks.filter(({ source }) => countOf(source) === most);
    if (ofBusiestPeers.length > 0 && dead?.isLacking !== true) {
      const block = leastCompleteOf(ofBusiestPeers);
      this.#remove(block);
      for (const message of block.messages) this.#postpone({ key: block.key, length: block.length, message });
    } else if (dead !== undefined) this.#giveUp(dead);
    return ofBusiestPeers.length > 0 || dead !== undefined;
  }

  #fetch({ key, length, message }: Announcement): void {
    const { sender } = message;
    const now = this.#parts.clock.now();
    let block = this.#blocks.get(key);
    if (block === undefined || block.length !== length) {
      if (block !== undefined) this.#remove(block);
      block = new IncomingBlock(key, length, this.#parts.partBytes(), sender, now);
      this.#blocks.set(key, block);
    } else if (block.source !== sender.id && now >= block.heardAt + silenceMsMax) {
      this.#release(block);
      block.source = sender.id;
      block.sourceLife = sender.life;
    }
    block.isLacking = false;
    block.deniedBy = undefined;
    if (!block.addMessage(message)) {
      // The peer has sent the same message again. If that happens twice, and no part arrives from the peer in between, this node's requests for the
      // parts may have been lost, so it repeats them. On a narrow link, the messages can be faster than one part, so a running clock must confirm
      // the silence.
      const silenceMs = now - block.heardAt;
      if (block.isStalled && (silenceMs === 0 || silenceMs >= silenceMsMax)) this.#release(block);
      block.isStalled = true;
    }
    this.#enforceLimits(sender.id);
    this.#requestFrom(block.source);
    if (this.#blocks.size > 0) this.#cancelCheck ??= this.#checkLater();
  }

  /**
   * Handles a part of a block, or a piece of a part. Returns false if this node does not need the bytes, or has switched to another peer
   * for the block.
   */
  take({ id: peer, life }: Sender, key: BlockKey, offset: number, bytes: Uint8Array): boolean {
    const block = this.#blocks.get(key);
    if (block?.source === peer && bytes.length === 0) {
      block.deniedBy = life;
      this.#stopIfSourceLacks(block);
      this.#requestFrom(peer);
    }
    if (block?.source !== peer || !block.add(offset, bytes)) return false;
    const now = this.#parts.clock.now();
    block.heardAt = now;
    for (const other of this.#blocks.values()) if (other.source === peer) other.noteSourceProgress(now);
    const request = block.takeAnswered(offset + bytes.length);
    const lost = request && this.#flows.get(peer)?.answered(request, now);
    for (const each of lost ?? []) each.block.lose(each);
    const { whole } = block;
    if (whole !== undefined) this.#complete(block, whole);
    this.#requestFrom(peer);
    if (whole === undefined) return true;
    this.#admit();
    this.barriers.release();
    return true;
  }

  /** Forgets all blocks. */
  close(): void {
    this.#cancelCheck?.();
    this.#cancelCheck = undefined;
    this.#blocks.clear();
    this.#flows.clear();
    this.barriers.clear();
    this.#queue = new AnnouncementQueue(0);
  }

  #complete(block: IncomingBlock, whole: Uint8Array): void {
    this.#remove(block);
    if (!block.isIntact()) return this.#parts.onGivenUp(block.source, 'the bytes of a block do not match its key');
    this.#parts.store.addReceived(block.key, whole);
    for (const message of block.messages) this.#parts.deliver(message);
  }

  /** Requests as many parts from a peer as the link can carry now. */
  #requestFrom(peer: NodeId): void {
    const requests: PartRequest[] = [];
    const at = this.#parts.clock.now();
    const flow = this.#flows.get(peer) ?? new PartFlow();
    while (flow.hasCapacity) {
      const request = this.#nextOf(peer, flow.requestCount, at)?.request(at);
      if (request === undefined) break;
      flow.add(request);
      requests.push(request);
    }
    if (requests.length === 0) return;
    this.#flows.set(peer, flow);
    this.#parts.request(peer, requests);
  }

  /**
   * Returns the block from `peer` that gets the next request. The requests alternate between the oldest block and the one that lacks the fewest
   * bytes. So blocks of one size arrive one after another, a small block overtakes a huge one, and none starves. With equal shares, all blocks would
   * arrive together at the end, when their senders may have timed out.
   */
  #nextOf(peer: NodeId, requestCount: number, now: number): IncomingBlock | undefined {
    const open = [...this.#blocks.values()].filter((block) => block.source === peer && block.hasPartsToRequest);
    // A block whose requests get no answer must not fill the window. It gets one request at a time, in a round robin with the others.
    const isSilent = ({ heardAt }: IncomingBlock): boolean => now >= heardAt + silenceMsMax;
    const blocks = open.filter((block) => block.requests.size === 0 || !isSilent(block));
    if (blocks.some(isSilent)) return blocks[requestCount % blocks.length];
    if (blocks.length === 0 || requestCount % 2 === 0) return blocks[0] ?? open[0];
    return blocks.reduce((least, block) => (block.missingBytes < least.missingBytes ? block : least));
  }

  #checkLater(): () => void {
    this.#checkAt = this.#parts.clock.now() + checkMs;
    return this.#parts.clock.after(checkMs, () => this.#check());
  }

  /** Repeats lost requests, and abandons blocks that have stopped arriving. */
  #check(): void {
    const now = this.#parts.clock.now();
    // If this check runs late, the process was suspended or busy, and may not have read all answers yet (H64). So a late check treats no request as
    // lost, unless the previous check was skipped for the same reason.
    this.#wasLate = !this.#wasLate && now >= this.#checkAt + checkMs;
    if (!this.#wasLate) {
      this.#repeatLost(now);
      this.#admit();
    }
    this.barriers.release();
    this.#cancelCheck = this.#blocks.size > 0 ? this.#checkLater() : undefined;
  }

  #repeatLost(now: number): void {
    for (const block of this.#blocks.values()) if (now >= block.heardAt + givenUpMs) this.#giveUp(block);
    const sources = new Set([...this.#blocks.values()].map(({ source }) => source));
    for (const [peer, flow] of this.#flows) {
      for (const request of flow.takeOverdue(now)) request.block.lose(request);
      if (sources.has(peer)) this.#requestFrom(peer);
      else this.#flows.delete(peer);
    }
  }

  #enforceLimits(peer: NodeId): void {
    const { incomingBytesMax } = this.#parts;
    const trim = (blocks: () => IncomingBlock[], bytesMax: number, countMax: number): void => {
      for (let all = blocks(); all.length > countMax || sumOf(all) > bytesMax; all = blocks()) this.#giveUpLeast(all);
    };
    trim(
      () => [...this.#blocks.values()].filter(({ source }) => source === peer),
      incomingBytesMax / 2,
      blocksOfPeerMax,
    );
    trim(() => [...this.#blocks.values()], incomingBytesMax, blocksMax);
  }

  /**
   * Abandons one block: one that its peer no longer has, or else the one with the fewest bytes received. So a peer that only names blocks in its
   * messages, and never sends them, cannot displace a nearly complete block.
   */
  #giveUpLeast(blocks: readonly IncomingBlock[]): void {
    const lacking = blocks.find(({ isLacking }) => isLacking);
    if (lacking !== undefined) return this.#giveUp(lacking);
    this.#giveUp(leastCompleteOf(blocks));
  }

  #giveUp(block: IncomingBlock): void {
    this.#remove(block);
    this.#parts.onGivenUp(block.source, incomplete);
  }

  #remove(block: IncomingBlock): void {
    this.#release(block);
    this.#blocks.delete(block.key);
  }

  /** Withdraws all unanswered requests for a block, so that their parts can be requested again. */
  #release(block: IncomingBlock): void {
    const flow = this.#flows.get(block.source);
    for (const request of block.requests.values()) {
      flow?.remove(request);
      block.lose(request);
    }
  }
}

function leastCompleteOf(blocks: readonly IncomingBlock[]): IncomingBlock {
  return blocks.reduce((least, block) => (block.arrived < least.arrived ? block : least));
}

function sizeOf(block: IncomingBlock): number {
  return block.messages.reduce((bytes, message) => bytes + message.bytes.length, block.length);
}

function sumOf(blocks: readonly IncomingBlock[]): number {
  return blocks.reduce((bytes, block) => bytes + sizeOf(block), 0);
}
