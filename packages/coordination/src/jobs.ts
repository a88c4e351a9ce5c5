// What `@paxakos/schedules` needs for jobs, beyond that which any recipe can use. These exports may change in any release.

export { LeaseLostError, RetryAfterError, UnrecoverableError } from '@paxakos/errors';
export { claimDetails } from '@paxakos/leaser';
export type { RunCalls } from './maps/calls/run-calls.ts';
export { checkWithMaps } from './maps/member/quota-watch.ts';
export { jobsBeside } from './maps/plugin-map.ts';
export { checkJobs, JobSchemas } from './maps/schemas/job-schemas.ts';
export { enclosingRuns } from './maps/transactions/with-jobs.ts';
export { RecordSender } from './recipe/record-sender.ts';
export { checkWork } from './shared/check-work.ts';
export { type EnclosingRun, runPlannedJob } from './shared/enclosing-locks.ts';
export { freshReads } from './shared/fresh-reads.ts';
export { type WarnOnce, warnOnce } from './shared/warn-once.ts';
export { currentMaps, type MapContent, mapsIn, type StoredKey } from './state/combined/map-content.ts';
export { lastLossIn } from './state/combined/restore-gate.ts';
export { jobsMap } from './state/entries/map-entry.ts';
export { recipeCodec, recipeTextOf } from './state/entries/recipe-codec.ts';
export { jobLockOf } from './state/entries/reserved-names.ts';
export { SortedKeys } from './state/items/sorted-keys.ts';
export { checkNoDate, refusalOfDate, refusalOfInterval } from './state/jobs/date-doubts.ts';
export {
  checkedJobName,
  checkedPlan,
  dataBytesMax,
  type JobPlan,
  jobIdOf,
  jobPrefixOf,
  withData,
} from './state/jobs/job-plans.ts';
export { epochMsOf, type PointInTime } from './state/jobs/point-in-time.ts';
