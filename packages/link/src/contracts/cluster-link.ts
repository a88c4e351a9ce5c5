import {
  type AnyLogEntry,
  type AppendOptions,
  type Clock,
  type Codec,
  type Commit,
  type CommunicatorTrouble,
  type DecorationProblem,
  isPaxakosError,
  type NodeId,
  type Random,
  type RoundNum,
} from '@paxakos/core/contracts';
import type { EntryDescription } from './client-service.ts';

/** The options of a query. */
export interface QueryOptions {
  /**
   * Every query sees all rounds that the client has seen. A `'linearizable'` query also sees every other committed entry. A `'waiting'`
   * query has no time limit, because its service may wait for a change.
   */
  readonly mode: 'stale' | 'linearizable' | 'waiting';
  /** If true, a `'waiting'` query also sees every committed entry. */
  readonly isLinearizable?: boolean;
  /** True if the service takes and returns bytes. Only a link that has `formatOf` supports this. */
  readonly isBinary?: boolean;
  /**
   * If true, the identical `'waiting'` queries of a client share one request. Each gets a copy of the answer, which is as
   * recent as a separate answer would be.
   */
  readonly isShared?: boolean;
  /** If true, no limit on watches refuses this `'waiting'` query. It is meant for the few queries on which the locks of a process depend. */
  readonly isVital?: boolean;
  /** Pass the same signal to all `'waiting'` queries of one watch. If a limit is reached, newer watches are then refused before this one. */
  readonly signal?: AbortSignal | undefined;
}

/** The connection of a client to the members of a cluster, or of a member to itself. */
export interface ClusterLink {
  readonly id: NodeId;
  readonly clock: Clock;
  readonly random: Random;
  readonly codec: Codec;
  /** Aborted when the client begins to stop, or when the member has stopped. */
  readonly signal: AbortSignal;
  /** Aborted when the calls of a client end, which is after the grace periods of its jobs. If it is absent, use `signal`. */
  readonly closed?: AbortSignal;
  /** Returns a function whose appends take effect at most once. They do not wait for the appends of other such functions. */
  createAppender(): (
    entry: AnyLogEntry,
    signal?: AbortSignal,
    description?: EntryDescription,
  ) => Promise<Commit<unknown>>;
  /**
   * Like `createAppender`, but the appends of the function take effect in the order of their calls, unless they have `ordered: false`.
   * Only a client's link has this method.
   */
  createOrderedAppender?(): (
    entry: AnyLogEntry,
    options: Pick<AppendOptions, 'signal' | 'ordered'>,
    description?: EntryDescription,
  ) => Promise<Commit<unknown>>;
  /** Resolves to the answer of a service, and to the round of the state from which the answer was read. */
  query<Value>(
    service: string,
    request: unknown,
    options: QueryOptions,
  ): Promise<{ readonly round: RoundNum; readonly value: Value }>;
  /** Resolves to true if more than half of the members say within `waitMs` that they serve clients. */
  canvass?(waitMs: number, signal: AbortSignal): Promise<boolean>;
  /** The measured time of a round trip to the current member, in milliseconds. */
  readonly roundTripMs?: number;
  /** Returns the highest version of a format that the current member reads; `undefined` if that is not known yet. */
  formatOf?(name: string): number | undefined;
  /** Calls `listener` if the client loses its cluster or its id, after the open calls have failed with this error. */
  onLoss?(listener: (error: Error) => void): void;
  /** The functions that the `health()` of a client asks for further problems. */
  readonly problems?: Set<() => DecorationProblem | undefined>;
  /** Emits a `trouble` event of the client. Its reason should be one sentence with the cause and the remedy. */
  reportTrouble?(trouble: CommunicatorTrouble): void;
}

/** Returns true if the error of a well-formed query says that the member lacks its service, because it has that feature off. */
export const lacksService = (error: unknown): boolean => isPaxakosError(error, 'PAXAKOS_INVALID');
