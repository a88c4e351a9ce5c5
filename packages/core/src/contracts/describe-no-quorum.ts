import { majorityOf } from './majority.ts';
import type { NodeId } from './numbers.ts';

type Reasons = Readonly<
  Record<'abstentions' | 'rejections' | 'discards' | 'communicationErrors', readonly { readonly node: NodeId }[]>
>;

/** Returns the message of a `NoQuorumError`. */
export function describeNoQuorum(reasons: Reasons, voters: readonly NodeId[], silentMs: number): string {
  const { abstentions, rejections, discards, communicationErrors } = reasons;
  const lists = [
    ['no answer from', communicationErrors, silentMs < 100 ? '' : ` for ${(silentMs / 1_000).toFixed(1)} s`],
    ['abstained:', abstentions, ''],
    ['rejected by', rejections, ''],
    ['not counted:', discards, ''],
  ] as const;
  const details = lists
    .filter(([, refusals]) => refusals.length > 0)
    .map(([what, refusals, time]) => `${what} ${refusals.map(({ node }) => node).join(', ')}${time}`);
  const needed = majorityOf(voters.length);
  const missing = new Set([...communicationErrors, ...abstentions, ...rejections, ...discards].map(({ node }) => node));
  const hasMajority =
    voters.length === 0 ? details.length === 0 : voters.filter((id) => !missing.has(id)).length >= needed;
  const quorum = voters.length === 0 ? '' : ` of ${voters.join(', ')} (${needed} needed)`;
  const problem = hasMajority ? 'the log did not reach the round of this entry in time' : `no majority${quorum}`;
  return details.length === 0 ? problem : `${problem}: ${details.join('; ')}`;
}
