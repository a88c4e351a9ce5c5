// The JSON bodies that the routes accept. An unknown field is refused.
import type { Member, NodeId } from '@paxakos/core/contracts';

/** The body of `/api/members/remove` and `/api/members/promote`. */
export interface MemberRequest {
  readonly id: NodeId;
  /** Makes the change even if it is unsafe with the members that run now, for example because they would lose their majority. */
  readonly force?: boolean;
}

export interface AddMemberRequest {
  readonly member: Member;
  readonly force?: boolean;
}

export interface ReplaceMemberRequest extends MemberRequest, AddMemberRequest {}

export interface SetAddressRequest extends MemberRequest {
  readonly address: string;
}

export interface TransferRequest {
  /** By default, the first voter that is ready. */
  readonly to?: NodeId;
}

export interface ForceActiveRequest {
  /** The id of the answering node. If a load balancer sends the request to another node, that node refuses it. */
  readonly id: NodeId;
  /** Forces the node to vote even if a majority runs. */
  readonly force?: boolean;
}

export interface RevokeRequest {
  readonly name: string;
  /** The fencing token of one holder. By default, all holders lose the lock. */
  readonly token?: number;
}

export interface HoldRequest {
  readonly name: string;
  readonly waitMs?: number;
  readonly shared?: boolean;
  readonly limit?: number;
  readonly label?: string;
  /**
   * The node releases the lock this many milliseconds after the last renewal; 100 to 60,000.
   * @defaultValue 10,000
   */
  readonly ttlMs?: number;
  /** If true, any member can renew and release the lock, so it survives a stop of this node. Each renewal then needs a majority. */
  readonly portable?: boolean;
}

/** The body of `/api/locks/renew` and `/api/locks/release`. */
export interface HoldIdRequest {
  readonly hold: string;
  /** Must be true if the lock was requested with `portable`. */
  readonly portable?: boolean;
}

export interface MapDeleteRequest {
  readonly map: string;
  readonly key: string;
  /** The version that the key must have. */
  readonly if?: number;
}

export interface MapSetRequest extends Omit<MapDeleteRequest, 'if'> {
  readonly value: unknown;
  readonly if?: number | 'absent';
  readonly ttlMs?: number;
  readonly keepTtl?: boolean;
  /** Stores the value even if the node does not know the schema of the map. */
  readonly force?: boolean;
}

export type MapCheckSetRequest = Pick<MapSetRequest, 'map' | 'key' | 'value'>;

export interface MapDeletePrefixRequest {
  readonly map: string;
  /** `''` empties the map. */
  readonly prefix: string;
}

/** The body of `/api/map/import` and `/api/map/check-import`. */
export interface MapImportRequest extends Pick<MapSetRequest, 'map' | 'force'> {
  /** Up to 1,024 lines of an export. */
  readonly lines: readonly string[];
  /**
   * The number of the first of these lines in its file.
   * @defaultValue 1
   */
  readonly firstLine?: number;
  /** Leaves keys that exist as they are. */
  readonly keepExisting?: boolean;
  /** Counts each `expiresInMs` from now, and ignores the `expiresAt` of the same line. */
  readonly restartTtl?: boolean;
}

/** The body of `/api/maps/set-limits`. A limit that the request leaves out keeps its current value. */
export interface MapLimitsRequest {
  readonly keysMax?: number;
  readonly bytesMax?: number;
}

/** The body of `/api/jobs/cancel`, `/api/jobs/retry` and `/api/jobs/run-now`. */
export interface JobChangeRequest {
  readonly kind: string;
  readonly key: string;
  /** The version that the job must have. */
  readonly if?: number;
  /** For `/api/jobs/cancel`: spares the job if anyone but its own handler has planned or retried it after it had this version. */
  readonly unlessPlannedAfter?: number;
  /** For `/api/jobs/cancel`: the job must be in this state. */
  readonly state?: 'waiting' | 'running' | 'failed';
}

/** The body of `/api/jobs/retry-all`, `/api/jobs/cancel-all` and `/api/jobs/run-now-all`. */
export interface JobBatchRequest {
  readonly kind: string;
  /** For `/api/jobs/cancel-all`: the state of the jobs, by default `'failed'`. */
  readonly state?: 'waiting' | 'running' | 'failed';
  /** Selects the jobs of this group. */
  readonly group?: string;
  /** Selects the jobs whose keys begin with this text. It excludes `group`, and cannot cancel waiting jobs. */
  readonly prefix?: string;
  /** For `/api/jobs/cancel-all`, unless the jobs wait: the `latestVersion` of a list. Spares the jobs that have changed or failed since that list. */
  readonly versionMax?: number;
  /** The `after` of the previous answer. */
  readonly after?: string;
}

/** The body of `/api/jobs/pause` and `/api/jobs/resume`. */
export interface JobKindRequest {
  readonly kind: string;
}

export interface TriggerRequest {
  readonly name: string;
}
