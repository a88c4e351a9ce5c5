import { SectionReader } from '@paxakos/core/internal/formats';
import { CommandError } from '../command-error.ts';
import { checkBackup, sourceNameOf, streamOf } from './backup-source.ts';
import type { CheckedSnapshot } from './check-snapshot.ts';
import { InputFile } from './input-file.ts';

/** A backup that can be read several times. */
export class BackupFile extends InputFile {
  constructor(path: string) {
    super(path, 'paxakos backup');
  }

  /**
   * Reads and verifies the whole backup. Must be called once, before any other read, because it also makes the temporary copy of a pipe. Rejects with
   * a `CommandError` if the file is truncated, damaged, or no backup.
   */
  check(): Promise<CheckedSnapshot> {
    if (!this.isPipe) return checkBackup(this.path, this.chunks());
    return checkBackup(sourceNameOf(this.path), streamOf(this.path), (chunk) => this.keep(chunk));
  }

  /** Yields the encoded state. It reads synchronously, because `encodeParts` of a codec must be synchronous. */
  *stateParts(): Generator<Uint8Array> {
    const reader = new SectionReader();
    for (const chunk of this.chunksAtOnce()) {
      reader.add(chunk);
      for (let section = reader.next(); section !== undefined; section = reader.next())
        if (section.type === 'state') yield section.bytes;
    }
    if (!reader.hasEnded) throw new CommandError(`${this.path} has changed while it was read: try again`);
  }
}
