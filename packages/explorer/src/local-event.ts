import type { ClusterId, CoordNum, Message, RoundNum, Sender } from '@paxakos/core/contracts';
import type { IncarnationId } from '@paxakos/core/internal';
import type { DurableRecord, Origin } from '@paxakos/core/internal/protocol';
import type { LogSnapshot } from './log-state.ts';

/** Any event that can happen in a single process. */
export type LocalEvent =
  | { readonly type: 'deliver'; readonly sender: Sender; readonly message: Message }
  /** A message from another cluster arrives. */
  | { readonly type: 'stray'; readonly sender: Sender; readonly message: Message }
  | { readonly type: 'write' | 'crash' | 'lose' | 'start' | 'append' | 'snapshot' | 'wake' }
  /** Appends entries before the exploration begins. During that time, no message is lost, and all writes complete immediately. */
  | { readonly type: 'prepend'; readonly texts: readonly string[] }
  /** Exploration begins. */
  | { readonly type: 'begin' };

/** The parts of a node that survive a crash. */
export interface Disk {
  readonly incarnation: IncarnationId;
  readonly snapshot: LogSnapshot | undefined;
  readonly records: readonly DurableRecord[];
}

/** The information that a node starts a life with. */
export interface LifeStart {
  readonly disk: Disk | undefined;
  readonly origin: Origin;
  /** The sequence number of this life, starting at 1 for each node. */
  readonly life: number;
  /** The cluster that an operator tells the node to join. */
  readonly clusterId: ClusterId | undefined;
  /** The number of appends on the node so far. */
  readonly appended: number;
  /** The greatest coordination number under which this incarnation has voted. */
  readonly voted: CoordNum | undefined;
  /** True if the process is not running yet. */
  readonly isDormant: boolean;
  /** True once exploration has begun. */
  readonly isExplored: boolean;
}

/** Returns the information that a node starts its first life with. */
export function firstLifeStart(origin: Origin, clusterId: ClusterId | undefined): LifeStart {
  return {
    disk: undefined,
    origin,
    life: 1,
    clusterId,
    appended: 0,
    voted: undefined,
    isDormant: false,
    isExplored: false,
  };
}

/** A node's progress, which determines the messages that can still affect it. */
export interface Progress {
  readonly promised: CoordNum | undefined;
  /** The greatest coordination number that the node has durably promised. */
  readonly durablyPromised: CoordNum | undefined;
  readonly greatest: CoordNum | undefined;
  readonly committed: RoundNum;
  /** The coordination number under which the node bids or leads. */
  readonly bid: CoordNum | undefined;
}
