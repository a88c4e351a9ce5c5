import { Duplex } from 'node:stream';

/** One end of a connection within this process. A socket file would change the directory, or need another writable one. */
class End extends Duplex {
  other!: End;
  #written: (() => void) | undefined;

  override _read(): void {
    const written = this.#written;
    this.#written = undefined;
    written?.();
  }

  override _write(chunk: Buffer, _encoding: string, written: () => void): void {
    // As with a real socket, the reader never runs within the call of the writer.
    setImmediate(() => {
      if (this.other.push(chunk)) written();
      else this.other.#written = written;
    });
  }

  override _final(ended: () => void): void {
    this.other.push(null);
    ended();
  }

  override _destroy(error: Error | null, destroyed: (error: Error | null) => void): void {
    if (this.writableFinished) this.other.push(null);
    else this.other.destroy();
    destroyed(error);
  }

  /** `node:http` calls this. The routes have their own time limits, and cannot fall silent. */
  setTimeout(): this {
    return this;
  }
}

export function socketPair(): readonly [Duplex, Duplex] {
  const [one, other] = [new End(), new End()];
  [one.other, other.other] = [other, one];
  return [one, other];
}
