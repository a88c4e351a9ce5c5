export { RetryAfterError, UnrecoverableError } from '@paxakos/coordination/jobs';
export type {
  CancelJobOptions,
  HandleOptions,
  JobCalls,
  JobKindStatus,
  JobRun,
  JobStatus,
  ListJobsOptions,
  RunNowOptions,
} from './jobs-api.ts';
export type { Schedules } from './schedules.ts';
export type {
  OverviewSource,
  RunResult,
  RunStatus,
  ScheduledJob,
  ScheduledRun,
  ScheduleOptions,
  ScheduleOverview,
  ScheduleStatus,
} from './schedules-api.ts';
export { type SchedulesNeeds, type SchedulesOptions, schedules } from './schedules-recipe.ts';
