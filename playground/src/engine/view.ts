// What the page draws. Each value is recorded while the run advances, and never changes afterwards, except that a note gets its result.
import type { CatchUpProgress } from '@paxakos/catch-up';
import type { Participation, RoundRange, Status } from '@paxakos/core';
import type { Check } from '@paxakos/verify';
import type { NodeId, Settings } from './settings.ts';

/** An entry of the log. `text` describes it, such as `+3` or `lease/take`. */
export interface EntryView {
  readonly kind: 'add' | 'noop' | 'lock' | 'map' | 'members';
  readonly text: string;
}

/** The log of one node. */
export interface LogView {
  readonly applied: number;
  /** The round of the last snapshot that the node has installed; 0 if there is none. */
  readonly installed: number;
  /** The rounds above `applied` whose entry the node has. */
  readonly open: ReadonlyMap<number, { readonly entry: EntryView; readonly isCommitted: boolean }>;
  readonly gaps: readonly RoundRange[];
}

/** The part of a node's state that the application looks at. */
export interface StateView {
  readonly total: number;
  readonly lock: { readonly holder: string; readonly token: number } | undefined;
  readonly elected: string | undefined;
  /** True if the state differs from the one that follows from the log. The node itself cannot know this. */
  readonly isCorrupted: boolean;
}

/** What the worker on a node knows about its lock. A paused worker does not notice that `until` has passed. */
export type LockView = 'waiting' | { readonly token: number; readonly until: number };

export interface NodeView {
  readonly id: NodeId;
  readonly process: 'starting' | 'up' | 'paused' | 'stopping' | 'stopped' | 'killed' | 'wiped';
  readonly log: LogView;
  /** The following properties are absent while the process does not run. */
  readonly status?: Status;
  readonly isBidding?: boolean;
  readonly participation?: Participation;
  readonly leader?: string | undefined;
  readonly state?: StateView | undefined;
  readonly lock?: LockView | undefined;
  /** The node to which this one has delegated appends that are not answered yet. */
  readonly delegatee?: string | undefined;
  /** The time at which the master lease of this node ends. */
  readonly leaseUntil?: number | undefined;
  readonly catchUp?: CatchUpProgress | 'searching' | undefined;
  readonly check?: (Pick<Check, 'type' | 'round'> & { readonly at: number }) | undefined;
}

export interface Write {
  readonly from: NodeId;
  readonly token: number;
  readonly at: number;
}

/** The resource that the lock protects. It is not a part of the cluster. */
export interface DatabaseView {
  /** The last write that it has accepted, which has the highest token so far, and the last one that it has refused. */
  readonly accepted: Write;
  readonly refused: Write | undefined;
}

/** One call of the scheduled job. `tick` is the time at which it was due. */
export interface JobRun {
  readonly node: NodeId;
  readonly tick: number;
  readonly attempt: number;
  readonly state: 'running' | 'done' | 'killed';
}

/** The cluster from the time `at` until the next moment. */
export interface Moment {
  readonly at: number;
  readonly nodes: readonly NodeView[];
  /** The members according to the committed log. */
  readonly members: readonly string[];
  readonly settings: Settings;
  /** The links that are cut, each as two ids in alphabetical order, such as `ac`. */
  readonly cuts: readonly string[];
  readonly database: DatabaseView | undefined;
  /** The latest runs of the scheduled job, the oldest first. */
  readonly jobRuns: readonly JobRun[];
  /** The snapshot that the user has taken last. */
  readonly snapshot: { readonly from: NodeId; readonly round: number } | undefined;
  readonly violation: string | undefined;
  /** A hash of everything that has happened so far. */
  readonly fingerprint: string;
}

export type FlightKind =
  | 'bid'
  | 'proposal'
  | 'yes'
  | 'no'
  | 'abstention'
  | 'commit'
  | 'request'
  | 'question'
  | 'snapshot'
  | 'digest'
  | 'write'
  | 'heartbeat'
  | 'support'
  | 'other';

/** A frame on its way. A lost frame ends halfway. */
export interface Flight {
  readonly id: number;
  readonly from: string;
  readonly to: string;
  readonly kind: FlightKind;
  readonly label: string;
  readonly at: number;
  readonly endsAt: number;
  readonly isLost: boolean;
}

export interface Result {
  readonly at: number;
  readonly text: string;
  readonly isError: boolean;
}

/** A line of the journal: an action of the user, a call that the user or the steady load has made, or something that a node reports. */
export interface Note {
  readonly id: number;
  readonly at: number;
  readonly kind: 'action' | 'call' | 'load' | 'event' | 'warning';
  readonly who: string;
  readonly text: string;
  result?: Result;
}

export const linkName = (one: string, other: string): string => (one < other ? one + other : other + one);

export const isRunning = ({ process }: NodeView): boolean => !['stopped', 'killed', 'wiped'].includes(process);

export const corruptedIds = ({ nodes }: Moment): NodeId[] =>
  nodes.filter(({ state }) => state?.isCorrupted).map(({ id }) => id);

/** Returns the node that leads and has got furthest. A paused or cut-off node may wrongly believe that it still leads. */
export function leaderOf({ nodes }: Moment): NodeView | undefined {
  const leading = nodes.filter(({ process, status }) => process === 'up' && status === 'leading');
  return leading.toSorted((one, other) => other.log.applied - one.log.applied)[0];
}
