import { join } from 'node:path';
import type { BackgroundFailures } from '../background-failures.ts';
import type { FileSystem } from '../files/file-system.ts';
import { numberIn, paddedNumber } from '../files/number-in.ts';
import { codeOf } from '../storage-errors.ts';

const markName = /^synced-(\d{16})$/;

/**
 * The delay between a sync of the log and the rename of the mark file `synced-N`, in ms. A rename after each sync would double the number of syncs.
 */
const moveDelayMs = 1_000;

/** Returns the number of records that the sync mark among these names states, or 0 if there is no mark. */
export function readSyncMark(names: readonly string[]): number {
  return names.reduce((highest, name) => Math.max(highest, numberIn(markName, name) ?? 0), 0);
}

/**
 * An empty file named `synced-N`, which states that at least N records are durable. If a disk fault overwrites the last records with zeros, they
 * look like unused space, so only a number outside the segment can reveal the loss.
 *
 * The writer calls `advance` after each sync, and the mark *moves* (is renamed) in the background. N may lag behind, but never exceeds the
 * number of durable records. A log never gets shorter, so a mark remains true after later appends, crashes and failed moves.
 */
export class SyncMark {
  readonly #files: FileSystem;
  readonly #directory: string;
  readonly #failures: BackgroundFailures;
  /** The number in the name of the file, or 0 if there is no file. */
  #named: number;
  /** The number that is durably in the name of the file. It is lower than `#named` if the directory sync after a rename has failed. */
  #marked: number;
  #durable: number;
  /** Cancels the scheduled rename of the mark file. Defined from the moment at which a rename is scheduled until that rename has ended. */
  #cancel: (() => void) | undefined;
  #moving: Promise<void> = Promise.resolve();
  #isStopped = false;

  /** `marked` is the number in the existing mark. The first `durable` records must be durable. */
  constructor(files: FileSystem, directory: string, marked: number, durable: number, failures: BackgroundFailures) {
    this.#files = files;
    this.#failures = failures;
    this.#directory = directory;
    this.#named = marked;
    this.#marked = marked;
    this.#durable = durable;
    // Update an outdated mark at once. With the usual delay, a node that keeps crashing soon after its start would never update it.
    if (durable > marked) this.#schedule(0);
  }

  /** Schedules a rename of the mark file to `synced-<durable>`. The first `durable` records must be durable. */
  advance(durable: number): void {
    this.#durable = durable;
    this.#schedule(moveDelayMs);
  }

  /** Prevents all further renames of the mark file. */
  stop(): void {
    this.#isStopped = true;
    this.#cancel?.();
  }

  /** Waits for a rename in progress. Then updates the mark file a last time, unless `stop` was called before. */
  async close(): Promise<void> {
    const wasStopped = this.#isStopped;
    this.stop();
    await this.#moving;
    if (!wasStopped) await this.#move(this.#durable).catch(() => {});
  }

  #schedule(delayMs: number): void {
    if (this.#cancel !== undefined || this.#isStopped) return;
    this.#cancel = this.#files.after?.(delayMs, () => {
      this.#moving = this.#moveInBackground();
    });
  }

  async #moveInBackground(): Promise<void> {
    const to = this.#durable;
    const work = 'record the length of the log';
    // Only a shortage is retried on a timer, so that an idle log on a broken disk causes no work. Otherwise, the next append or `close` tries again.
    let isRepeated = false;
    await this.#move(to).then(
      () => this.#failures.succeeded(work),
      (error: unknown) => {
        isRepeated = this.#failures.repeats(work, error);
        if (!this.#isStopped) this.#failures.failed(work, error);
      },
    );
    this.#cancel = undefined;
    if (this.#durable > to || isRepeated) this.#schedule(moveDelayMs);
  }

  async #move(to: number): Promise<void> {
    if (to === this.#marked) return;
    if (to !== this.#named) await this.#name(to);
    this.#named = to;
    await this.#files.syncDirectory(this.#directory);
    this.#marked = to;
  }

  async #name(to: number): Promise<void> {
    try {
      if (this.#named > 0) return await this.#files.rename(this.#pathOf(this.#named), this.#pathOf(to));
    } catch (error) {
      // ENOENT: the mark file was deleted, or an earlier rename took effect although it reported an error. Create a new file below.
      if (codeOf(error) !== 'ENOENT') throw error;
    }
    await (await this.#files.open(this.#pathOf(to), 'create')).close();
  }

  #pathOf(records: number): string {
    return join(this.#directory, `synced-${paddedNumber(records)}`);
  }
}
