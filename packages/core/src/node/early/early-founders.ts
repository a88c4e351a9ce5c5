// In the early release, the method `cluster()` of the state returned the members. If the `members` option is absent, it still provides the founders.

import type { CommunicatorTrouble, Member, NodeInfo, StateFactory } from '../../contracts/index.ts';
import type { AnyState } from '../../formats/frozen-state.ts';
import { syncResult } from '../../plugin-kit/index.ts';
import { checkedConcurrency, checkedMembers } from '../base/checked-members.ts';

/** The methods with which a state of the early release names the members and the size of the window. */
export interface EarlyState {
  cluster(): readonly NodeInfo[];
  concurrency?(): number;
}

/** The checked results of `cluster()` and `concurrency()`. */
export interface NamedCluster {
  readonly members: readonly Member[];
  readonly concurrency: number | undefined;
}

export function isEarlyState(state: unknown): state is EarlyState {
  return typeof (state as Partial<EarlyState> | undefined)?.cluster === 'function';
}

/** Returns the members and the window size that the state reports. Throws an `InvalidError` if they are invalid. */
export function namedBy(state: EarlyState): NamedCluster {
  const named = state.cluster();
  // Makes every member a voter. The early release had no learners, so a field `votes` on a member means something else to the application.
  const voters = Array.isArray(named) ? named.map((member: NodeInfo) => ({ ...member, votes: true })) : named;
  const rounds = state.concurrency?.();
  return {
    members: checkedMembers('state.cluster()', voters),
    concurrency: rounds === undefined ? undefined : checkedConcurrency('state.concurrency()', rounds),
  };
}

/** Returns the members and the window size that the initial state reports; `undefined` if it has no method `cluster`. */
export function initiallyNamed(factory: StateFactory<AnyState, never>): NamedCluster | undefined {
  const state = syncResult('create', factory.create());
  return isEarlyState(state) ? namedBy(state) : undefined;
}

/**
 * Returns a warning that the state's `cluster()` and `concurrency()` are ignored because the `members` option is set; `undefined` if the state has no
 * such `cluster()`. The methods are not called, because the application may use these names for another purpose.
 */
export function ignoredMethods(state: unknown): CommunicatorTrouble | undefined {
  if (!isEarlyState(state) || state.cluster.length > 0) return undefined;
  const methods = typeof state.concurrency === 'function' ? 'cluster() and concurrency()' : 'cluster()';
  const remedy = 'remove or rename it, and change the members with node.members or context.setMembers';
  return { type: 'differs', reason: `the members option is set, so the node ignores state.${methods}: ${remedy}` };
}
