import { ByteWriter } from '../bytes/byte-writer.ts';
import { crc32 } from '../bytes/crc32.ts';
import type { Message, NodeInfo } from '../contracts/index.ts';
import { encodeMessage } from '../formats/message.ts';
import type { BlockStore } from './blocks/block-store.ts';
import { BlockWriter } from './blocks/block-writer.ts';
import { checksumBytes, type FrameHeads, messagesMax, sealFrame } from './frame.ts';

/** The settings that all batches of a node share. */
export interface FrameSettings {
  readonly heads: FrameHeads;
  /** Stores the large blocks of messages. */
  readonly blocks: BlockStore;
  /** The maximum size of a frame, in bytes. It can change at any time. */
  readonly frameBytesMax: number;
  readonly messageBytesMax: number;
  /** Returns the sequence number for the next message to be split into chunks. */
  nextSequence(): number;
}

/** The size of the length field that precedes each message, in bytes. */
const lengthBytes = 4;

/**
 * The maximum total size of messages that share a frame, in bytes. A frame is delivered only as a whole, so on a slow link, a longer frame would
 * delay its first messages.
 */
const joinedBytesMax: number = 128 * 1_024;

/** The maximum size of a chunk's fields in bytes: three integers and a checksum. */
const chunkFieldsBytesMax = 28;

/** Returns the smallest `frameBytesMax` that allows a node with these headers to send messages. */
export function frameBytesMin({ chunk }: FrameHeads): number {
  return chunk.length + chunkFieldsBytesMax + checksumBytes + 64;
}

/** Collects messages to one set of receivers until `take` is called. Each message is encoded once for all receivers. */
export class FrameBatch {
  readonly #settings: FrameSettings;
  readonly #body: BlockWriter;
  /** The number of messages in the body. */
  #messages = 0;
  /** Frames that are full and are waiting to be sent. */
  #sealed: Uint8Array[] = [];
  #receivers: readonly NodeInfo[] = [];

  constructor(settings: FrameSettings) {
    this.#settings = settings;
    this.#body = new BlockWriter(settings.blocks);
  }

  get receivers(): readonly NodeInfo[] {
    return this.#receivers;
  }

  /** Sets the receivers. Copies the list. */
  address(receivers: readonly NodeInfo[]): void {
    this.#receivers = receivers.slice();
  }

  /** Returns true if the batch is for exactly these receivers, in any order. */
  isFor(receivers: readonly NodeInfo[]): boolean {
    const own = this.#receivers;
    if (own.length !== receivers.length) return false;
    for (let index = 0; index < own.length; index++) {
      const node = receivers[index] as NodeInfo;
      if (!isSameNode(own[index] as NodeInfo, node) && !own.some((other) => isSameNode(other, node))) return false;
    }
    return true;
  }

  /** Adds a message. If the message cannot be encoded or is too long, throws and adds nothing. */
  add(message: Message): void {
    const body = this.#body;
    const start = body.length;
    try {
      body.u32(0);
      body.begin(message.type);
      encodeMessage(body, message);
      const length = body.length - start - lengthBytes;
      const messageBytes = length + body.separateBytes;
      if (messageBytes > this.#settings.messageBytesMax)
        throw new RangeError(`the message has ${messageBytes} bytes; the limit is ${this.#settings.messageBytesMax}`);
      body.putU32(start, length);
    } catch (error) {
      body.truncate(start);
      throw error;
    }
    if (this.#isTooLong() || (start > 0 && body.length > joinedBytesMax)) this.#sealUpTo(start);
    else if (++this.#messages === messagesMax) this.#seal();
  }

  /** Returns the frames and empties the batch. */
  take(): readonly Uint8Array[] {
    if (this.#body.length > 0) this.#seal();
    const sealed = this.#sealed;
    this.#sealed = [];
    return sealed;
  }

  #isTooLong(): boolean {
    const { heads, frameBytesMax } = this.#settings;
    return heads.messages.length + this.#body.length + checksumBytes > frameBytesMax;
  }

  /** Moves the first `end` bytes of the body into a frame. */
  #seal(end: number = this.#body.length): void {
    this.#sealed.push(sealFrame(this.#settings.heads.messages, this.#body.view().subarray(0, end)));
    this.#body.remove(0, end);
    this.#messages = 0;
  }

  /**
   * Handles a new message that begins at `start` and does not fit into the same frame as the earlier messages. The new message may
   * even be too long for a frame of its own.
   */
  #sealUpTo(start: number): void {
    if (start > 0) this.#seal(start);
    if (this.#isTooLong()) {
      this.#sealChunks(this.#body.view(lengthBytes));
      this.#body.reset();
    } else {
      this.#messages = 1;
    }
  }

  #sealChunks(message: Uint8Array): void {
    const { frameBytesMax, heads } = this.#settings;
    const checksum = crc32(message);
    const sequence = this.#settings.nextSequence();
    const chunkBytesMax = frameBytesMax - heads.chunk.length - chunkFieldsBytesMax - checksumBytes;
    const chunk = new ByteWriter(Math.min(chunkBytesMax, message.length) + chunkFieldsBytesMax);
    for (let offset = 0; offset < message.length; offset += chunkBytesMax) {
      chunk.reset();
      chunk.varint(sequence);
      chunk.varint(message.length);
      chunk.u32(checksum);
      chunk.varint(offset);
      chunk.raw(message.subarray(offset, offset + chunkBytesMax));
      this.#sealed.push(sealFrame(heads.chunk, chunk.view()));
    }
  }
}

function isSameNode(a: NodeInfo, b: NodeInfo): boolean {
  return a === b || (a.id === b.id && a.address === b.address);
}
