import type { LogEntry } from '@paxakos/core/contracts';
import type { KeySpan } from './key-span.ts';

/** Requires a key to have this version. Version 0 means that the map does not contain the key. */
export interface MapCondition {
  readonly map: string;
  readonly key: string;
  readonly version: number;
}

/** Sets a key, or deletes it if there is no value. */
export interface MapOperation {
  readonly map: string;
  readonly key: string;
  /** The value, encoded by the application's codec. */
  readonly value?: Uint8Array;
  /** The time after which the key expires unless it changes, in milliseconds. */
  readonly ttlMs?: number;
}

/** An operation that took effect. Each change has a version of its own, and later changes have greater versions. */
export interface MapChange extends MapOperation {
  readonly version: number;
}

/** The result of a transaction. */
export type MapOutcome =
  /** Every operation took effect. `version` is the version of the last change. */
  | { readonly type: 'committed'; readonly version: number }
  /** Nothing changed, because a condition is not met. `condition` is its index, and `version` the version of the key. */
  | { readonly type: 'conflict'; readonly condition: number; readonly version: number }
  /** Nothing changed, because the new values would exceed a limit. */
  | { readonly type: 'full' }
  /** Nothing changed, because the entry is malformed. */
  | { readonly type: 'void' };

/**
 * Applies all operations if every condition is met, and none otherwise. An entry can contain up to 1,024 operations totalling 2 MiB, each
 * on a different key.
 */
export type TransactEntry = LogEntry<
  'map/transact',
  {
    /** The version of the entry's format; 1 if it is absent. */
    readonly version?: 1;
    readonly conditions: readonly MapCondition[];
    readonly operations: readonly MapOperation[];
  },
  MapOutcome
>;

/**
 * Deletes up to 1,024 keys, skipping any whose version no longer matches the one listed. The outcome is the number of deleted keys. Nodes append
 * this entry when keys have expired. The listed version is that of the change which started the time to live, so a key that is often changed with
 * `keepTtl` still expires.
 */
export type ExpireEntry = LogEntry<
  'map/expire',
  { readonly version?: 1; readonly keys: readonly MapCondition[] },
  number
>;

/** The log entries that change maps. */
export type MapEntry = TransactEntry | ExpireEntry;

/** A key and the value that its last change set. */
export interface MapItem extends MapChange {
  readonly value: Uint8Array;
}

export type Transaction = Pick<TransactEntry, 'conditions' | 'operations'>;

/** Version 2 of the format `maps` adds the entries below, and only the library appends them. */
export const batchVersion = 2;
/** Version 3 adds the `step` of a call. */
export const stepVersion = 3;
/** Version 4 adds `keepTtl` and `LimitsChange`, and gives the library's maps their own quota. */
export const limitsVersion = 4;
/** Version 5 adds `follows`: a condition can refer to the change of an earlier call in the same batch. */
export const chainVersion = 5;
/** Version 6 adds `jobsMap`, and gives jobs and finished dates their own quota. */
export const jobsVersion = 6;
/**
 * Version 8 adds `RunStart`, `RunEnd`, conditions on ranges and the limits of single maps, and stores pages as bytes. There is no version 7.
 */
export const runsVersion = 8;
/** Version 9 adds `KindPause` and the groups of jobs, and lets a `RunStart` come with conditions and operations. */
export const kindsVersion = 9;
/** Version 10 adds the cluster's time to batches and ticks, the cursor of a `PrefixDeletion`, and binary values. */
export const datesVersion = 10;
/** Version 10 also has wider limits: more keys by default, and more data in the job of a handler. */
export const wideLimitsVersion = 10;
/** Version 11 adds `keepsBody`, and gives the `plan` of a handler the rules of any other `plan`. */
export const headsVersion = 11;
/** The highest version of the format `maps`. */
export const mapsVersion = 11;

export const schedulesMap = 'paxakos/schedules';
export const jobsMap = 'paxakos/jobs';

/** A condition of a batch. */
export interface CallCondition extends MapCondition {
  /**
   * Refers to the call this many positions earlier in the batch: the key must still be as that call left it. `version` is then 1 if that call sets
   * the key, and 0 if it deletes it.
   */
  readonly follows?: number;
  /**
   * Makes this a condition on a range. Among the keys with the prefix `key`, this span must contain exactly `count` keys, and none with a version
   * greater than `version`.
   */
  readonly range?: KeySpan & { readonly count: number };
}

/**
 * An operation of a batch. With `keepTtl`, a key that has a time to live keeps its deadline, and `ttlMs` applies only to a key that is new or has
 * no deadline.
 */
export interface CallOperation extends MapOperation {
  readonly keepTtl?: boolean;
  /** True if `value` is only the head of a job, which keeps its body (see `job-value.ts`). */
  readonly keepsBody?: boolean;
}

