// What the recipes of this package use. They import nothing else from the other folders.
export { checkedSignal, checkReentrant, jobGraceMs, type SignalOptions } from '../locks/lock-options.ts';
export { groupLocksAfter } from '../locks/lock-page.ts';
export { watchHolder } from '../locks/lock-reads.ts';
export type { Lock, LockHolder, Locks } from '../locks/locks-api.ts';
export { checkWork } from '../shared/check-work.ts';
export { disabledWatch } from '../shared/disabled-watch.ts';
export { isEnclosed } from '../shared/enclosing-locks.ts';
export { endOfCall } from '../shared/end-of-call.ts';
export { followRemote } from '../shared/follow-remote.ts';
export { outsideTransactions } from '../shared/running-transaction.ts';
export { leasesIn } from '../state/combined/coordinated.ts';
export {
  groupOf,
  reservedNames,
} from '../state/entries/reserved-names.ts';
export { checkNoDate } from '../state/jobs/date-doubts.ts';
export { defineRecipe } from './define-recipe.ts';
export type * from './recipe.ts';
