import type { LogRecord, RoundRange, Snapshot, Storage, StorageError } from '@paxakos/core/contracts';
import { StableStorage } from '../src/stable-storage.ts';
import type { SimulatedDisk } from './simulated-disk.ts';

export const directory = '/data/log';

/** Returns a storage on a simulated disk. Its segments are tiny, so the log often continues in the next one. */
export function storageOver(
  disk: SimulatedDisk,
  retain: { entries: number; bytes: number } = { entries: 10, bytes: 20_000 },
): StableStorage {
  return new StableStorage(disk, { directory, segmentBytes: 4_096, retain });
}

/** Returns a function that returns random numbers below a bound. The same seed always produces the same numbers. */
export function randomOf(seed: number): (below: number) => number {
  let state = seed >>> 0;
  return (below) => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) % below;
  };
}

/** Returns bytes that begin with a number. All other bytes also depend on this number. */
export function bytesOf(number: number, length: number): Uint8Array {
  const bytes = Buffer.alloc(length, number % 251);
  bytes.writeUInt32LE(number);
  return bytes;
}

/** Returns the number in a record. Throws if any byte of the record is wrong. */
export function numberOf(record: Uint8Array): number {
  const number = Buffer.from(record).readUInt32LE();
  if (Buffer.compare(record, bytesOf(number, record.length)) !== 0) throw new Error(`record ${number} is damaged`);
  return number;
}

/** Returns a snapshot with these bytes. They arrive in two chunks. */
export function snapshotOf(round: number, bytes: Uint8Array): Snapshot {
  return {
    round,
    async *[Symbol.asyncIterator]() {
      yield bytes.subarray(0, bytes.length >> 1);
      yield bytes.subarray(bytes.length >> 1);
    },
  };
}

/** Opens a storage, and reads its snapshot. */
export async function openedLog(storage: Storage): Promise<{
  readonly snapshot: { readonly round: number; readonly bytes: Uint8Array } | undefined;
  readonly records: AsyncIterable<Uint8Array>;
}> {
  const { records } = await storage.open();
  const stored = await storage.openSnapshot();
  if (stored === undefined) return { snapshot: undefined, records };
  const chunks: Uint8Array[] = [];
  for await (const chunk of stored.read()) chunks.push(chunk);
  await stored.close();
  return { snapshot: { round: stored.round, bytes: new Uint8Array(Buffer.concat(chunks)) }, records };
}

interface Appended {
  readonly rounds: RoundRange | undefined;
}

interface Saved {
  readonly round: number;
  /** The number of records that the snapshot covers. */
  readonly position: number;
  isResolved: boolean;
}

/**
 * Records what was appended to a storage and what the storage acknowledged. Compares this with the contents of the storage after
 * a restart.
 */
export class Model {
  readonly #random: (below: number) => number;
  appended: Appended[] = [];
  resolved = 0;
  saved: Saved[] = [];
  round = 1;

  constructor(seed: number) {
    this.#random = randomOf(seed);
  }

  /** Returns a copy, to compare with the log that a crash at this moment leaves. */
  copy(): Model {
    const copied = new Model(0);
    copied.appended = [...this.appended];
    copied.resolved = this.resolved;
    copied.saved = this.saved.map((saved) => ({ ...saved }));
    copied.round = this.round;
    return copied;
  }

  /** Appends records and saves snapshots at random, as a node does. Stops at the first error that is not transient. */
  async work(storage: StableStorage, steps: number): Promise<void> {
    for (let step = 0; step < steps; step += 1) {
      const what = this.#random(10);
      if (what === 0) await this.save(storage);
      else if (what === 1) await Promise.all([this.#append(storage), this.save(storage), this.#append(storage)]);
      else await Promise.all(Array.from({ length: 1 + this.#random(4) }, () => this.#append(storage)));
    }
  }

  async appendOften(storage: StableStorage, count: number): Promise<void> {
    for (let left = count; left > 0; left -= 1) await this.#append(storage);
  }

  /** Opens a storage, and throws if its contents are wrong. Otherwise, the model continues from these contents. */
  async check(storage: StableStorage): Promise<void> {
    const { snapshot, records } = await openedLog(storage);
    const newest = this.saved.findLastIndex(({ isResolved }) => isResolved);
    const candidates = this.saved.slice(Math.max(newest, 0));
    const found = candidates.find(({ round }) => round === snapshot?.round);
    if (snapshot === undefined ? newest >= 0 : found === undefined)
      throw new Error(`the storage returned snapshot ${snapshot?.round}`);
    if (snapshot !== undefined && numberOf(snapshot.bytes) !== snapshot.round)
      throw new Error('the snapshot has wrong contents');
    const position = found?.position ?? 0;
    let next = position + 1;
    for await (const record of records) {
      if (numberOf(record) !== next) throw new Error(`record ${numberOf(record)} was returned, not ${next}`);
      next += 1;
    }
    if (next - 1 < this.resolved) throw new Error(`record ${next} was acknowledged, but is lost`);
    if (next - 1 > this.appended.length) throw new Error('more records than were appended');
    if (snapshot !== undefined && next - 1 < position) throw new Error('the snapshot covers records that are lost');
    this.appended.length = next - 1;
    this.resolved = next - 1;
    this.saved = found === undefined ? [] : [{ ...found, isResolved: true }];
    await this.#checkRead(storage);
  }

  async #checkRead(storage: StableStorage): Promise<void> {
    const from = storage.retainedFrom;
    const expected = this.appended.flatMap(({ rounds }, index) =>
      rounds !== undefined && rounds.to >= from ? [index + 1] : [],
    );
    const given: number[] = [];
    for await (const record of storage.read({ from, to: Number.MAX_SAFE_INTEGER })) given.push(numberOf(record));
    if (given.join() !== expected.join())
      throw new Error(`read from ${from} returns ${given.join()}, not ${expected.join()}`);
  }

  async #append(storage: StableStorage): Promise<void> {
    const records: LogRecord[] = [];
    for (let count = 1 + this.#random(3); count > 0; count -= 1) {
      const length = this.#random(8) === 0 ? 1_000 + this.#random(6_000) : 4 + this.#random(100);
      const bytes = bytesOf(this.appended.length + 1, length);
      const parts = [bytes.subarray(0, length >> 1), bytes.subarray(length >> 1)];
      const from = this.#random(5) === 0 ? Math.max(1, this.round - this.#random(5)) : this.round++;
      const rounds = this.#random(6) === 0 ? undefined : { from, to: from + this.#random(3) };
      records.push(rounds === undefined ? { parts } : { parts, rounds });
      this.appended.push({ rounds });
    }
    const last = this.appended.length;
    await storage.append(records);
    this.resolved = Math.max(this.resolved, last);
  }

  /** Saves a snapshot. Like a node, goes on after a transient error. */
  async save(storage: StableStorage): Promise<void> {
    const round = this.round++;
    const saved = { round, position: this.appended.length, isResolved: false };
    this.saved.push(saved);
    try {
      await storage.saveSnapshot(snapshotOf(round, bytesOf(round, 4 + this.#random(3_000))));
    } catch (error) {
      if ((error as StorageError).isTransient === true) return;
      throw error;
    }
    saved.isResolved = true;
    this.resolved = Math.max(this.resolved, saved.position);
  }
}
