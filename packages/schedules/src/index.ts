export { RetryAfterError, UnrecoverableError } from '@paxakos/coordination/jobs';
export type {
  CancelJobOptions,
  HandleOptions,
  JobCalls,
  JobKindCalls,
  JobKindStatus,
  JobRun,
  JobStatus,
  ListJobsOptions,
  RunNowCalls,
  SchedulesWithJobs,
} from './jobs-api.ts';
export type {
  ManagedSchedules,
  OverviewSource,
  RunResult,
  RunStatus,
  ScheduledJob,
  ScheduledRun,
  ScheduleOptions,
  ScheduleOverview,
  ScheduleStatus,
  Schedules,
} from './schedules-api.ts';
export { clientSchedules, type SchedulesNeeds, type SchedulesOptions, schedules } from './schedules-recipe.ts';
