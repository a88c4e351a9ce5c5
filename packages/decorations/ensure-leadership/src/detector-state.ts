// The states of the failure detector. A node is in one state of `Contact` and one of `Turn`. docs/liveness.md shows the transitions.
import type { NodeId } from '@paxakos/core/contracts';
import type { Answer } from './canvass-message.ts';

/** The questions of a node, from the first one until the leader answers. */
export interface Inquiry {
  /** The time of the first question. */
  readonly since: number;
  /** The node that had last led at that time. */
  readonly leader: NodeId | undefined;
  /** The last answer of each other voter, and the time at which it arrived. */
  readonly answers: Map<NodeId, Answer & { readonly at: number }>;
  /** How often this process was paused, and when the last pause ended. The leader's silence counts only from then on. */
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
  /** Core has been allowed to bid, because a majority misses the leader. A minority may still offer a path. */
  | { readonly name: 'vacant'; readonly inquiry: Inquiry; readonly path: readonly NodeId[] | undefined };

export const following: Contact = { name: 'following' };

/** Returns the state of a node whose question is open. */
export function inquiring(inquiry: Inquiry, path: readonly NodeId[] | undefined, isVacant: boolean): Contact {
  if (isVacant) return { name: 'vacant', inquiry, path };
  return path === undefined ? { name: 'asking', inquiry } : { name: 'detour', inquiry, path };
}

/** A time without entries, in which the nodes take turns. Each applied entry starts it anew, so the object is changed and not replaced. */
export interface QuietPeriod {
  since: number;
  /** The time of this node's last turn in this period. */
  turnAt: number;
}

/** What this node does so that a cluster without appends gets a leader too. */
export type Turn =
  | { readonly name: 'unstarted' }
  /** This node waits for its next turn. */
  | { readonly name: 'waiting'; readonly quiet: QuietPeriod }
  /** This node has asked in its turn, and waits for a sign of the leader. */
  | { readonly name: 'checking'; readonly quiet: QuietPeriod }
  /** No sign has come, so this node appends an entry. Core bids for that entry once the contact is `vacant`. */
  | { readonly name: 'appending' };
