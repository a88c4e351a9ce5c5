import type { LogRecord, RoundRange, Snapshot, Storage, StorageErrorCode } from '@paxakos/core/contracts';
import { isPaxakosError } from '@paxakos/core/contracts';
import { bytesOf, expect, isSame } from '../transport/expect.ts';
import type { CaseTable } from '../transport/run-case.ts';
import type { StorageCapability, StorageFixture } from './storage-fixture.ts';

/** A snapshot that was read from a storage. */
export interface ReadSnapshot {
  readonly round: number;
  readonly bytes: Uint8Array;
}

/** An open storage, and the log that it contained when it was opened. */
export interface OpenStorage {
  readonly storage: Storage;
  readonly snapshot: ReadSnapshot | undefined;
  readonly records: readonly Uint8Array[];
}

/** Each case's title, test function and required capabilities. */
export type StorageCaseTable = CaseTable<StorageHarness, StorageCapability>;

/** The storages used by one test case. Disposing of the harness closes all of them. */
export class StorageHarness implements AsyncDisposable {
  readonly fixture: StorageFixture;
  readonly #storages: Storage[] = [];
  #hasFailed = false;

  constructor(fixture: StorageFixture) {
    this.fixture = fixture;
  }

  async make(): Promise<Storage> {
    const storage = await this.fixture.storage();
    this.#storages.push(storage);
    return storage;
  }

  /** Opens a storage at the location, and reads its log to the end. */
  async open(): Promise<OpenStorage> {
    const storage = await this.make();
    const { records } = await storage.open();
    const stored = await storage.openSnapshot();
    const snapshot = stored && { round: stored.round, bytes: joined(await gather(stored.read())) };
    await stored?.close();
    return { storage, snapshot, records: await gather(records) };
  }

  /** Simulates a power cut. The open storages cannot be closed afterwards. */
  async crash(): Promise<void> {
    await this.fixture.crash?.();
    this.#storages.length = 0;
  }

  async failWrites(isFailing: boolean): Promise<void> {
    expect(this.fixture.failWrites !== undefined, 'a fixture with failWrites(), because it declares failsWrites');
    this.#hasFailed = true;
    await this.fixture.failWrites(isFailing);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (this.#hasFailed) await this.fixture.failWrites?.(false);
    for (const storage of this.#storages) {
      const closed = storage.close();
      // After a failed write, `close` may reject too, because the storage cannot make its records durable.
      await (this.#hasFailed ? closed.catch(() => {}) : closed);
    }
    await this.fixture[Symbol.asyncDispose]();
  }
}

/** Returns a single-part record whose bytes depend on the seed. */
export function recordOf(seed: number, rounds?: RoundRange, length = 40): LogRecord {
  const parts = [bytesOf(length, seed)];
  return rounds === undefined ? { parts } : { parts, rounds };
}

/** Returns a snapshot with these bytes. They arrive in chunks, one of which is empty. */
export function snapshotOf(round: number, bytes: Uint8Array): Snapshot {
  return {
    round,
    async *[Symbol.asyncIterator]() {
      const half = bytes.length >> 1;
      yield bytes.subarray(0, half);
      yield new Uint8Array(0);
      for (let at = half; at < bytes.length; at += 100_000) yield bytes.subarray(at, at + 100_000);
    },
  };
}

export function joined(chunks: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const chunk of chunks) {
    bytes.set(chunk, at);
    at += chunk.length;
  }
  return bytes;
}

export const gather = (records: AsyncIterable<Uint8Array>): Promise<Uint8Array[]> => Array.fromAsync(records);

/** Fails unless the records match those generated from `seeds`, in the same order. */
export function expectSeeds(records: readonly Uint8Array[], seeds: readonly number[], what: string, length = 40): void {
  expect(records.length === seeds.length, `${what}: ${seeds.length} records, not ${records.length}`);
  for (const [index, record] of records.entries()) {
    expect(isSame(record, bytesOf(length, seeds[index] ?? 0)), `${what}: record ${index} is the one that was appended`);
  }
}

/** Fails unless `work` rejects with a `StorageError` that has this code. */
export async function expectCode(work: () => Promise<unknown>, code: StorageErrorCode, what: string): Promise<void> {
  let error: unknown;
  try {
    await work();
  } catch (thrown) {
    error = thrown;
  }
  expect(error !== undefined, `${what}: rejects`);
  expect(
    isPaxakosError(error, code),
    `${what}: rejects with a StorageError of code ${code}, not with ${Error.isError(error) ? error.message : typeof error}`,
  );
}

/** Returns all integers from `from` to `to`. */
export function count(from: number, to: number): number[] {
  return Array.from({ length: to - from + 1 }, (_, index) => from + index);
}
