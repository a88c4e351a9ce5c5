// What `@paxakos/schedules` needs for jobs, beyond that which any recipe can use. These exports may change in any release.

export { LeaseLostError, UnrecoverableError } from '@paxakos/errors';
export type { RunCalls, RunRecord } from './maps/calls/run-calls.ts';
export { checkWithMaps } from './maps/member/room-watch.ts';
export { jobsBeside } from './maps/plugin-map.ts';
export { enclosingRuns } from './maps/transactions/with-jobs.ts';
export { type EnclosingRun, runPlannedJob } from './shared/enclosing-locks.ts';
export { freshReads } from './shared/fresh-reads.ts';
export { refuseInTransaction } from './shared/running-transaction.ts';
export { type WarnOnce, warnOnce } from './shared/warn-once.ts';
export { doubtAboutDate, doubtAboutMs, warnOfDate } from './state/date-doubts.ts';
export { checkedJobName, checkedPlan, type JobPlan, jobIdOf, jobPrefixOf, warnOfPlan } from './state/job-plans.ts';
export { currentMaps, type MapContent, mapsIn, type StoredKey } from './state/map-content.ts';
export { jobsMap, runsVersion } from './state/map-entry.ts';
export { recipeCodec, recipeTextOf } from './state/recipe-codec.ts';
export { jobLockOf } from './state/reserved-names.ts';
export { SortedKeys } from './state/sorted-keys.ts';
