import { closeSync, fstatSync, openSync, readSync } from 'node:fs';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { isPaxakosError } from '@paxakos/core';
import { SectionReader } from '@paxakos/core/formats';
import { CommandError, exitCodes, UsageError } from '../command-error.ts';
import { sizeOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import { type CheckedSnapshot, checkSnapshot } from './check-snapshot.ts';

const chunkBytes = 1_048_576;

/** A backup that can be read several times, in constant memory. It stays the same file even if its path is replaced. */
export class BackupFile {
  readonly #path: string;
  readonly #descriptor: number;
  readonly bytes: number;
  /** The sum of all reads. */
  bytesRead = 0;

  constructor(path: string) {
    this.#path = path;
    this.#descriptor = openSync(path, 'r');
    const stats = fstatSync(this.#descriptor);
    this.bytes = stats.size;
    if (stats.isFile()) return;
    this.close();
    throw new UsageError(`${path} is not a regular file: name a file that paxakos backup has written`);
  }

  /** Reads the whole file. Rejects with a `CommandError` if it is truncated, damaged, or no backup. */
  async check(): Promise<CheckedSnapshot> {
    try {
      const describe = (): string => `checking ${sizeOf(this.bytesRead)} of ${sizeOf(this.bytes)}`;
      return await withProgress(describe, checkSnapshot(this.chunks()));
    } catch (cause) {
      if (!isPaxakosError(cause, 'PAXAKOS_SNAPSHOT')) throw cause;
      const message = `${this.#path} is no usable backup, because ${cause.message}; use another copy`;
      throw new CommandError(message, { cause, code: cause.code, exitCode: exitCodes.damaged });
    }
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
