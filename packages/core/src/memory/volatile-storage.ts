import type { LogRecord, RoundNum, RoundRange, Storage, StoredLog } from '../contracts/index.ts';
import { InvalidError, StorageError } from '../contracts/index.ts';
import { type SavedSnapshot, snapshotCheck } from '../contracts/snapshot-check.ts';
import { checkPlain } from '../plugin-kit/check-names.ts';
import { ByteWriter } from '../plugin-kit/index.ts';

/** The options of `volatileStorage`. */
export interface VolatileStorageOptions {
  /**
   * The number of rounds to retain for peers that fall behind, counting back from the last snapshot.
   * @defaultValue 65,536
   */
  readonly retain?: number;
}

/**
 * Creates a storage that keeps its data only until it is closed. Each `open` finds an empty log, so a node always starts without
 * its earlier promises (rule P10). The storage does not copy the records, so their bytes must not change after `append`.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if `retain` is not an integer of 0 or more.
 */
export function volatileStorage(options: VolatileStorageOptions = {}): Storage {
  checkPlain('volatileStorage', options, ['retain']);
  const { retain = 65_536 } = options;
  if (!Number.isSafeInteger(retain) || retain < 0)
    throw new InvalidError('retain', retain, 'pass a whole number of rounds, 0 or more');
  return new VolatileStorage(retain);
}

/** The number of rounds in one bucket of the index. */
const bucketRounds = 256;

interface StoredRecord {
  readonly ordinal: number;
  readonly parts: readonly Uint8Array[];
  readonly from: RoundNum;
  readonly to: RoundNum;
}

class VolatileStorage implements Storage {
  readonly #retain: number;
  #isOpen = false;
  #appended = 0;
  #retainedFrom: RoundNum = 1;
  /** For each bucket, the records that concern any of its rounds, in append order. */
  readonly #buckets = new Map<number, StoredRecord[]>();

  constructor(retain: number) {
    this.#retain = retain;
  }

  get retainedFrom(): RoundNum {
    return this.#retainedFrom;
  }

  async open(): Promise<StoredLog> {
    if (this.#isOpen)
      throw new StorageError(
        'PAXAKOS_STORAGE_LOCKED',
        'this storage instance is already in use: create a separate one for each node',
      );
    this.#isOpen = true;
    return { records: noRecords() };
  }

  async append(records: readonly LogRecord[]): Promise<void> {
    this.#checkOpen();
    for (const { parts, rounds } of records) {
      // Records without rounds are needed only by `open`, which never returns any records here. So they are not kept.
      if (rounds !== undefined) this.#keep({ ordinal: this.#appended++, parts, from: rounds.from, to: rounds.to });
    }
  }

  async saveSnapshot(snapshot: SavedSnapshot): Promise<void> {
    this.#checkOpen();
    // If the node could not send its state, a peer that has fallen behind still needs the whole log.
    const checking = snapshot[snapshotCheck]?.();
    if (checking !== undefined) await checking;
    const droppedTo = snapshot.round - this.#retain;
    for (const [bucket, records] of this.#buckets) {
      if (bucket * bucketRounds > droppedTo) continue;
      const kept: StoredRecord[] = [];
      for (const record of records) {
        if (record.to > droppedTo) kept.push(record);
        else this.#retainedFrom = Math.max(this.#retainedFrom, record.to + 1);
      }
      if (kept.length > 0) this.#buckets.set(bucket, kept);
      else this.#buckets.delete(bucket);
    }
  }

  async openSnapshot(): Promise<undefined> {
    this.#checkOpen();
  }

  async *read({ from, to }: RoundRange): AsyncIterable<Uint8Array> {
    this.#checkOpen();
    const found = new Map<number, StoredRecord>();
    for (const bucket of this.#bucketsOf(from, to)) {
      for (const record of this.#buckets.get(bucket) ?? []) {
        if (record.from <= to && record.to >= from) found.set(record.ordinal, record);
      }
    }
    const records = [...found.values()].sort((a, b) => a.ordinal - b.ordinal);
    for (const { parts } of records) {
      const writer = new ByteWriter();
      for (const part of parts) writer.raw(part);
      yield writer.copy();
    }
  }

  async close(): Promise<void> {
    this.#isOpen = false;
    this.#buckets.clear();
    this.#retainedFrom = 1;
  }

  #keep(record: StoredRecord): void {
    for (let bucket = bucketOf(record.from); bucket <= bucketOf(record.to); bucket++) {
      this.#buckets.getOrInsert(bucket, []).push(record);
    }
  }

  /**
   * Returns the numbers of the index buckets that may contain records of these rounds. For a huge range of rounds, it filters the existing buckets
   * instead of listing every possible one.
   */
  #bucketsOf(from: RoundNum, to: RoundNum): number[] {
    const first = bucketOf(from);
    const last = bucketOf(to);
    if (last - first > this.#buckets.size) {
      return [...this.#buckets.keys()].filter((bucket) => bucket >= first && bucket <= last);
    }
    return Array.from({ length: Math.max(0, last - first + 1) }, (_, index) => first + index);
  }

  #checkOpen(): void {
    if (!this.#isOpen) throw new StorageError('PAXAKOS_STORAGE_CLOSED', 'this storage is not open');
  }
}

function bucketOf(round: RoundNum): number {
  return Math.floor(round / bucketRounds);
}

async function* noRecords(): AsyncIterable<Uint8Array> {}
