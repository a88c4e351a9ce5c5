import type { Message, NodeId } from '@paxakos/core/contracts';
import type { ReachabilityGoal } from './reachability-goal.ts';

/** Something that happens before the exploration begins. */
export interface SetupStep {
  readonly at: NodeId;
  readonly does: 'start' | 'append' | 'lose' | 'wake';
  /** The entries to append at the same time, separated by spaces. */
  readonly texts?: string;
  /**
   * The nodes that receive all messages of this step, in the order in which they were sent. Messages to other nodes are still in flight
   * when the exploration begins. Default: all nodes.
   */
  readonly reaches?: string;
}

/** A cluster small enough to explore every possible run. Each node id is a single letter. */
export interface ExploredWorld {
  readonly name: string;
  readonly founders: string;
  readonly concurrency: number;
  /** The nodes that are not founders. They start without any data, in one of the `before` steps. */
  readonly newcomers?: string;
  /**
   * The steps that happen after the founders have met, and before the exploration begins. No message is lost during these steps.
   */
  readonly before?: readonly SetupStep[];
  /**
   * Processes that may start at any time with a copy of a disk. The copy is taken when the exploration begins. For example, `C` runs with
   * `c`'s id and a copy of its disk. In such a world, messages about identity arrive immediately, because rule P15 depends on timely
   * answers.
   */
  readonly copies?: string;
  /**
   * The history of another cluster with the same name and the same ids. All its messages are still in flight when the exploration begins.
   */
  readonly strangers?: readonly SetupStep[];
  /**
   * The entries that each node appends, in this order, at any time. Entries that are separated by a space are appended together.
   */
  readonly appends: Readonly<Record<NodeId, readonly string[]>>;
  /** The entries that the voter hook of each node rejects, separated by spaces. Default: none. */
  readonly rejects?: Readonly<Record<NodeId, string>>;
  /** The nodes that reject a proposal the first time it arrives, but accept it if it arrives again. Default: none. */
  readonly relenting?: string;
  /** The maximum number of crashes in a run. After a crash, a node still has all its durable data. Default: 0. */
  readonly crashes?: number;
  /** The maximum number of times that nodes lose their data in a run. Default: 0. */
  readonly losses?: number;
  /** The nodes that may crash, lose their data, or take snapshots. Default: all nodes. */
  readonly faulty?: string;
  /** The maximum number of snapshots in a run. A snapshot replaces the log of its node. Default: 0. */
  readonly snapshots?: number;
  /** The maximum number of times that timers fire in a run. Default: 0. */
  readonly wakes?: number;
  /** The nodes whose timers fire. Default: all nodes. */
  readonly wakers?: string;
  /** The types of messages that are always lost. Events that depend on them are not explored. */
  readonly lost: readonly Message['type'][];
  /** The nodes whose writes take time, so that a crash or a message can come before a write completes. Default: none. */
  readonly slow?: string;
  /**
   * The situations that the exploration must reach. If it does not reach them, the world does not test what it is meant to test.
   */
  readonly goals: readonly ReachabilityGoal[];
}

/** Returns the id of a process. */
export function idOf(process: string): NodeId {
  return process.toLowerCase();
}

/** Returns whether the timer of a node ever fires. */
export function mayWake({ wakes = 0, wakers }: ExploredWorld, id: NodeId): boolean {
  return wakes > 0 && (wakers ?? id).includes(id);
}
