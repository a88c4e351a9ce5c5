// The JSON that the routes return. Later releases may add fields, and new types of lines to the streams, so a client must ignore unknown ones.
import type { HoldingClaim, KeyValue, ListedItem, LockStatus, PresenceGroup } from '@paxakos/coordination';
import type { VersionStatus } from '@paxakos/coordination/internal';
import type { Member, NodeId, Status } from '@paxakos/core/contracts';
import type { JobKindStatus, JobStatus, RunResult, ScheduleStatus } from '@paxakos/schedules';

/** A problem. Its code is stable, but its texts may change in any release. */
export interface Problem {
  readonly code: string;
  readonly message: string;
  readonly remedy: string;
}

/** The body of each answer whose status is 400 or more, except those of the probes. */
export interface ErrorAnswer extends Problem {
  /** For a change: `'none'` if it will never take effect, and `'unknown'` if it still may. */
  readonly effect?: 'none' | 'unknown';
  /**
   * The `reason` of the library's error. For `PAXAKOS_LEASE_TIMEOUT`, `'held'` means that another caller has the lock, and rules out an outage. For
   * `PAXAKOS_ADMIN_TIMEOUT`, `'changeWaiting'` means that a change of the members has waited for a member.
   */
  readonly reason?: string;
  /** For `PAXAKOS_INVALID`: the field or option that is invalid. */
  readonly option?: string;
}

/** The answer of `/livez` and `/readyz`, if the request accepts JSON. */
export interface ProbeAnswer {
  readonly isOk: boolean;
  readonly checks: readonly { readonly name: string; readonly isOk: boolean; readonly message?: string }[];
  /** The causes of delays, if there are any. A warning does not make the probe fail. */
  readonly warnings?: readonly Problem[];
}

/**
 * One of the processes that call `startReplica` with the same data directory. One of them, the host, runs the member, and another may take over.
 */
export interface ProcessStatus {
  readonly pid: number | null;
  readonly hostname: string | null;
  readonly role: 'host' | 'heir' | 'reserve' | 'loading' | 'resting' | 'unfit' | 'failed' | 'unknown';
  /** The version of its package `paxakos`. */
  readonly release: string | null;
  /** The `version` that the process has passed to `defineMember`; `null` if the application defines no state of its own. */
  readonly version: number | null;
  /** What the code of this process lacks to apply the rest of the log, such as `the type "fee"`. */
  readonly lacks: string | null;
}

/** A node, as it sees itself. */
export interface NodeStatus {
  readonly id: NodeId;
  readonly clusterId: string | null;
  readonly status: Status;
  readonly isVoting: boolean;
  readonly isStopping: boolean;
  /** True while the endpoint of this node removes, replaces or promotes a member. */
  readonly isChangingMembers: boolean;
  /** The members for which a change on this node waits before it is made. Absent if there are none. */
  readonly awaitedMembers?: readonly NodeId[];
  readonly hasMajority: boolean;
  /** The node that last led. It may have stopped since then. */
  readonly leader: NodeId | null;
  readonly appliedRound: number;
  /** The number of rounds that some member knows to be committed, and that this node has not applied. */
  readonly lagRounds: number;
  /** The members that have just answered this node directly, and not through a third member. */
  readonly hears: readonly NodeId[];
  /** Exists if `startReplica` runs this member: up to 128 processes that share its directory. The process that runs the member comes first. */
  readonly processes?: readonly ProcessStatus[];
  /** The first kinds of jobs that have a worker on this node, or on its replicas and clients. Absent if there are none. */
  readonly handledKinds?: readonly string[];
  readonly problems: readonly Problem[];
}

/** A member, as the answering node sees it. */
export interface MemberStatus {
  readonly id: NodeId;
  readonly address: string | null;
  readonly role: 'leader' | 'follower' | 'learner';
  readonly isReachable: boolean;
  /** True if the member is reachable, and its vote counts now. */
  readonly isVoting: boolean;
  /** True if the member counts towards the majority, even if it is down or has not caught up. */
  readonly isCounted: boolean;
  /** True if the member has a usable state, and lags by at most `concurrency` rounds, which is the number of rounds that may be open at once. */
  readonly isCaughtUp: boolean;
  /** True if this member can stop safely: the others that vote, have caught up and reach each other are still a majority. */
  readonly canStop: boolean;
  /** `null` if the member is unreachable, or runs without `admin`. */
  readonly status: Status | null;
  /** `null` if the member is unreachable. For a member without `admin`, this is the last round that it knows to be committed. */
  readonly appliedRound: number | null;
  readonly lagRounds: number | null;
  /** The milliseconds since the last message from this member. If none has arrived, the milliseconds since the answering node started. */
  readonly silentMs: number;
  /** The same as `processes` in the `NodeStatus` of this member. */
  readonly processes?: readonly ProcessStatus[];
  readonly problems: readonly Problem[];
}

