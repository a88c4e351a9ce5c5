import {
  type LogRecord,
  type RoundRange,
  type Snapshot,
  type Storage,
  StorageError,
  type StoredLog,
  type StoredSnapshot,
} from '@paxakos/core';
import { bytesOf, storedSnapshot } from './snapshot-bytes.ts';

interface Kept {
  readonly bytes: Uint8Array;
  readonly rounds: RoundRange | undefined;
}

/** A simulated disk. Everything that a storage has written remains on it after a crash. */
export class TestDisk {
  readonly notes: Map<string, Uint8Array> = new Map();
  snapshot: StoredSnapshot | undefined;
  readonly records: Kept[] = [];
  /** The number of records that the snapshot covers. */
  coveredCount = 0;
  /** If true, the storage offers no entries that its snapshot covers. */
  isTrimming = false;
  #holder: DiskStorage | undefined;

  /** Returns a storage on this disk. While a storage is open, no other storage can be opened on the disk. */
  storage(): Storage {
    return new DiskStorage(this);
  }

  /** Simulates a crash of the process whose storage is open. Unfinished writes are lost, and their promises never settle. */
  crash(): void {
    this.#holder?.die();
    this.#holder = undefined;
  }

  hold(storage: DiskStorage): void {
    if (this.#holder !== undefined) throw new StorageError('PAXAKOS_STORAGE_LOCKED', 'the disk is already in use');
    this.#holder = storage;
  }

  letGo(storage: DiskStorage): void {
    if (this.#holder === storage) this.#holder = undefined;
  }
}

class DiskStorage implements Storage {
  retainedFrom = 1;
  readonly #disk: TestDisk;
  #isDead = false;
  /** The number of records that were passed to `append`, including those that are not written yet. */
  #appended = 0;

  constructor(disk: TestDisk) {
    this.#disk = disk;
    this.#trim();
  }

  #trim(): void {
    const { isTrimming, snapshot } = this.#disk;
    if (isTrimming && snapshot !== undefined) this.retainedFrom = snapshot.round + 1;
  }

  die(): void {
    this.#isDead = true;
  }

  async writeNote(name: string, bytes: Uint8Array): Promise<void> {
    if (!this.#isDead) this.#disk.notes.set(name, bytes);
  }

  async readNote(name: string): Promise<Uint8Array | undefined> {
    return this.#disk.notes.get(name);
  }

  async open(): Promise<StoredLog> {
    this.#disk.hold(this);
    this.#appended = this.#disk.records.length;
    return { records: each(this.#disk.records.slice(this.#disk.coveredCount)) };
  }

  append(records: readonly LogRecord[]): Promise<void> {
    this.#appended += records.length;
    const kept = records.map(({ parts, rounds }) => ({ bytes: Uint8Array.from(Buffer.concat(parts)), rounds }));
    return this.#write(() => this.#disk.records.push(...kept));
  }

  async saveSnapshot(snapshot: Snapshot): Promise<void> {
    const covered = this.#appended;
    const bytes = await bytesOf(snapshot);
    await this.#write(() => {
      this.#disk.snapshot = storedSnapshot(snapshot.round, bytes);
      this.#disk.coveredCount = covered;
      this.#trim();
    });
  }

  async openSnapshot(): Promise<StoredSnapshot | undefined> {
    return this.#disk.snapshot;
  }

  /** Writes asynchronously. `write` must use a copy of the data, because the caller may change the original in the meantime. */
  #write(write: () => void): Promise<void> {
    return new Promise((resolve) =>
      queueMicrotask(() => {
        if (this.#isDead) return;
        write();
        resolve();
      }),
    );
  }

  read({ from, to }: RoundRange): AsyncIterable<Uint8Array> {
    return each(
      this.#disk.records.filter(({ rounds }) => rounds !== undefined && rounds.from <= to && rounds.to >= from),
    );
  }

  async close(): Promise<void> {
    this.#disk.letGo(this);
  }
}

async function* each(records: readonly Kept[]): AsyncIterable<Uint8Array> {
  for (const { bytes } of records) yield bytes.slice();
}
