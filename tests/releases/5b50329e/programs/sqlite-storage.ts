import { setImmediate } from 'node:timers/promises';
import {
  type LogRecord,
  type RoundRange,
  type Snapshot,
  type Storage,
  StorageError,
  type StoredLog,
  type StoredSnapshot,
} from '@paxakos/core/contracts';
import sqlite from 'node-sqlite3-wasm';

const chunkBytes = 1024 * 1024;
const schema = `
  PRAGMA locking_mode = EXCLUSIVE; PRAGMA synchronous = EXTRA;
  CREATE TABLE IF NOT EXISTS log (id INTEGER PRIMARY KEY AUTOINCREMENT, low, high, bytes);
  CREATE TABLE IF NOT EXISTS snapshot (id INTEGER PRIMARY KEY, round, replaces, bytes);`;

/** Creates a storage that keeps the log and the last snapshot in one SQLite file. It retains some rounds before the snapshot. */
export const sqliteStorage = (file: string, retainedRounds = 10_000): Storage =>
  new SqliteStorage(file, retainedRounds);

class SqliteStorage implements Storage {
  readonly name: string;
  retainedFrom = 1;
  readonly #retainedRounds: number;
  #opened: sqlite.Database | undefined;
  #commit: Promise<void> | undefined;
  #poison: StorageError | undefined;

  constructor(file: string, retainedRounds: number) {
    this.#retainedRounds = retainedRounds;
    this.name = file;
  }

  async open(): Promise<StoredLog> {
    const database = new sqlite.Database(this.name);
    try {
      database.exec(schema);
    } catch (cause) {
      database.close();
      const code = /locked/.test(String(cause)) ? 'PAXAKOS_STORAGE_LOCKED' : 'PAXAKOS_STORAGE_CORRUPT';
      throw new StorageError(code, `cannot open ${this.name}: ${String(cause)}`, { cause });
    }
    this.#opened = database;
    const { round = 0, replaces = 0 } = database.get('SELECT round, replaces FROM snapshot') ?? {};
    this.retainedFrom = Math.max(1, Number(round) - this.#retainedRounds);
    return { records: this.#records('id > ? AND id <= ?', [Number(replaces), this.#lastId]) };
  }

  async append(records: readonly LogRecord[]): Promise<void> {
    await this.#write((database) => {
      for (const { parts, rounds } of records)
        database.run('INSERT INTO log VALUES (NULL, ?, ?, ?)', [
          rounds?.from ?? 0,
          rounds?.to ?? 0,
          Buffer.concat(parts),
        ]);
    });
  }

  async saveSnapshot(snapshot: Snapshot): Promise<void> {
    // Appends continue while the snapshot is read, and it does not replace those.
    const replaces = this.#lastId;
    const chunks: Uint8Array[] = [];
    for await (const chunk of snapshot) chunks.push(Buffer.from(chunk));
    const retainedFrom = Math.max(this.retainedFrom, snapshot.round - this.#retainedRounds);
    await this.#write((database) => {
      database.run('REPLACE INTO snapshot VALUES (1, ?, ?, ?)', [snapshot.round, replaces, Buffer.concat(chunks)]);
      database.run('DELETE FROM log WHERE id <= ? AND high < ?', [replaces, retainedFrom]);
      this.retainedFrom = retainedFrom;
    });
  }

  async openSnapshot(): Promise<StoredSnapshot | undefined> {
    const row = this.#database.get('SELECT round, bytes FROM snapshot');
    if (row === null) return undefined;
    const bytes = row['bytes'] as Uint8Array;
    return {
      round: Number(row['round']),
      bytesLength: bytes.length,
      async *read(from = 0, to = bytes.length) {
        const range = bytes.subarray(from, to);
        for (let at = 0; at < range.length; at += chunkBytes) yield range.slice(at, at + chunkBytes);
      },
      async close() {},
    };
  }

  read({ from, to }: RoundRange): AsyncIterable<Uint8Array> {
    return this.#records('high >= max(1, ?) AND low <= ?', [from, to]);
  }

  async close(): Promise<void> {
    const database = this.#opened;
    this.#opened = undefined;
    await this.#commit?.catch(() => {});
    database?.close();
  }

  get #database(): sqlite.Database {
    if (this.#opened === undefined) throw new StorageError('PAXAKOS_STORAGE_CLOSED', `${this.name} is not open`);
    return this.#opened;
  }

  get #lastId(): number {
    return Number(this.#database.get('SELECT max(id) AS id FROM log')?.['id']);
  }

  async *#records(condition: string, values: number[]): AsyncIterable<Uint8Array> {
    for (const { bytes } of this.#database.all(`SELECT bytes FROM log WHERE ${condition} ORDER BY id`, values))
      yield bytes as Uint8Array;
  }

  /** After a failed write, nobody knows what the disk holds. So every later write fails too. */
  async #write(change: (database: sqlite.Database) => void): Promise<void> {
    const database = this.#database;
    if (this.#poison !== undefined) throw this.#poison;
    try {
      if (this.#commit === undefined) database.exec('BEGIN');
      change(database);
      // The writes of one turn of the event loop share a sync.
      this.#commit ??= setImmediate().then(() => {
        this.#commit = undefined;
        if (this.#poison !== undefined) throw this.#poison;
        database.exec('COMMIT');
      });
      await this.#commit;
    } catch (cause) {
      this.#poison ??= new StorageError('PAXAKOS_STORAGE_POISONED', `cannot write ${this.name}: restart the node`, {
        cause,
      });
      throw this.#poison;
    }
  }
}