/** Says whether an answer may be out of date. */
export interface Freshness {
  /** True if no majority has confirmed the answer. It then shows only what the answering node knows, which may be old. */
  readonly isStale: boolean;
}

/** All members, as one node sees them. */
export interface ClusterStatus extends Freshness {
  /** The answering node. */
  readonly node: NodeId;
  readonly clusterId: string | null;
  /** `null` if no reachable member leads, or if there is no majority. */
  readonly leader: NodeId | null;
  readonly hasMajority: boolean;
  /** The number of further voters that may fail before the cluster stops; 0 without a majority. */
  readonly canLose: number;
  readonly members: readonly MemberStatus[];
  /** The progress of an upgrade of the application's state. Exists if the answering node's `defineMember` has a state and a version above 1. */
  readonly version?: VersionStatus;
  /** The problems that the answering node sees. */
  readonly problems: readonly Problem[];
}

export interface CanStopAnswer {
  readonly id: NodeId;
  readonly canStop: boolean;
  readonly reason: string;
}

export interface MembersAnswer extends Freshness {
  readonly members: readonly Member[];
  /** A warning for each member that has no address, although the bus needs one. Absent if there are none. */
  readonly warnings?: readonly Problem[];
}

export interface TransferAnswer {
  readonly leader: NodeId;
}

/** For the next page, pass the last name or key as `after`. */
export interface Page extends Freshness {
  readonly hasMore: boolean;
}

export interface LocksAnswer extends Page {
  readonly locks: readonly LockStatus[];
}

export interface RevokeAnswer {
  readonly revoked: readonly HoldingClaim[];
}

export interface ElectionsAnswer extends Page {
  /** The holder is the elected process, and the waiters are the candidates. */
  readonly elections: readonly LockStatus[];
}

export interface PresenceAnswer extends Page {
  readonly groups: readonly PresenceGroup[];
}

export interface SchedulesAnswer {
  readonly schedules: readonly ScheduleStatus[];
}

/** Overdue schedules come first. */
export interface ScheduleSummaries extends SchedulesAnswer, Page {
  /** The runs of each schedule, in the same order. */
  readonly histories: readonly HistoryAnswer['runs'][];
  /** The name of the lock that each run in progress holds, by the token of the run. Revoking that lock ends the run. */
  readonly runLocks: Readonly<Record<number, string>>;
}

export interface RemoveScheduleAnswer {
  /** False if the schedule did not exist. */
  readonly isRemoved: boolean;
}

export interface HistoryAnswer {
  /** The latest run comes first. */
  readonly runs: readonly RunResult[];
}

export interface JobKindsAnswer {
  readonly kinds: readonly JobKindStatus[];
}

export interface JobsAnswer extends Page {
  readonly jobs: readonly JobStatus[];
  /** Each job that changes after this answer gets a greater version than this one. */
  readonly latestVersion: number;
}

export interface JobAnswer {
  readonly job: JobStatus | null;
}

export interface JobChangeAnswer {
  /** False if the job did not exist, or had another version than `if`. Also false for `retry` if the job has not failed, and for `run-now` if it waits for no date or backoff. */
  readonly isChanged: boolean;
}

/** The answer of `/api/jobs/retry-all`, `/api/jobs/cancel-all` and `/api/jobs/run-now-all`, which take up to 1,000 jobs. */
export interface JobBatchAnswer {
  /** The number of jobs that have changed. */
  readonly count: number;
  /** The `after` for the next request, or `null` if no further job is in that state. Pass it on unchanged: it need not be a key. */
  readonly after: string | null;
  /** Present only if some jobs cannot be retried, for example because their plan is invalid: their number, and the reason for one of them. */
  readonly refusedCount?: number;
  readonly refusal?: string;
}

export interface JobPauseAnswer {
  readonly isPaused: boolean;
}

