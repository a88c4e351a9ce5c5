// All majorities of the protocol are counted here. A *vote* is valid only while the voter's storage remembers it, so it counts only under
// the incarnation (the identity of that storage) that the log lists (rules P6, P10). An *answer* shows only that a node is running or has
// some data, so the node's id is enough.

import type { NodeId, NodeInfo } from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import type { Epoch } from './snapshot-image.ts';

/** Returns true if this incarnation of a node has voted. */
export type HasVoted = (node: NodeId, incarnation: IncarnationId) => boolean;

/** A vote with a value, such as a round or a time. */
export interface ValuedVote {
  readonly incarnation: IncarnationId;
  readonly value: number;
}

/** Returns the number of members that form a majority. Any two majorities have at least one member in common. */
export function majorityOf(members: number): number {
  return Math.floor(members / 2) + 1;
}

/** Returns true if a vote of this node under this incarnation counts in the epoch. */
export function votesIn(epoch: Epoch, node: NodeId, incarnation: IncarnationId): boolean {
  return epoch.incarnations.get(node) === incarnation;
}

/**
 * Adds `node` to `votes`, unless it is already there, or its vote does not count in the epoch. Returns true if the node was added, and
 * `votes` is now a majority.
 */
export function addVote(epoch: Epoch, votes: NodeId[], node: NodeId, incarnation: IncarnationId): boolean {
  if (!votesIn(epoch, node, incarnation) || votes.includes(node)) return false;
  return votes.push(node) >= majorityOf(epoch.members.length);
}

/** Returns the number of votes that count in the epoch. */
export function countVotes({ incarnations }: Epoch, hasVoted: HasVoted): number {
  let votes = 0;
  for (const [node, incarnation] of incarnations) if (hasVoted(node, incarnation)) votes += 1;
  return votes;
}

/** Returns how many votes there are beyond the smallest majority. The result is negative if there is no majority. */
export function spareVotes(epoch: Epoch, hasVoted: HasVoted): number {
  return countVotes(epoch, hasVoted) - majorityOf(epoch.members.length);
}

/**
 * Returns a bound that holds for the values of a majority of the votes; `undefined` if no majority has voted. For `'least'`, the result is the
 * lowest number that a majority's values do not exceed. For `'greatest'`, it is the highest number that a majority's values all reach.
 */
export function valueOfMajority(
  epoch: Epoch,
  best: 'least' | 'greatest',
  voteOf: (node: NodeId) => ValuedVote | undefined,
): number | undefined {
  const values: number[] = [];
  for (const { id } of epoch.members) {
    const vote = voteOf(id);
    if (vote !== undefined && votesIn(epoch, id, vote.incarnation)) values.push(vote.value);
  }
  return values.sort((a, b) => (best === 'least' ? a - b : b - a))[majorityOf(epoch.members.length) - 1];
}

/** Returns true if a majority of the voters has answered, under whichever incarnation. */
export function hasAnswers(voters: readonly NodeInfo[], hasAnswered: (node: NodeId) => boolean): boolean {
  let answers = 0;
  for (const { id } of voters) if (hasAnswered(id)) answers += 1;
  return answers >= majorityOf(voters.length);
}
