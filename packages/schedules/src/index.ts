export type {
  ManagedSchedules,
  RunResult,
  RunStatus,
  ScheduledJob,
  ScheduledRun,
  ScheduleOptions,
  ScheduleStatus,
  Schedules,
} from './schedules-api.ts';
export { clientSchedules, type SchedulesNeeds, type SchedulesOptions, schedules } from './schedules-recipe.ts';
