import type { SnapshotName } from './catch-up-message.ts';

/**
 * A snapshot that arrives in chunks and is read at the same time. Holds only the chunks that have not been read yet, and at most
 * `waitingMax` of them.
 */
export class IncomingSnapshot implements AsyncIterable<Uint8Array> {
  readonly name: SnapshotName;
  readonly chunkBytes: number;
  readonly #waitingMax: number;
  /** The number of bytes that have arrived. */
  received = 0;
  /** The chunks that have arrived but have not been read yet, by index. */
  readonly #waiting = new Map<number, Uint8Array>();
  /** The index of the next chunk to read. */
  #next = 0;
  #failure: { readonly error: unknown } | undefined;
  #wakeReader = (): void => {};
  /** Called when a chunk has been read, so that there is space for another one. */
  onRead = (): void => {};

  constructor(name: SnapshotName, chunkBytes: number, waitingMax: number) {
    this.name = name;
    this.chunkBytes = chunkBytes;
    this.#waitingMax = waitingMax;
  }

  get isComplete(): boolean {
    return this.received === this.name.length;
  }

  /**
   * Returns the indexes of the chunks to request next. These are the chunks that fit in the buffer, have not arrived, and are not in
   * `asked`.
   */
  missing(asked: ReadonlySet<number>): number[] {
    const end = Math.min(this.#next + this.#waitingMax, Math.ceil(this.name.length / this.chunkBytes));
    const missing: number[] = [];
    for (let index = this.#next; index < end; index += 1)
      if (!this.#waiting.has(index) && !asked.has(index)) missing.push(index);
    return missing;
  }

  /** Stores a copy of a chunk. Returns false if the chunk has already arrived, there is no space for it, or its size is wrong. */
  add(index: number, bytes: Uint8Array): boolean {
    if (index < this.#next || index >= this.#next + this.#waitingMax || this.#waiting.has(index)) return false;
    if (bytes.length !== Math.min(this.chunkBytes, this.name.length - index * this.chunkBytes)) return false;
    this.#waiting.set(index, bytes.slice());
    this.received += bytes.length;
    this.#wakeReader();
    return true;
  }

  /** Ends the snapshot early. The reader gets the error. */
  fail(error: unknown): void {
    this.#failure ??= { error };
    this.#wakeReader();
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array> {
    while (this.#next * this.chunkBytes < this.name.length) {
      if (this.#failure !== undefined) throw this.#failure.error;
      const chunk = this.#waiting.get(this.#next);
      if (chunk === undefined) {
        await new Promise<void>((resolve) => {
          this.#wakeReader = resolve;
        });
        continue;
      }
      this.#waiting.delete(this.#next);
      this.#next += 1;
      this.onRead();
      yield chunk;
    }
  }
}
