export { RetryAfterError, UnrecoverableError } from '@paxakos/coordination/internal/jobs';
export type {
  CancelJobOptions,
  ChangeJobOptions,
  HandleOptions,
  JobKindStatus,
  JobRun,
  JobStatus,
  ListJobsOptions,
  RunNowOptions,
} from './jobs-api.ts';
export type { JobStatusOf, Schedules, SchedulesOf, TypedSchedules } from './schedules.ts';
export type { RunResult, RunStatus, ScheduledRun, ScheduleOptions, ScheduleStatus } from './schedules-api.ts';
export { type SchedulesOptions, schedules } from './schedules-recipe.ts';
