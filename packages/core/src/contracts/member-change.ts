import type { Member } from './node-info.ts';
import type { IncarnationId, NodeId, RoundNum } from './numbers.ts';

/**
 * The payload of a `rejoin` entry. `node` votes under `incarnation`, starting with the first round beyond the current window (rule P10).
 *
 * `since` is the round that last changed the node's membership or incarnation. If a later round has changed either of them, the
 * entry has no effect (rule P11).
 */
export interface Rejoin {
  readonly node: NodeId;
  readonly incarnation: IncarnationId;
  readonly since: RoundNum;
}

/**
 * The payload of a `members` entry: a single change to the members or the window. `since` has the same meaning as in `Rejoin`. `force`
 * permits the change even if fewer than a majority of the resulting voters have an incarnation in the log.
 */
export type MemberChange =
  | { readonly type: 'add'; readonly member: Member }
  | { readonly type: 'remove'; readonly node: NodeId; readonly since: RoundNum; readonly force: boolean }
  | {
      readonly type: 'replace';
      readonly node: NodeId;
      readonly member: Member;
      readonly since: RoundNum;
      readonly force: boolean;
    }
  | { readonly type: 'setAddress'; readonly node: NodeId; readonly address: string | undefined }
  | { readonly type: 'promote'; readonly node: NodeId; readonly since: RoundNum; readonly force: boolean }
  | { readonly type: 'setConcurrency'; readonly concurrency: number };

/**
 * The reason why a change has no effect. `'notMember'`: the node is not a member. `'outdated'`: a round after `since` has changed the
 * node's membership or incarnation. `'alreadyMember'`: the new node is already a member. `'noMajority'`: too few of the remaining voters
 * have an incarnation in the log. `'lastVoter'`: no voter would remain. `'addressTaken'`: another node has the address, which the
 * caller's node finds before it appends anything.
 */
export type ChangeRefusal = 'notMember' | 'outdated' | 'alreadyMember' | 'noMajority' | 'lastVoter' | 'addressTaken';
