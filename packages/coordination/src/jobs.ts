// What `@paxakos/schedules` needs for jobs, beyond that which any recipe can use. These exports may change in any release.

export { LeaseLostError, RetryAfterError, UnrecoverableError } from '@paxakos/errors';
export { claimDetails } from '@paxakos/leaser';
export type { JobChange, JobWriter } from './maps/calls/job-writer.ts';
export { checkWithMaps } from './maps/member/quota-watch.ts';
export { jobsBeside } from './maps/plugin-map.ts';
export { checkJobs, JobSchemas } from './maps/schemas/job-schemas.ts';
export { enclosingRuns } from './maps/transactions/with-jobs.ts';
export { RecordSender } from './recipe/record-sender.ts';
export { checkWork } from './shared/check-work.ts';
export { type EnclosingRun, runPlannedJob } from './shared/enclosing-locks.ts';
export { freshReads } from './shared/fresh-reads.ts';
export { type WarnOnce, warnOnce } from './shared/warn-once.ts';
export { currentMaps, type MapContent, mapsIn } from './state/combined/map-content.ts';
export { lastLossIn } from './state/combined/restore-gate.ts';
export { bodyOf, encodeHead, headTextOf, joined, parseHead } from './state/entries/job-value.ts';
export { headsVersion, jobsMap } from './state/entries/map-entry.ts';
export { recipeCodec } from './state/entries/recipe-codec.ts';
export { jobLockOf } from './state/entries/reserved-names.ts';
export { countWhile } from './state/items/count-while.ts';
export type { ItemView } from './state/items/key-page.ts';
export { SortedKeys } from './state/items/sorted-keys.ts';
export { checkNoDate, refusalOfDate, refusalOfInterval } from './state/jobs/date-doubts.ts';
export {
  checkedJobName,
  checkedPlan,
  dataBytesMax,
  encodePlan,
  type JobPlan,
  jobIdOf,
  jobPrefixOf,
} from './state/jobs/job-plans.ts';
export { epochMsOf, type PointInTime } from './state/jobs/point-in-time.ts';
