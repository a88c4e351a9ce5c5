import { randomUUID } from 'node:crypto';
import { closeSync, openSync, readSync, statSync, unlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { UsageError, writeError } from '../command-error.ts';
import { chunkBytes } from './backup-source.ts';

/** An input that can be read several times, in constant memory. It keeps the file open, so replacing its path has no effect. */
export class InputFile {
  readonly path: string;
  /** True if the input is no regular file. A pipe can be read only once, so its first reader must pass each chunk to `keep`, which makes a copy. */
  readonly isPipe: boolean;
  readonly #descriptor: number;
  /** The total number of bytes read, over all passes. */
  bytesRead = 0;

  /** `command` is the command that writes such files, for error messages. */
  constructor(path: string, command: string) {
    // `bigint` avoids a bug: after a plain `statSync` of a pipe, Node.js stops resolving symlinks in imports, and loads packages twice under
    // pnpm.
    const stats = path === '-' ? undefined : statSync(path, { bigint: true });
    if (stats?.isDirectory()) throw new UsageError(`${path} is a directory: name a file that ${command} has written`);
    this.path = path;
    this.isPipe = stats?.isFile() !== true;
    this.#descriptor = this.isPipe ? copying(openNameless) : openSync(path, 'r');
  }

  /** Adds a chunk of a pipe to its temporary copy. */
  keep(chunk: Uint8Array): void {
    copying(() => writeFileSync(this.#descriptor, chunk));
  }

  async *chunks(bytesMax: number = chunkBytes): AsyncGenerator<Uint8Array> {
    for (const chunk of this.chunksAtOnce(bytesMax)) yield await nextTurn(chunk);
  }

  protected *chunksAtOnce(bytesMax: number = chunkBytes): Generator<Uint8Array> {
    for (let position = 0; ;) {
      const chunk = new Uint8Array(bytesMax);
      const length = readSync(this.#descriptor, chunk, 0, bytesMax, position);
      if (length === 0) return;
      position += length;
      this.bytesRead += length;
      yield chunk.subarray(0, length);
    }
  }

  [Symbol.dispose](): void {
    closeSync(this.#descriptor);
  }
}

/** Opens a temporary file, and unlinks it at once. The input contains user data, so not even SIGKILL may leave the copy behind. */
function openNameless(): number {
  const path = join(tmpdir(), `paxakos-${randomUUID()}`);
  const descriptor = openSync(path, 'wx+', 0o600);
  unlinkSync(path);
  return descriptor;
}

function copying<Result>(step: () => Result): Result {
  try {
    return step();
  } catch (cause) {
    throw writeError(`a copy of the input into TMPDIR, ${tmpdir()},`, cause);
  }
}
