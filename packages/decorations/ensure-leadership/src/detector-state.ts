// The states of the failure detector. It has two state machines: `Contact` says whether this node reaches the leader, and `Turn` schedules the
// checks of an idle cluster. docs/liveness.md shows the transitions.
import type { NodeId } from '@paxakos/core/contracts';
import type { Answer } from './canvass-message.ts';

/** One series of questions that this node sends to find the leader. It lasts until the leader answers. */
export interface Inquiry {
  /** The time of the first question. */
  readonly since: number;
  /** The last known leader at the time of the first question. */
  readonly leader: NodeId | undefined;
  /** The last answer of each other voter, and the time at which it arrived. */
  readonly answers: Map<NodeId, Answer & { readonly at: number }>;
  /**
   * The number of times that this process was paused during the inquiry, and the end of the last pause. The leader's silence counts only from that
   * end.
   */
  pauses: number;
  resumedAt: number;
  hadDetour: boolean;
  hasWarned: boolean;
}

/** What this node knows about the leader. A `path` lists the members through which it reaches the leader, and then the leader. */
export type Contact =
  /** No question is open: the leader has answered, or this node leads. */
  | { readonly name: 'following'; readonly inquiry?: undefined; readonly path?: undefined }
  /** The leader has not answered yet. */
  | { readonly name: 'asking'; readonly inquiry: Inquiry; readonly path?: undefined }
  /** The leader does not answer, but another voter reaches it. */
  | { readonly name: 'detour'; readonly inquiry: Inquiry; readonly path: readonly NodeId[] }
  /** This node may bid for leadership, because a majority gets no answer from the leader. Another voter may still offer a `path` to the leader. */
  | { readonly name: 'vacant'; readonly inquiry: Inquiry; readonly path: readonly NodeId[] | undefined };

export const following: Contact = { name: 'following' };

/** Returns the `Contact` of a node that is still waiting for the leader's answer: `vacant`, `detour` or `asking`. */
export function inquiring(inquiry: Inquiry, path: readonly NodeId[] | undefined, isVacant: boolean): Contact {
  if (isVacant) return { name: 'vacant', inquiry, path };
  return path === undefined ? { name: 'asking', inquiry } : { name: 'detour', inquiry, path };
}

/**
 * A period without entries, in which the nodes take turns to check the leader. Each applied entry restarts the period. That happens very often, so
 * the object is mutated instead of replaced.
 */
export interface QuietPeriod {
  since: number;
  /** The last time in this period at which this node checked the leader. */
  turnAt: number;
}

/** The state of this node's periodic check of the leader. The check ensures that even a cluster without appends has a leader. */
export type Turn =
  | { readonly name: 'unstarted' }
  /** This node waits until its next check is due. */
  | { readonly name: 'waiting'; readonly quiet: QuietPeriod }
  /** This node has asked for the leader, and waits for an answer, a heartbeat or a commit. */
  | { readonly name: 'checking'; readonly quiet: QuietPeriod }
  /** The leader has stayed silent, so this node appends an entry. That append starts a bid for leadership once a majority misses the leader too. */
  | { readonly name: 'appending' };
