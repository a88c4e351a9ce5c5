import type { LogRecord, RoundRange, Snapshot, Storage, StoredLog, StoredSnapshot } from '../../src/index.ts';
import { StorageError } from '../../src/index.ts';
import { bytesOf, storedSnapshot } from './snapshot-bytes.ts';

interface Kept {
  readonly bytes: Uint8Array;
  readonly rounds: RoundRange | undefined;
  /** The position of the record among all records that were ever appended. */
  readonly ordinal: number;
}

/**
 * The behaviour of a disk:
 * - `works`: Every write succeeds.
 * - `fails`: The next write and all later ones reject.
 * - `failsSnapshots`: The next snapshot and all later writes reject.
 * - `isShort`: Snapshots and reads of the log reject with a transient error.
 * - `throws`: A write throws an error instead of returning a promise that rejects.
 * - `hangs`: No write completes until `resume` is called.
 */
export type DiskMode = 'works' | 'fails' | 'failsSnapshots' | 'isShort' | 'throws' | 'hangs';

/** An in-memory disk that keeps all synced records if its node crashes, and that can fail or hang. */
export class TestDisk {
  readonly notes: Map<string, Uint8Array> = new Map();
  mode: DiskMode = 'works';
  /** The number of calls that were rejected with a transient error. */
  refusals = 0;
  /** The number of appends that have been synced. */
  syncs = 0;
  /** The number of rounds before a snapshot for which the disk retains records. */
  retain: number;
  records: Kept[] = [];
  /** The number of records that were passed to the disk. */
  appended = 0;
  snapshot: StoredSnapshot | undefined;
  /** The position of the first record that the snapshot does not cover. */
  #position = 0;
  retainedFrom = 1;
  /** The writes that are pending because the disk hangs. */
  stalled: (() => void)[] = [];
  readonly name: string;
  #holder: DiskStorage | undefined;

  constructor(retain = 65_536, name = 'disk') {
    this.retain = retain;
    this.name = name;
  }

  /** Ends a hang, and completes all pending writes. */
  resume(): void {
    this.mode = 'works';
    for (const write of this.stalled.splice(0)) write();
  }

  /** Returns a storage on this disk. Only one storage of a disk can be open at a time. */
  storage(): Storage {
    return new DiskStorage(this);
  }

  /** Ends the process that uses the disk. Records that were not synced are lost, and pending calls are never answered. */
  crash(): void {
    this.#holder?.die();
    this.stalled = [];
    this.#holder = undefined;
    this.mode = 'works';
  }

  hold(storage: DiskStorage): void {
    if (this.#holder !== undefined) throw new StorageError('PAXAKOS_STORAGE_LOCKED', 'the disk is in use');
    this.#holder = storage;
  }

  letGo(storage: DiskStorage): void {
    if (this.#holder === storage) this.#holder = undefined;
  }

  /** Stores a snapshot that covers all records before `position`. */
  save(round: number, bytes: Uint8Array, position: number): void {
    this.snapshot = storedSnapshot(round, bytes);
    this.#position = position;
    const droppedTo = round - this.retain;
    this.retainedFrom = Math.max(this.retainedFrom, droppedTo + 1);
    this.records = this.records.filter(
      ({ ordinal, rounds }) => ordinal >= position || (rounds !== undefined && rounds.to > droppedTo),
    );
  }

  /** The records that the snapshot does not cover. */
  get newRecords(): readonly Uint8Array[] {
    return this.records.filter(({ ordinal }) => ordinal >= this.#position).map(({ bytes }) => bytes.slice());
  }
}

class DiskStorage implements Storage {
  readonly #disk: TestDisk;
  #isDead = false;
  #poison: StorageError | undefined;

  constructor(disk: TestDisk) {
    this.#disk = disk;
  }

  get name(): string {
    return this.#disk.name;
  }

  get retainedFrom(): number {
    return this.#disk.retainedFrom;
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
    return { records: each(this.#disk.newRecords) };
  }

  append(records: readonly LogRecord[]): Promise<void> {
    const first = this.#disk.appended;
    this.#disk.appended += records.length;
    return this.#write(() => {
      for (const [index, { parts, rounds }] of records.entries())
        this.#disk.records.push({ bytes: joined(parts), rounds, ordinal: first + index });
      this.#disk.syncs += 1;
    });
  }

  async saveSnapshot(snapshot: Snapshot): Promise<void> {
    this.#refuseIfShort();
    if (this.#disk.mode === 'failsSnapshots') this.#poison ??= new StorageError('PAXAKOS_STORAGE_FULL', 'ENOSPC');
    const position = this.#disk.appended;
    const bytes = await bytesOf(snapshot);
    await this.#write(() => this.#disk.save(snapshot.round, bytes, position));
  }

  async openSnapshot(): Promise<StoredSnapshot | undefined> {
    return this.#disk.snapshot;
  }

  #refuseIfShort(): void {
    if (this.#disk.mode !== 'isShort') return;
    this.#disk.refusals += 1;
    throw new StorageError('PAXAKOS_STORAGE_FAILED', 'EMFILE', { isTransient: true });
  }

  #write(write: () => void): Promise<void> {
    if (this.#isDead) return new Promise(() => {});
    if (this.#disk.mode === 'hangs') {
      return new Promise((resolve) => {
        this.#disk.stalled.push(() => {
          write();
          resolve();
        });
      });
    }
    if (this.#disk.mode === 'throws') throw new Error('this storage throws instead of rejecting');
    if (this.#disk.mode === 'fails')
      this.#poison ??= new StorageError('PAXAKOS_STORAGE_FAILED', 'the sync failed', { cause: new Error('EIO') });
    if (this.#poison !== undefined) return Promise.reject(this.#poison);
    // The records become durable in a later microtask, so a crash can come first.
    return new Promise((resolve) =>
      queueMicrotask(() => {
        if (this.#isDead) return;
        write();
        resolve();
      }),
    );
  }

  async *read({ from, to }: RoundRange): AsyncIterable<Uint8Array> {
    this.#refuseIfShort();
    for (const { bytes, rounds } of this.#disk.records)
      if (rounds !== undefined && rounds.from <= to && rounds.to >= from) yield bytes.slice();
  }

  async close(): Promise<void> {
    this.#disk.letGo(this);
  }
}

async function* each(records: readonly Uint8Array[]): AsyncIterable<Uint8Array> {
  yield* records;
}

function joined(parts: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}

/** Returns a storage on this disk that immediately stores records, but never finishes storing a snapshot. */
export function withoutSnapshots(disk: TestDisk): Storage {
  const storage = disk.storage();
  return {
    get retainedFrom() {
      return storage.retainedFrom;
    },
    open: () => storage.open(),
    append: (records) => storage.append(records),
    saveSnapshot: () => new Promise(() => {}),
    openSnapshot: () => storage.openSnapshot(),
    read: (rounds) => storage.read(rounds),
    close: () => storage.close(),
  };
}
