import { MalformedError } from '../bytes/byte-reader.ts';
import { crc32 } from '../bytes/crc32.ts';

/** A part of a message that is longer than a frame. */
export interface Chunk {
  /**
   * The sequence number of the long message. The numbers start again when the sender restarts, so a message is identified by this
   * number together with the next two fields.
   */
  readonly sequence: number;
  readonly messageBytes: number;
  readonly checksum: number;
  /** The position of the chunk in the message. */
  readonly offset: number;
  readonly bytes: Uint8Array;
}

/** The limits of reassembly, for all senders together. One sender may use at most half of the bytes. */
export interface ReassemblyLimits {
  readonly messageBytesMax: number;
  readonly reassemblyBytesMax: number;
}

/** The maximum number of tracked messages (incomplete, or remembered as complete): in total, and per sender. */
const partialsMax = 256;
const partialsOfSenderMax = 32;

/**
 * The approximate memory that a chunk needs in addition to its bytes. This overhead counts towards the limit, so that many tiny
 * chunks cannot take more memory than a few large ones.
 */
const chunkOverheadBytes = 160;

interface PartialMessage {
  readonly key: string;
  readonly sender: string;
  /** The chunks by offset. `undefined` once the message is complete, so that a late copy of a chunk does not restart reassembly. */
  pieces: Map<number, Uint8Array> | undefined;
  receivedBytes: number;
}

/**
 * Assembles long messages from chunks that may arrive in any order, more than once, or never. It allocates memory only for bytes
 * that have arrived, whatever length a chunk announces.
 *
 * If too many messages are incomplete, it takes the half of them that have waited longest for a chunk, and drops the smallest of these. So a flood
 * of tiny chunks cannot displace a message that is nearly complete (H81), and messages that have lost a chunk do not block new ones. If the chunks
 * take too many bytes, it drops the message that has waited longest.
 */
export class Reassembly {
  readonly #limits: ReassemblyLimits;
  readonly #onGivenUp: (sender: string) => void;
  /** The messages, in the order in which their most recent chunks arrived. */
  readonly #partials = new Map<string, PartialMessage>();

  constructor(limits: ReassemblyLimits, onGivenUp: (sender: string) => void) {
    this.#limits = limits;
    this.#onGivenUp = onGivenUp;
  }

  /** The memory currently used by chunks, in bytes. */
  get heldBytes(): number {
    return bytesOf([...this.#partials.values()]);
  }

  /**
   * Adds a chunk and keeps its bytes. Returns the message once it is complete. Throws a `MalformedError` if the chunk is invalid.
   */
  add(sender: string, chunk: Chunk): Uint8Array | undefined {
    const { messageBytes, offset, bytes } = chunk;
    if (messageBytes > this.#limits.messageBytesMax) throw new MalformedError('the message of a chunk is too long');
    if (bytes.length === 0 || offset > messageBytes - bytes.length)
      throw new MalformedError('a chunk lies outside of its message');
    const partial = this.#partialOf(sender, chunk);
    const { pieces } = partial;
    if (pieces === undefined || pieces.has(offset)) return undefined;
    pieces.set(offset, bytes);
    partial.receivedBytes += bytes.length;
    const isComplete = partial.receivedBytes >= messageBytes;
    if (isComplete) partial.pieces = undefined;
    const { reassemblyBytesMax } = this.#limits;
    this.#trim((each) => each.sender === sender, partialsOfSenderMax, reassemblyBytesMax / 2);
    this.#trim(() => true, partialsMax, reassemblyBytesMax);
    return isComplete ? join(pieces, chunk) : undefined;
  }

  #partialOf(sender: string, { sequence, messageBytes, checksum }: Chunk): PartialMessage {
    // The key contains the length of the sender's id, so that no sender can forge another sender's key.
    const key = `${sender.length}:${sender}:${sequence}:${messageBytes}:${checksum}`;
    const partial = this.#partials.get(key) ?? { key, sender, pieces: new Map(), receivedBytes: 0 };
    this.#partials.delete(key);
    this.#partials.set(key, partial);
    return partial;
  }

  /** Drops messages until those that `counts` selects are within the limits. */
  #trim(counts: (partial: PartialMessage) => boolean, countMax: number, bytesMax: number): void {
    for (;;) {
      const all = [...this.#partials.values()].filter(counts);
      if (all.length <= countMax && bytesOf(all) <= bytesMax) return;
      const dropped =
        all.length > countMax
          ? all.slice(0, Math.ceil(all.length / 2)).reduce((a, b) => (sizeOf(b) < sizeOf(a) ? b : a))
          : (all.find((partial) => sizeOf(partial) > 0) as PartialMessage);
      this.#partials.delete(dropped.key);
      if (dropped.pieces !== undefined) this.#onGivenUp(dropped.sender);
    }
  }
}

function sizeOf({ pieces, receivedBytes }: PartialMessage): number {
  return pieces === undefined ? 0 : receivedBytes + pieces.size * chunkOverheadBytes;
}

function bytesOf(partials: readonly PartialMessage[]): number {
  return partials.reduce((bytes, partial) => bytes + sizeOf(partial), 0);
}

/** Joins the pieces. Throws a `MalformedError` if the checksum of the result is wrong, for example because pieces overlap. */
function join(pieces: ReadonlyMap<number, Uint8Array>, { messageBytes, checksum }: Chunk): Uint8Array {
  const message = new Uint8Array(messageBytes);
  for (const [offset, bytes] of pieces) message.set(bytes, offset);
  if (crc32(message) !== checksum) throw new MalformedError('checksum mismatch in a reassembled message');
  return message;
}