export interface JobSummaries extends Page {
  /**
   * The kinds that have jobs, a worker or a pause. Overdue kinds come first, then paused ones, then those with failed jobs. With the token, `first`
   * has up to five running and five failed jobs for each of the first ten kinds.
   */
  readonly kinds: readonly (JobKindStatus & { readonly first: readonly Omit<JobStatus, 'data'>[] })[];
}

export interface MapsAnswer {
  readonly maps: readonly string[];
}

export interface MapSummary {
  readonly name: string;
  readonly keyCount: number;
  /** Exists if the map has limits of its own. */
  readonly limits?: MapLimitsAnswer;
  /** The number of unexpired values that the answering node, its replicas and its clients have evicted since the node started. Absent if 0. */
  readonly evictedCount?: number;
  /** The first five keys, or none without the token. A value of more than 256 bytes is left out. */
  readonly first: readonly { readonly key: string; readonly valueBytes: number; readonly value?: unknown }[];
}

export interface MapSummaries extends Page {
  readonly maps: readonly MapSummary[];
}

/** A key with its value as it is stored. */
export interface ShownKey extends KeyValue<unknown> {
  /** The whole milliseconds until the key expires, at least 1. Absent if the key is permanent. */
  readonly expiresInMs?: number;
  /** Exists if the stored value has types that JSON lacks, such as bytes. Writing `value` back would change them. */
  readonly isConverted?: true;
}

export interface MapGetAnswer extends Freshness {
  readonly item: ShownKey | null;
}

export interface MapListAnswer extends Page {
  readonly items: readonly ShownKey[];
}

export interface MapDeletePrefixAnswer {
  readonly count: number;
}

/** A page of an export. */
export interface MapExportAnswer extends Freshness {
  /** One JSON text for each key, without a line end. */
  readonly lines: readonly string[];
  /** Exists if there are more keys. Pass it as `cursor`. */
  readonly cursor?: string;
}

/** What the import of one line would do. */
export interface CheckedLine {
  readonly line: number;
  readonly key: string;
  readonly isNew: boolean;
  /** The number of bytes by which the map would grow, counted as for its limits. */
  readonly addedBytes: number;
  /** Exists if the schema of the map would store another value. */
  readonly isChanged?: true;
  /** Exists if that value would lack or replace a part of the line's value, and not only add fields to it. */
  readonly isConverted?: true;
}

/** A warning about lines of an import that are valid, but probably mistakes. */
export interface LineWarning {
  /** `undated`: a time to live comes without `expiresAt`. */
  readonly code: 'undated';
  /** The cause and the remedy for the first line that has this warning. `line` is the number of that line. */
  readonly message: string;
  readonly line: number;
  /** The number of lines of the request that have a warning with this `code`. */
  readonly count: number;
}

/** What `/api/map/check-import` and `/api/map/import` report about the lines of a request. */
export interface ImportNotes {
  /** The number of lines that are skipped, because their `expiresAt` has passed. */
  readonly expiredCount: number;
  readonly warnings: readonly LineWarning[];
}

export interface MapCheckImportAnswer extends ImportNotes {
  /** An item for each line that is neither empty nor expired. */
  readonly keys: readonly CheckedLine[];
  /** Exists if the node cannot check the values, so that the import needs `force`. */
  readonly needsForce?: true;
}

export interface MapImportAnswer extends ImportNotes {
  /** The number of keys that were set. `keptCount` is the number of existing keys that `keepExisting` has left unchanged. */
  readonly setCount: number;
  readonly keptCount: number;
}

/** The limits of all maps of the application together, and how much of them is in use. */
export interface MapLimitsAnswer {
  readonly keysMax: number;
  readonly bytesMax: number;
  readonly keyCount: number;
  readonly bytes: number;
  /**
   * Two quotas that are separate from that of the maps. `schedules` covers the records of schedules. `jobs` covers jobs, and the records of finished
   * one-time schedules. Each is absent until it is used.
   */
  readonly schedules?: MapLimitsAnswer;
  readonly jobs?: MapLimitsAnswer;
  /** The maps that have limits of their own, by name. */
  readonly maps?: Readonly<Record<string, MapLimitsAnswer>>;
}

export interface SetLimitsAnswer extends MapLimitsAnswer {
  /** A warning for each map whose own limits now let it use up the quota that all maps share. Absent if there are none. */
  readonly warnings?: readonly Problem[];
}

export interface MapSetAnswer {
  readonly version: number;
  /** Present only if the request has removed the expiry of a key: the milliseconds that the key had left until then. */
  readonly formerExpiresInMs?: number;
}

