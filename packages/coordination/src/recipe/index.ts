// All that a recipe can use. The built-in recipes import nothing else from the other folders.
export type { AsyncService, InstalledRecipe, ListedItem, ListingRange, RecipeMetric } from '@paxakos/link';
export { checkRequest } from '@paxakos/link/internal';
export { checkedSignal, checkReentrant, jobGraceMs, type SignalOptions } from '../locks/lock-options.ts';
export { groupLocksAfter, locksIn } from '../locks/lock-page.ts';
export { watchHolder } from '../locks/lock-reads.ts';
export type { Lock, LockHolder, Locks } from '../locks/locks-api.ts';
export type { RecipeData } from '../maps/plugin-map.ts';
export { disabledWatch } from '../shared/disabled-watch.ts';
export { isEnclosed, runJobOf } from '../shared/enclosing-locks.ts';
export { endOfCall } from '../shared/end-of-call.ts';
export { followRemote } from '../shared/follow-remote.ts';
export { type ClusterTime, type MemberClocks, memberClocksOf } from '../shared/member-clocks.ts';
export { outsideTransactions } from '../shared/running-transaction.ts';
export { leasesIn } from '../state/combined/coordinated.ts';
export {
  groupOf,
  type RecipeLocks,
  type RecipeMapName,
  type RecipeNames,
  reservedNames,
} from '../state/entries/reserved-names.ts';
export { checkNoDate } from '../state/jobs/date-doubts.ts';
export { defineRecipe, recipesOf } from './define-recipe.ts';
export type * from './recipe.ts';
