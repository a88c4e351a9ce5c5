import type { NodeId, RoundNum } from './numbers.ts';
import type { Participation, Status, StorageStatus } from './status.ts';

/** The options of `node.health`. */
export interface HealthOptions {
  /**
   * The time to wait for the answers of the other members, in milliseconds.
   * @defaultValue 250, plus two measured round trips
   */
  readonly waitMs?: number;
  /** Adds `isVoting`, `isJoining`, `isCounted` and `committed` to each member. */
  readonly progress?: boolean;
}

/** Another member, as this node sees it. */
export interface MemberHealth {
  readonly id: NodeId;
  /** True if the member has answered this health check, and still has the storage (incarnation) that the log records for it. */
  readonly hasAnswered: boolean;
  /** True if the member has answered, and its vote counts in the next round. */
  readonly isVoting?: boolean;
  /** Set if the member is listed as a voter, but does not vote until it has caught up. */
  readonly isJoining?: true;
  /** Exists with `isJoining`. True if the member already counts towards the majority, as a voter that is down does. */
  readonly isCounted?: boolean;
  /** According to its last report, the member knows that every round up to this one is committed. */
  readonly committed?: RoundNum;
  /** The time since the last message from the member, or since this node started, in milliseconds. */
  readonly silentMs: number;
}

/** The error of a recent attempt to append or to read. */
export interface RecentError {
  readonly code: string;
  readonly message: string;
  readonly agoMs: number;
}

/**
 * The problems that a member also tells its clients. Decorations find most of them. `'statesDiffer'`: `verify` has found different states, and cannot tell which is right.
 * `'watchesFull'`: the member refuses further watches.
 * `'mapsNearlyFull'`: the maps use 80 % of a limit. `'migrationFailed'`: `migrate` of the member definition fails.
 * `'stateEdited'`: the application's code treats its stored data differently than before.
 * `'workOverdue'`: no process takes a job or a tick that is due.
 * `'jobsFailed'`: jobs have failed for good. `'jobsReplaced'`: new plans abort each run of a job. `'jobsPaused'`: a kind of job is paused.
 * `'jobsHanging'`: a run goes on after its job was cancelled or replaced. `'runsAbandoned'`: a handler still works after its run was given up.
 * `'loopEnded'`: the function of a `poll` or a `dueTimer` has thrown in its last call.
 * `'snapshotsFailing'`: the latest snapshot has failed, so the log keeps growing. `'diskNearlyFull'`: less than the storage's reserve is free.
 * `'runsHanging'`: a run of a schedule is overdue. `'runsFailing'`: the latest run of a schedule has failed.
 * `'copiesDiffer'`: `verify` discards each state that the member fetches. `'clockWrong'`: the member's clock differs from those of the majority.
 * `'stateIncomplete'`: `freeze` or `thaw` forgets a part of the state.
 */
export type DecorationProblemCode =
  | 'appendsWaiting'
  | 'clockWrong'
  | 'copiesDiffer'
  | 'diskNearlyFull'
  | 'jobsFailed'
  | 'jobsHanging'
  | 'jobsPaused'
  | 'jobsReplaced'
  | 'loopEnded'
  | 'mapsNearlyFull'
  | 'migrationFailed'
  | 'runsAbandoned'
  | 'runsFailing'
  | 'runsHanging'
  | 'snapshotsFailing'
  | 'stateEdited'
  | 'stateIncomplete'
  | 'statesDiffer'
  | 'watchesFull'
  | 'workOverdue';

/** The kind of a problem. `'memberDown'` and the codes that follow it in this list do not keep the node from serving any call. */
export type HealthProblemCode =
  | 'failed'
  | 'stopped'
  | 'disoriented'
  /** The node needs a snapshot, because no member retains the entries that it lacks. */
  | 'stranded'
  | 'handlerThrew'
  | 'outdated'
  | 'notMember'
  | 'slowStorage'
  | 'unfounded'
  | 'unjoined'
  | 'occupied'
  | 'noMajority'
  | 'abstained'
  | 'notVoting'
  | 'voterBehind'
  /** The members that are needed for a majority answer health checks, but their votes do not arrive. */
  | 'noVotes'
  | DecorationProblemCode
  | 'memberDown'
  /** Another member needs a snapshot, and this node has no `catchUp` to serve one. */
  | 'memberStranded'
  /** Another member is listed as a voter, but does not vote yet: it is catching up, cannot apply the log, or does not answer. */
  | 'memberJoining'
  /** Another member cannot read what this release writes, because its release is too old. */
  | 'memberTooOld'
  /** Committed entries cannot be applied because an earlier round is undecided, and this node has no `autofill` decoration to fill that round. */
  | 'gapOpen'
  | 'slowDisk'
  | 'slowNetwork'
  | 'blockedLoop'
  | 'busyPool';

/** A problem of a node or its cluster. The code is stable, but the texts may change in any release. */
export interface HealthProblem {
  readonly code: HealthProblemCode;
  readonly message: string;
  readonly remedy: string;
}

/** A problem that a decoration adds to the health of its node, and of the clients that use this node. */
export interface DecorationProblem extends HealthProblem {
  readonly code: DecorationProblemCode;
  /** If true, the node stays healthy. */
  readonly isTolerated?: boolean;
}

/** The condition of a node and its cluster. It is plain data, so a status page can return it as JSON. */
export interface Health {
  /** True if this node can serve appends and linearizable reads: it has no problem, apart from slowness and a minority that is down. */
  readonly isHealthy: boolean;
  /** The problems of this node and its cluster, one sentence each. */
  readonly problems: readonly string[];
  /** The same problems, with their codes and remedies. */
  readonly details: readonly HealthProblem[];
  readonly status: Status;
  readonly participation: Participation;
  readonly isFounded: boolean;
  /** The founders that this node has not heard from yet. */
  readonly waitingFor: readonly NodeId[];
  /** True if a majority of the voters has answered this check. This node counts if it votes. */
  readonly hasQuorum: boolean;
  /** The node that last led, as in `node.leader`. */
  readonly leader: NodeId | undefined;
  readonly members: readonly MemberHealth[];
  /** The last round that this node has applied. */
  readonly round: RoundNum;
  /** The number of rounds that some member knows to be committed, and that this node has not applied yet. */
  readonly lagRounds: number;
  readonly storage: StorageStatus;
  /** The number of appends that are waiting for a result on this node, without those that it has sent to another node. */
  readonly queuedAppends: number;
  /** The last error with each code, the latest first. */
  readonly lastErrors: readonly RecentError[];
}