/** What `/api/map/set` would store. */
export interface MapCheckSetAnswer {
  /** True if the schema of the map would store another value than the given one. */
  readonly isChanged: boolean;
  /** False if the node knows neither the schema of the map, nor that the map has none. */
  readonly isChecked: boolean;
  readonly value: unknown;
}

/** A warning or an error of the answering node. The message ends with the remedy. */
export interface RecentProblem {
  readonly agoMs: number;
  readonly level: 'warn' | 'error';
  readonly code: string;
  readonly message: string;
}

/** All that the status page shows. A part, such as `locks`, is `null` if the node runs without that feature, or if the part cannot be read now. */
export interface Overview {
  readonly cluster: ClusterStatus;
  /** The `cluster` option of the node. */
  readonly clusterName: string;
  /** Which of these four features the node runs. Whether it has maps shows in the field `maps` instead. */
  readonly parts: readonly ('locks' | 'elections' | 'schedules' | 'presence')[];
  /** The locks of the application, those with waiters and old ones first. Those that elections and schedules use internally are left out. */
  readonly locks: LocksAnswer | null;
  readonly elections: ElectionsAnswer | null;
  readonly schedules: ScheduleSummaries | null;
  /** Absent if schedules are off. */
  readonly jobs?: JobSummaries | null;
  readonly presence: PresenceAnswer | null;
  /** Absent if the node runs without maps. */
  readonly maps?: MapSummaries | null;
  /** The latest first. */
  readonly recentProblems: readonly RecentProblem[];
  /** The labels of the replicas and clients with a generated id that have recently held a lock or run a job, by that id. */
  readonly labels: Readonly<Record<NodeId, string | undefined>>;
  /** True if the request had the token. */
  readonly showsValues: boolean;
  /** The time on the clock of the answering node, as an ISO 8601 string. */
  readonly now: string;
}

/** The lines that any stream can have. `alive` comes once a second, and `error` ends the stream. */
export type StreamLine = ({ readonly type: 'alive' } & Freshness) | ({ readonly type: 'error' } & ErrorAnswer);

/** A line of `/api/map/watch`. A deleted key has no `value`. */
export type WatchLine =
  StreamLine | { readonly type: 'change'; readonly key: string; readonly value?: unknown; readonly version: number };

/**
 * A line of the stream of `/api/locks/hold`. `released` is the last line. If the stream ends in any other way, the lock is lost, unless it was
 * requested with `portable`.
 */
export type HoldLine =
  | StreamLine
  | { readonly type: 'waiting'; readonly place: number }
  | { readonly type: 'held'; readonly hold: string; readonly token: number }
  | { readonly type: 'released' };

export interface RenewAnswer {
  /** The lock is held for this many milliseconds, counted from the moment at which the caller sent the request. */
  readonly validMs: number;
}

/** The recipes that the answering node runs. A recipe is a feature that is built on locks and maps, such as schedules. */
export interface RecipesAnswer {
  readonly recipes: readonly { readonly name: string; readonly hasListing: boolean }[];
}

/** A page of the items that a recipe (a feature built on locks and maps) lists for operators. Without the token, the items have no `value`. */
export interface RecipeListAnswer extends Pick<LocksAnswer, 'hasMore' | 'isStale'> {
  readonly items: readonly ListedItem[];
}

export interface QueryAnswer {
  /** The result of the query. JSON has no `undefined`, so that becomes `null`. */
  readonly result: unknown;
  readonly isStale: boolean;
}

export interface LogItem {
  readonly round: number;
  /** `'application'`, or the kind of a system entry: `'noop'`, `'rejoin'` or `'members'`. */
  readonly kind: string;
  /** Empty for a system entry. */
  readonly type: string;
  readonly bytes: number;
  /** The entry as it was appended. A system entry has none. */
  readonly entry?: object;
  /** The reason why `entry` is left out. */
  readonly problem?: string;
}

export interface LogAnswer {
  readonly entries: readonly LogItem[];
  /** The member has dropped the entries before this round. */
  readonly retainedFrom: number;
  /** The last round of the member's log. */
  readonly committed: number;
  readonly isStale: boolean;
}

/** The answer of `/api/maps/sizes`: the first 10,000 maps. */
export interface MapSizesAnswer {
  readonly maps: readonly { readonly name: string; readonly keyCount: number }[];
  readonly hasMore: boolean;
  readonly isStale: boolean;
}
