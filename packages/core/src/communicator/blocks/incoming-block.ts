import type { LifeId, NodeId, Sender } from '../../contracts/index.ts';
import { BlockHash, type BlockKey } from './block-key.ts';
import type { SentRequest } from './part-flow.ts';

/** The maximum number of messages that may wait for one block. */
const messagesMax = 16;

/** A message that cannot be read until a block has arrived. */
export interface WaitingMessage {
  readonly sender: Sender;
  readonly bytes: Uint8Array;
  /** A sequence number, in the order of arrival. */
  readonly serial: number;
}

export function isSameMessage({ sender, bytes }: WaitingMessage, other: WaitingMessage): boolean {
  return (
    sender.id === other.sender.id &&
    sender.life === other.sender.life &&
    bytes.length === other.bytes.length &&
    bytes.every((byte, at) => byte === other.bytes[at])
  );
}

/** A request for one part of a block, or for the rest of a part. */
export interface PartRequest extends SentRequest {
  readonly block: IncomingBlock;
  readonly part: number;
  readonly offset: number;
  readonly length: number;
}

/** A block that arrives part by part, in any order. */
export class IncomingBlock {
  readonly key: BlockKey;
  readonly length: number;
  /** The size of a part in bytes, a multiple of 16. The last part may be shorter. */
  readonly #partBytes: number;
  /** The peer that is asked for the parts. */
  source: NodeId;
  /** The life (id of the process run) under which the peer `source` last sent a message with any large block. */
  sourceLife: LifeId;
  /** The life (id of the process run) under which the peer `source` last answered that it lacks this block. */
  deniedBy: LifeId | undefined;
  /**
   * The time at which the most recent part arrived. Until the first part arrives, this is the time at which a message first mentioned the
   * block. While this block waits behind others from its source, their parts count too.
   */
  heardAt: number;
  /** The number of bytes that have arrived. */
  arrived = 0;
  readonly messages: WaitingMessage[] = [];
  /** True if a message that needs this block has arrived a second time, and no part has arrived from the source since. */
  isStalled = false;
  /**
   * True if the source no longer has the block. No parts are requested until a message announces the block again, because the requests would
   * displace those of other blocks.
   */
  isLacking = false;
  /** The unanswered requests, by part number. */
  readonly requests: Map<number, PartRequest> = new Map();
  /** The parts that must be requested again. */
  #lost: number[] = [];
  /** The first part that has not been requested yet. */
  #next = 0;
  /** The bytes of the block. Allocated when the first part arrives, so that a block that is only announced takes no memory. */
  #bytes: Uint8Array | undefined;
  /** For each part, the number of its bytes that have arrived. A peer with smaller frames sends a part in several pieces. */
  readonly #arrivedOf: number[] = [];
  /** Computes the hash of the block. The first parts are hashed while later ones arrive. */
  readonly #hash = new BlockHash();
  #hashedParts = 0;

  constructor(key: BlockKey, length: number, partBytesMax: number, source: Sender, now: number) {
    this.key = key;
    this.length = length;
    // The parts are of about equal size, because `PartFlow` compares their times. After a short last part, all others would seem to be queuing.
    this.#partBytes = Math.ceil(length / Math.ceil(length / partBytesMax) / 16) * 16;
    this.source = source.id;
    this.sourceLife = source.life;
    this.heardAt = now;
  }

  /** True if there are parts to request. */
  get hasPartsToRequest(): boolean {
    if (this.isLacking) return false;
    return this.#lost.length > 0 || this.#next * this.#partBytes < this.length;
  }

  /** Records that the source has sent a part of any block. If the source owes no part of this block, this block merely waits behind others. */
  noteSourceProgress(now: number): void {
    this.isStalled = false;
    if (!this.isLacking && this.requests.size === 0 && this.#lost.length === 0) this.heardAt = now;
  }

  get missingBytes(): number {
    return this.length - this.arrived;
  }

  /**
   * Adds a message that needs this block. Returns false if the same message is already waiting. If too many messages are waiting,
   * drops the oldest one.
   */
  addMessage(message: WaitingMessage): boolean {
    if (this.messages.some((known) => isSameMessage(known, message))) return false;
    this.messages.push(message);
    if (this.messages.length > messagesMax) this.messages.shift();
    return true;
  }

  /** Chooses the next part to request. Must only be called if `hasPartsToRequest` is true. */
  request(at: number): PartRequest {
    const again = this.#lost.shift();
    const part = again ?? this.#next++;
    const offset = part * this.#partBytes + (this.#arrivedOf[part] ?? 0);
    const length = this.#endOf(part) - offset;
    const request = { block: this, part, offset, length, at, isRepeated: again !== undefined };
    this.requests.set(part, request);
    return request;
  }

  #endOf(part: number): number {
    return Math.min((part + 1) * this.#partBytes, this.length);
  }

  /** Marks a request as lost, so that it is repeated. */
  lose({ part }: PartRequest): void {
    if (this.requests.delete(part)) this.#lost.push(part);
  }

  /**
   * Adds bytes. Returns true if they are new. Ignores bytes that arrive twice, and those that follow a lost piece of the same part.
   */
  add(offset: number, bytes: Uint8Array): boolean {
    const part = Math.floor(offset / this.#partBytes);
    // Ignore a part that was not requested yet: it is a late answer to an earlier attempt to fetch this block. If it were stored, the later request
    // for this part would ask for no bytes, and would never be answered.
    if (part >= this.#next) return false;
    const arrived = this.#arrivedOf[part] ?? 0;
    const end = this.#endOf(part);
    if (bytes.length === 0 || offset !== part * this.#partBytes + arrived || offset + bytes.length > end) return false;
    this.#bytes ??= new Uint8Array(this.length);
    this.#bytes.set(bytes, offset);
    this.#arrivedOf[part] = arrived + bytes.length;
    this.arrived += bytes.length;
    // If this part was presumed lost, it turned out to be merely late, and need not be requested again.
    if (offset + bytes.length === end) this.#lost = this.#lost.filter((lost) => lost !== part);
    this.#hashWhole();
    return true;
  }

  #hashWhole(): void {
    for (;;) {
      const from = this.#hashedParts * this.#partBytes;
      const end = this.#endOf(this.#hashedParts);
      if (from >= end || this.#arrivedOf[this.#hashedParts] !== end - from) return;
      this.#hash.add((this.#bytes as Uint8Array).subarray(from, end));
      this.#hashedParts += 1;
    }
  }

  /** If a part ends at `end`, removes and returns its request, which is now answered. */
  takeAnswered(end: number): PartRequest | undefined {
    const part = Math.ceil(end / this.#partBytes) - 1;
    if (end !== this.#endOf(part)) return undefined;
    const request = this.requests.get(part);
    this.requests.delete(part);
    return request;
  }

  /** The whole block; `undefined` until every byte has arrived. */
  get whole(): Uint8Array | undefined {
    return this.arrived === this.length ? this.#bytes : undefined;
  }

  /** Returns true if the bytes of the whole block match its key. */
  isIntact(): boolean {
    return this.#hash.key() === this.key;
  }
}