/** Adds `by` to the number in a key. Without `ttlMs`, the key's present `ttlMs` applies. */
export interface Increment {
  readonly kind: 'increment';
  readonly map: string;
  readonly key: string;
  readonly by: number;
  readonly ttlMs: number | undefined;
  readonly keepTtl?: boolean;
}

/** Sets the limits of the maps. A limit of 0 stays as it is. */
export interface LimitsChange {
  readonly kind: 'limits';
  readonly keysMax: number;
  readonly bytesMax: number;
  /** Also gives jobs and finished dates their own quota. */
  readonly addsJobQuota?: boolean;
  /** Sets the limits of this map alone. */
  readonly map?: string;
}

/** The keys that a deletion has yet to visit, both bounds excluded, and the end from which it goes on. */
export interface DeletionCursor {
  readonly after: string;
  readonly before: string | undefined;
  readonly reverse: boolean;
}

/** Deletes the first 1,024 keys that begin with `key`. Unless `upTo` is 0, keys with a greater version remain. Only stored entries set `upTo`. */
export interface PrefixDeletion {
  readonly kind: 'prefix';
  readonly map: string;
  readonly key: string;
  readonly upTo: number;
  readonly cursor?: DeletionCursor;
}

/** The step that makes a transaction take part in the `TransactionQueue`. `place` is the number of its process in that queue, or 0 for none. */
export interface Turn {
  readonly kind: 'turn';
  readonly place: number;
  /** The place to remove from the queue, because its process seems to be dead; 0 for none. */
  readonly skip: number;
  /**
   * `'wait'` asks for a place in the queue if the transaction meets a conflict. `'stay'` also asks for a place at the end of the queue if it
   * commits.
   */
  readonly wish: 'none' | 'wait' | 'stay';
}

/** Names a run of the job with the stored key `key`. The process of the run holds the lock `lock` with the token `holder`. */
export interface RunOwner {
  readonly key: string;
  readonly lock: string;
  readonly holder: number;
}

/** Begins a run if the job has `version` and no other run. The job's new value is `head`, then the digits of the run's token, then `tail`. */
export interface RunStart extends RunOwner, Pick<CallOperation, 'keepsBody'> {
  readonly kind: 'start';
  readonly version: number;
  readonly head: Uint8Array;
  readonly tail: Uint8Array;
}

/** Ends a run, also if the transaction of its call meets a conflict. The token 0 stands for any run of the holder. */
export interface RunEnd extends Omit<RunOwner, 'lock'> {
  readonly kind: 'end';
  readonly token: number;
}

/** Pauses or resumes the kind of jobs `name`. */
export interface KindPause {
  readonly kind: 'pause';
  readonly name: string;
  readonly isPaused: boolean;
}

/** One call of a batch. Only the steps `turn`, `start` and `end` can be combined with conditions and operations. */
export interface MapCall extends Transaction {
  readonly conditions: readonly CallCondition[];
  readonly operations: readonly CallOperation[];
  readonly step?: Increment | PrefixDeletion | Turn | LimitsChange | RunStart | RunEnd | KindPause;
}

export type CallOutcome = (MapOutcome | { readonly type: 'refused' | 'noNumber' | 'overflow' }) & {
  /** The sum of an increment, the number of keys that a prefix deletion has deleted, or the token of a run. */
  readonly count?: number;
  /** The last key that a deletion with a cursor has deleted. */
  readonly lastKey?: string;
  /** The place in the `TransactionQueue` that the transaction holds now. */
  readonly place?: number;
  /** The earlier place in the queue that the transaction must wait for. The conflict is then artificial, and always names the first condition. */
  readonly ahead?: number;
  /** For a `full` outcome: the position in the call, counted from 1, of an operation whose map has reached its own limit. */
  readonly limited?: number;
};

/** Carries out several transactions in order, each with its own outcome. `map-batch.ts` defines the bytes. */
export type BatchEntry = LogEntry<'map/batch', { readonly bytes: Uint8Array }, Uint8Array>;

/** While the maps have no dates, this tick advances the log's clock (`KeyLifetimes.elapsedMs`) from `from` to `to`. */
export interface ElapsedTick {
  readonly version: 2;
  readonly from: number;
  readonly to: number;
}

/**
 * Dates the keys that have no deadline, up to the version `upTo`: they were set before the cluster's time `time`. The first such tick also ties the
 * log's clock, which must still show `from`, to that time.
 */
export interface DateTick {
  readonly version: 10;
  readonly from: number;
  readonly time: number;
  readonly upTo: number;
}

export type TickEntry = LogEntry<'map/tick', ElapsedTick | DateTick, void>;
