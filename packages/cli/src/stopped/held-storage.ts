import type { LogRecord, RoundNum, RoundRange, Storage, StorageError, StoredLog, StoredSnapshot } from '@paxakos/core';

/**
 * Wraps the storage of a stopped service for the stand-in: the temporary member that a command runs in its own process.
 *
 * Appended records stay in memory until `letThrough` is called, so a read or a refused change writes nothing. `append` resolves before such records
 * are durable. That is safe, because a stand-in sends no message to other members. Snapshots and notes never reach the directory:
 * a command only appends to the log, so the stored state and its formats stay as the service has written them.
 */
export class HeldStorage implements Storage {
  readonly #storage: Storage;
  readonly #log: StoredLog;
  #held: LogRecord[] | undefined = [];

  /** `storage` must be open, and `log` must be its content. */
  constructor(storage: Storage, log: StoredLog) {
    this.#storage = storage;
    this.#log = log;
  }

  get retainedFrom(): RoundNum {
    return this.#storage.retainedFrom;
  }

  /** Writes the buffered records, and passes all later ones straight to the storage. */
  letThrough(): Promise<void> {
    const held = this.#held ?? [];
    this.#held = undefined;
    return this.#storage.append(held);
  }

  async open(): Promise<StoredLog> {
    return this.#log;
  }

  async append(records: readonly LogRecord[]): Promise<void> {
    if (this.#held === undefined) return await this.#storage.append(records);
    for (const record of records) this.#held.push(record);
  }

  async saveSnapshot(): Promise<void> {}

  openSnapshot(): Promise<StoredSnapshot | undefined> {
    return this.#storage.openSnapshot();
  }

  async *read(wanted: RoundRange): AsyncGenerator<Uint8Array> {
    const held = this.#held?.filter(({ rounds }) => rounds && rounds.from <= wanted.to && rounds.to >= wanted.from);
    yield* this.#storage.read(wanted);
    for (const { parts } of held ?? []) yield new Uint8Array(Buffer.concat(parts));
  }

  onFailure(listener: (error: StorageError) => void): void {
    this.#storage.onFailure?.(listener);
  }

  close(): Promise<void> {
    return this.#storage.close();
  }
}
