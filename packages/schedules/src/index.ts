export { clientSchedules, type SchedulesNeeds, type SchedulesOptions, schedules } from './schedules.ts';
export type {
  RunResult,
  RunStatus,
  ScheduledJob,
  ScheduledRun,
  ScheduleOptions,
  ScheduleStatus,
  Schedules,
} from './schedules-api.ts';
