import { ByteWriter } from '../../bytes/byte-writer.ts';
import type { Message } from '../../contracts/index.ts';
import type { BlockStore } from './block-store.ts';

/**
 * A block of at least this size, in bytes, is sent separately from its message. The message then contains only the length and the
 * key of the block. A receiver that lacks the block requests it part by part. `scripts/test/block-size.test.mjs` lists the limits that must
 * stay below this size.
 */
export const separateBytesMin: number = 128 * 1_024;

/** The types of messages whose large blocks are entries. The bytes of an entry never change, so the store need not copy them. */
const withEntries: ReadonlySet<Message['type']> = new Set(['offer', 'propose', 'promise', 'entries']);

/** Writes messages, and puts their large blocks into a store. */
export class BlockWriter extends ByteWriter {
  readonly #store: BlockStore;
  #type: Message['type'] = 'channel';
  /** The total size of the large blocks of the current message, in bytes. */
  separateBytes = 0;

  constructor(store: BlockStore) {
    super(1_024);
    this.#store = store;
  }

  /** Must be called before a message is written. */
  begin(type: Message['type']): void {
    this.#type = type;
    this.separateBytes = 0;
  }

  override block(block: Uint8Array): void {
    this.varint(block.length);
    if (block.length < separateBytesMin) {
      this.raw(block);
      return;
    }
    this.separateBytes += block.length;
    this.longId(this.#store.add(block, withEntries.has(this.#type)));
  }
}
