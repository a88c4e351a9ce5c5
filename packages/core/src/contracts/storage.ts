import type { StorageError } from './errors.ts';
import type { RoundNum, RoundRange } from './numbers.ts';
import type { Snapshot } from './snapshot.ts';

/**
 * One record of the log. The storage does not interpret it.
 *
 * `rounds` are the rounds whose entries the record contains or concerns. A record without `rounds` is needed until the next
 * snapshot.
 */
export interface LogRecord {
  /** The bytes of the record, in consecutive parts. The caller does not change them after the call. */
  readonly parts: readonly Uint8Array[];
  readonly rounds?: RoundRange;
}

/** A snapshot in a storage. It can be read until `close` is called, even if the storage has saved a newer one in the meantime. */
export interface StoredSnapshot {
  readonly round: RoundNum;
  readonly bytesLength: number;
  /** Returns the bytes from `from` up to, but not including, `to`, in chunks of at most 1 MiB. By default, returns all bytes. */
  read(from?: number, to?: number): AsyncIterable<Uint8Array>;
  /** Idempotent. */
  close(): Promise<void>;
}

/**
 * Identifies the current and the previous holder of a storage's data. A holder is one storage object, from `open` until `close`, or until
 * its process or thread ends.
 */
export interface StorageHolders {
  /** The id of this holder. No other holder of any storage has this id. */
  readonly current: string;
  /**
   * The id that the previous holder had as `current`, if the storage has proof that the previous holder has ended: it has called `close`, or its
   * process or thread no longer exists. Otherwise `undefined`. A copied or restored storage proves nothing, and neither does a lock that was taken
   * over after a timeout or by force.
   *
   * The proof concerns only the holder with this id. An earlier holder may still run, on the original from which this storage was copied.
   */
  readonly ended: string | undefined;
  /** Called before `close` if the process may still work under a lock. The call of `close` then proves nothing, but the end of the process does. */
  noteUnfinishedWork?(): void;
}

/**
 * A problem that an operator should fix, although the storage still works.
 *
 * - `'full'`: the disk had no space for work that the storage can repeat later. `'failing'`: such work failed for another reason.
 * - `'recovered'`: all work that had failed has now succeeded.
 * - `'misspelled'`: the storage uses a location whose name is probably a mistake, such as a directory whose name ends with `\r`.
 * - `'copied'`: the storage is a copy, and lacks whatever its original has stored since.
 * - `'exposed'`: another tool could delete the data.
 */
export interface StorageTrouble {
  readonly type: 'full' | 'failing' | 'recovered' | 'misspelled' | 'copied' | 'exposed';
  /** One line that names the location, the cause and the remedy. */
  readonly reason: string;
}

/** The progress of one long-running step of a storage, in bytes. */
export interface StorageProgress {
  readonly step: 'checkLog' | 'readSnapshot' | 'readLog' | 'saveSnapshot';
  readonly bytes: number;
  /** The estimated total, if the storage knows one. */
  readonly bytesTotal?: number;
}

/** The free space of a storage that has begun to use its reserve: the space that it needs to log deletions, and to store a smaller snapshot. */
export interface LowSpace {
  readonly freeBytes: number;
  readonly reserveBytes: number;
  /** True if the latest snapshot did not fit, or did not restore the reserve. Only a smaller state or more space can help then. */
  readonly isSnapshotFutile: boolean;
}

/** The content of a storage at the time it is opened. */
export interface StoredLog {
  /**
   * The records that were appended after the last snapshot was passed to `saveSnapshot`, in append order. They can be read only
   * once, and must be read to the end.
   */
  readonly records: AsyncIterable<Uint8Array>;
  /**
   * A backup that an operator has put into this storage. A node that founds a cluster uses it as if it had been passed as the option
   * `starting.snapshot`. It can be read once, and is absent as soon as the storage has a snapshot.
   */
  readonly backup?: AsyncIterable<Uint8Array>;
  /**
   * True if the storage is a copy, and may lack what its original has stored since. The node then casts no vote with it before its peers have
   * confirmed it. Each `open` must report this until `acceptCopy` is called.
   */
  readonly isCopy?: boolean;
  /** Absent if the storage cannot identify its holders. */
  readonly holders?: StorageHolders;
}

/**
 * Stable storage for one node.
 *
 * If a write or a sync fails, the storage is poisoned. The failed call, all pending appends, and every later call to `append` or
 * `saveSnapshot` reject with a `StorageError`, and nothing is acknowledged any more.
 *
 * A shortage that leaves no record in doubt, such as of file descriptors, need not poison the storage. `append` may wait for its end, but only until
 * `close` is called. `saveSnapshot` and all reads may reject with a `StorageError` that has `isTransient`. The storage reports the
 * shortage to `onTrouble`, and the node keeps running.
 */
