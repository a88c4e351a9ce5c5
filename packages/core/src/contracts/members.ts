import type { Member } from './node-info.ts';
import type { NodeId } from './numbers.ts';

/** The options of a membership change. */
export interface MemberChangeOptions {
  /** Aborts the call. The change may still take effect. */
  readonly signal?: AbortSignal;
}

/** The options of a change that can leave the cluster without a majority. */
export interface ForcibleChangeOptions extends MemberChangeOptions {
  /**
   * Makes the change even if fewer than a majority of the remaining voters have ever started. Until a majority has started, the current voters
   * remain in charge. Do not switch off a removed voter before then. The call still waits, or is refused, if the change would stop the log until a new member has
   * caught up. `force` also permits an address that another node already has.
   * @defaultValue `false`
   */
  readonly force?: boolean;
}

/**
 * The members of the cluster, and the calls that change them.
 *
 * Each call appends one entry, which contains one change. If two changes are concurrent, either both take effect or one of them is refused.
 * A call resolves once the new set of voters decides the next round. By then, a majority of these voters has also stored the log up to the
 * first round that they decide.
 *
 * Ids and addresses are parsed in the same way as those in the node's options, and the transport checks each address. An address that another node
 * already has is refused, unless `force` is set.
 *
 * A call rejects with `InvalidError` (`PAXAKOS_INVALID`) if an argument is invalid, with `MemberChangeError` (`PAXAKOS_MEMBERS`) if
 * the change is refused, and with an `AppendError` if its entry cannot be appended.
 */
export interface Members {
  /** The members of the cluster according to the log, up to the last applied round. */
  readonly all: readonly Member[];
  /**
   * Adds a member. The majority grows only once the node has started and caught up. A member that never starts
   * therefore does not lower availability. If the node is already a member, the call has no effect.
   */
  add(member: Member | NodeId, options?: ForcibleChangeOptions): Promise<void>;
  /**
   * Removes a member. Its node may be switched off once the call has resolved. If the node is added again later, it counts as a
   * new member.
   */
  remove(node: NodeId, options?: ForcibleChangeOptions): Promise<void>;
  /**
   * Replaces a member with a node that is not a member yet, in a single step. Rejects with `InvalidError` if that node is a member already, as it
   * is if an earlier call has taken effect.
   */
  replace(node: NodeId, member: Member | NodeId, options?: ForcibleChangeOptions): Promise<void>;
  /**
   * Changes the address at which the other nodes reach a member. `undefined` removes the address. The change takes effect
   * immediately.
   */
  setAddress(node: NodeId, address: string | undefined, options?: ForcibleChangeOptions): Promise<void>;
  /**
   * Turns a learner into a voter. The call first waits until the learner is nearly level, and at most one window (`concurrency` rounds) behind.
   * If the learner has lost its disk, the call also waits until the learner has rejoined. With `force`, the call does not wait.
   */
  promote(node: NodeId, options?: ForcibleChangeOptions): Promise<void>;
}
