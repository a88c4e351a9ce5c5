import { Fifo } from '@paxakos/core/internal';

const bytesMax = 64 * 1024 * 1024;
const messagesMax = 10_000;

/** The received messages that wait for delivery, limited in both total size and number. The oldest messages are dropped first. */
export class Inbox {
  readonly #messages = new Fifo<Buffer[]>();
  #bytes = 0;

  get length(): number {
    return this.#messages.size;
  }

  /** Adds a message of any size. Returns the number of older messages that were dropped to make space. */
  push(parts: Buffer[]): number {
    this.#messages.push(parts);
    this.#bytes += sizeOf(parts);
    let dropped = 0;
    for (; this.length > messagesMax || (this.#bytes > bytesMax && this.length > 1); dropped += 1) this.shift();
    return dropped;
  }

  /** Removes and returns the oldest message. */
  shift(): Buffer[] | undefined {
    const parts = this.#messages.first;
    this.#messages.shift();
    if (parts !== undefined) this.#bytes -= sizeOf(parts);
    return parts;
  }
}

function sizeOf(parts: readonly Buffer[]): number {
  return parts.reduce((bytes, part) => bytes + part.byteLength, 0);
}
