import { randomUUID } from 'node:crypto';
import { closeSync, openSync, readSync, statSync, unlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { SectionReader } from '@paxakos/core/formats';
import { CommandError, UsageError, writeError } from '../command-error.ts';
import { checkBackup, chunkBytes, sourceNameOf, streamOf } from './backup-source.ts';
import type { CheckedSnapshot } from './check-snapshot.ts';

/** A backup that can be read several times, in constant memory. It stays the same file even if its path is replaced. */
export class BackupFile {
  readonly #path: string;
  readonly #descriptor: number;
  /** A pipe can be read only once, so `check` copies it into a temporary file. */
  readonly #isPipe: boolean;
  /** The sum of all reads. */
  bytesRead = 0;

  constructor(path: string) {
    const stats = path === '-' ? undefined : statSync(path);
    if (stats?.isDirectory())
      throw new UsageError(`${path} is a directory: name a file that paxakos backup has written`);
    this.#path = path;
    this.#isPipe = stats?.isFile() !== true;
    this.#descriptor = this.#isPipe ? copying(openNameless) : openSync(path, 'r');
  }

  /** Must be called once, before any other read. Rejects with a `CommandError` if the file is truncated, damaged, or no backup. */
  check(): Promise<CheckedSnapshot> {
    if (!this.#isPipe) return checkBackup(this.#path, this.chunks());
    const copy = (chunk: Uint8Array): void => copying(() => writeFileSync(this.#descriptor, chunk));
    return checkBackup(sourceNameOf(this.#path), streamOf(this.#path), copy);
  }

  async *chunks(): AsyncGenerator<Uint8Array> {
    for (const chunk of this.#chunks()) yield await nextTurn(chunk);
  }

  /** Yields the encoded state. A codec must do so synchronously. */
  *stateParts(): Generator<Uint8Array> {
    const reader = new SectionReader();
    for (const chunk of this.#chunks()) {
      reader.add(chunk);
      for (let section = reader.next(); section !== undefined; section = reader.next())
        if (section.type === 'state') yield section.bytes;
    }
    if (!reader.hasEnded) throw new CommandError(`${this.#path} has changed while it was read: try again`);
  }

  *#chunks(): Generator<Uint8Array> {
    for (let position = 0; ; ) {
      const chunk = new Uint8Array(chunkBytes);
      const length = readSync(this.#descriptor, chunk, 0, chunkBytes, position);
      if (length === 0) return;
      position += length;
      this.bytesRead += length;
      yield chunk.subarray(0, length);
    }
  }

  close(): void {
    closeSync(this.#descriptor);
  }
}

/** A backup contains all values, so not even SIGKILL must leave its copy behind. */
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
