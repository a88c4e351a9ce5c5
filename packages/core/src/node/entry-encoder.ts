import { ticketBytesOf } from '../communicator/index.ts';
import type { AnyLogEntry, Entry, SessionTicket } from '../contracts/index.ts';
import { InvalidError } from '../contracts/index.ts';
import type { EntryCodec } from './entry-codec.ts';

/** Encodes the entries that the application appends, and refuses those that no node could apply or send. */
export class EntryEncoder {
  readonly #codec: EntryCodec;
  readonly #checkType: (type: unknown) => void;
  readonly #entryBytesMax: number;
  /** The errors that the codec has thrown. An append that fails with one of them has proposed nothing. */
  readonly errors: WeakSet<object> = new WeakSet();

  /** `checkType` throws if this node's code does not handle an entry type. */
  constructor(codec: EntryCodec, checkType: (type: unknown) => void, entryBytesMax: number) {
    this.#codec = codec;
    this.#checkType = checkType;
    this.#entryBytesMax = entryBytesMax;
  }

  encode(value: AnyLogEntry, ticket: SessionTicket | undefined): Entry {
    this.#checkType(value?.type);
    let entry: Entry;
    try {
      entry = this.#codec.encode(value, ticket);
    } catch (error) {
      if (typeof error === 'object' && error !== null) this.errors.add(error);
      throw error;
    }
    const most = this.#entryBytesMax;
    // The ticket does not count. Otherwise, an entry could fit on its own node, but not on a node to which it is delegated.
    if (entry.bytes.length <= most + (ticket === undefined ? 0 : (ticketBytesOf(entry)?.length ?? 0) + 1)) return entry;
    const remedy = `an entry may have at most ${most} bytes: append a smaller one, or raise tuning.entryBytesMax on all nodes`;
    throw new InvalidError('entry', value, remedy, `has ${entry.bytes.length} bytes`);
  }
}
