const sectorBytes = 512;

interface Change {
  readonly at: number;
  readonly bytes: Uint8Array;
  /** This write's sequence number within the file, starting at 1. */
  readonly ordinal: number;
}

/** The contents of one file, both as programs see them and as they would be after a power cut. */
export class SimulatedFile {
  #seen = new Uint8Array(0);
  #length = 0;
  #durable = new Uint8Array(0);
  #durableLength = 0;
  #pending: Change[] = [];
  readonly #flipped = new Set<number>();
  /** The number of writes so far. A sync covers the writes that were made before it began. */
  writes = 0;
  /**
   * The start of the last durable write that is not all zeros. In a log file, bits are flipped only before this offset, because damage in the last
   * write looks like a write that a crash has cut off.
   */
  lastWriteAt = 0;

  /** Returns a file with the durable contents of this one. */
  copy(): SimulatedFile {
    const copy = new SimulatedFile();
    copy.write(0, this.#durable.subarray(0, this.#durableLength));
    copy.sync(copy.writes);
    copy.lastWriteAt = this.lastWriteAt;
    return copy;
  }

  get length(): number {
    return this.#length;
  }

  get durableLength(): number {
    return this.#durableLength;
  }

  read(target: Uint8Array, position: number): number {
    const part = this.#seen.subarray(
      Math.min(position, this.#length),
      Math.min(position + target.length, this.#length),
    );
    target.set(part);
    return part.length;
  }

  /** Returns true if any byte in the range is not zero. */
  holdsAny(position: number, bytesLength: number): boolean {
    const end = Math.min(position + bytesLength, this.#length);
    return this.#seen.subarray(Math.min(position, end), end).some((byte) => byte !== 0);
  }

  /** Returns whether a bit was flipped in the range. */
  isFlipped(position: number, bytesLength: number): boolean {
    return [...this.#flipped].some((at) => at >= position && at < position + bytesLength);
  }

  write(position: number, bytes: Uint8Array): void {
    for (const at of this.#flipped) if (at >= position && at < position + bytes.length) this.#flipped.delete(at);
    this.#seen = put(this.#seen, position, bytes);
    this.#length = Math.max(this.#length, position + bytes.length);
    this.writes += 1;
    this.#pending.push({ at: position, bytes: bytes.slice(), ordinal: this.writes });
  }

  /** Completes a sync that covers the first `writes` writes. Later writes may still be lost. */
  sync(writes: number): void {
    for (const change of this.#take(writes)) {
      this.#keep(change.at, change.bytes);
      if (change.bytes.some((byte) => byte !== 0)) this.lastWriteAt = change.at;
    }
  }

  /** Fails a sync that covers the first `writes` writes. To programs, these writes look complete, but each of their sectors may be lost. */
  failSync(writes: number, isKept: () => boolean): void {
    this.#settle(this.#take(writes), isKept);
  }

  /** Removes and returns the pending changes among the first `writes` writes. */
  #take(writes: number): readonly Change[] {
    const taken = this.#pending.filter(({ ordinal }) => ordinal <= writes);
    this.#pending = this.#pending.filter(({ ordinal }) => ordinal > writes);
    return taken;
  }

  /**
   * Cuts the power. Each sector that was not synced has either its old or its new contents. Returns whether any write was lost.
   */
  cut(isKept: () => boolean): boolean {
    const isTorn = this.#settle(this.#take(this.writes), isKept);
    this.#seen = this.#durable.slice();
    this.#length = this.#durableLength;
    return isTorn;
  }

  #settle(changes: readonly Change[], isKept: () => boolean): boolean {
    let isTorn = false;
    for (const { at, bytes } of changes) {
      for (let from = 0; from < bytes.length;) {
        const to = Math.min(bytes.length, sectorBytes * (Math.floor((at + from) / sectorBytes) + 1) - at);
        if (isKept()) this.#keep(at + from, bytes.subarray(from, to));
        else isTorn = true;
        from = to;
      }
    }
    return isTorn;
  }

  #keep(at: number, bytes: Uint8Array): void {
    this.#durable = put(this.#durable, at, bytes);
    this.#durableLength = Math.max(this.#durableLength, at + bytes.length);
  }

  /** Flips a bit, in memory and on the disk. */
  flip(at: number, bit: number): void {
    this.#flipped.add(at);
    for (const bytes of [this.#seen, this.#durable])
      if (at < bytes.length) bytes[at] = (bytes[at] as number) ^ (1 << bit);
  }
}

function put(target: Uint8Array<ArrayBuffer>, at: number, bytes: Uint8Array): Uint8Array<ArrayBuffer> {
  const end = at + bytes.length;
  if (end <= target.length) {
    target.set(bytes, at);
    return target;
  }
  const longer = new Uint8Array(Math.max(end, target.length * 2));
  longer.set(target);
  longer.set(bytes, at);
  return longer;
}
