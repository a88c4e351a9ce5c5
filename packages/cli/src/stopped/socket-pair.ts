import { Duplex } from 'node:stream';

/** One end of an in-memory connection. A real Unix socket would add a file to the data directory, or need another writable directory. */
class End extends Duplex {
  other!: End;
  #written: (() => void) | undefined;

  override _read(): void {
    const written = this.#written;
    this.#written = undefined;
    written?.();
  }

  override _write(chunk: Buffer, _encoding: string, written: () => void): void {
    // Deliver asynchronously, as a real socket does, so that the reader never runs inside the writer's call.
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

  /** Does nothing, but `node:http` calls it. The routes have their own timeouts, and an in-memory connection cannot hang. */
  setTimeout(): this {
    return this;
  }
}

export function socketPair(): readonly [Duplex, Duplex] {
  const [one, other] = [new End(), new End()];
  [one.other, other.other] = [other, one];
  return [one, other];
}