export interface Storage {
  /** Identifies the storage in reports to an operator, for example by its directory. */
  readonly name?: string;
  /**
   * The longest time that the storage has recently waited for libuv's thread pool, in milliseconds. `health()` uses it to distinguish a busy
   * pool from a slow disk.
   */
  readonly poolWaitMs?: number;
  /**
   * Set while appends wait for the end of a shortage. The node then reports this instead of a slow disk. `lack` completes the words "a lack of".
   * Clients may see both texts.
   */
  readonly shortage?: { readonly lack: string; readonly remedy: string } | undefined;
  /** Set while less than the storage's reserve is free. The node then reports the problem `diskNearlyFull`, and stores snapshots sooner. */
  readonly lowSpace?: LowSpace | undefined;
  /**
   * Called before `open` by a caller that may still refuse the content. The storage then postpones all repairs until the first call of `append` or
   * `saveSnapshot`. If it is closed before such a call, it leaves everything as it found it. The content is not known to be durable
   * until the first such call resolves, so the caller must await at least `append([])` before it acts on the content.
   */
  deferChanges?(): void;
  /**
   * Called before `open` if the node uses the default codec. `formats` has the highest version that the node may use for each format of its
   * state. A storage can save these versions for a tool that changes the data while no node runs.
   */
  declareFormats?(formats: Readonly<Record<string, number>>): void;
  /**
   * Locks the storage and returns its content.
   *
   * @throws `StorageError` if the storage is already open, in this process or another one (`PAXAKOS_STORAGE_LOCKED`), or if any part of its
   * content except the end of the log is damaged (`PAXAKOS_STORAGE_CORRUPT`). Damage to records that the snapshot has replaced causes no
   * error. It only raises `retainedFrom`, at the latest when a `read` finds it and rejects.
   */
  open(): Promise<StoredLog>;
  /**
   * Resolves when these records and all earlier ones are durable. Keeps the order of the records. Appends made in the same turn of the
   * event loop share one sync.
   */
  append(records: readonly LogRecord[]): Promise<void>;
  /**
   * Consumes and stores the snapshot, and resolves once it is durable. Appends continue in the meantime. The snapshot replaces every record
   * that was appended before this call. The storage may drop these records, except those for the most recent rounds up to `snapshot.round`.
   * Each storage decides how many rounds it retains. A storage that is not durable may drop the records without reading the snapshot.
   *
   * If reading the snapshot throws, rejects with that error, and keeps the previous snapshot and all records. This does not count as a
   * storage failure. The same holds for a transient error, after which the node takes another snapshot. The next `open` may then return either the
   * previous snapshot or the rejected one, each with the records that it has not replaced.
   *
   * `hasPeers` is false if the node is the only member of its cluster, so that no other member can ask for retained rounds.
   */
  saveSnapshot(snapshot: Snapshot, cluster?: { readonly hasPeers: boolean }): Promise<void>;
  /** Opens the snapshot that was saved last. Resolves to `undefined` if the storage has none. */
  openSnapshot(): Promise<StoredSnapshot | undefined>;
  /** The first round from which `read` returns every record; 1 if no record has been dropped or damaged. */
  readonly retainedFrom: RoundNum;
  /** Returns every retained record that concerns one of these rounds, in append order. */
  read(rounds: RoundRange): AsyncIterable<Uint8Array>;
  /**
   * Sets the listener for a failure that the storage finds by itself, such as a deleted directory. The node then fails at once, and not only
   * at its next write. If the storage is already poisoned, calls the listener immediately.
   */
  onFailure?(listener: (error: StorageError) => void): void;
  /**
   * Sets the listener to which the storage reports trouble, and replaces any earlier one. If `open` has already found trouble, calls the
   * listener immediately.
   */
  onTrouble?(listener: (trouble: StorageTrouble) => void): void;
  /**
   * Sets or removes the listener for the progress of steps that can slow down startup. The listener is first called once `open` no longer waits for
   * another node to release the storage.
   */
  onProgress?(listener: ((progress: StorageProgress) => void) | undefined): void;
  /**
   * Stores a note under `name`, which consists of lower-case letters and hyphens. A note is a few bytes outside the log, which a power cut may lose
   * or damage. A failed write does not poison the storage. The node uses notes to remember which format versions the members can read. Without this
   * method, a restarted node forgets these versions for members that are offline.
   */
  writeNote?(name: string, bytes: Uint8Array): Promise<void>;
  /** Resolves to the note that was written last under this name, or to `undefined`. */
  readNote?(name: string): Promise<Uint8Array | undefined>;
  /** Called once the node has dealt with `isCopy`. From then on, the storage counts as the original. */
  acceptCopy?(): Promise<void>;
  /** Makes all appended records durable and releases the storage. Idempotent. */
  close(): Promise<void>;
}
