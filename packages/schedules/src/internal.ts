/** Code that the packages of paxakos share. It can change in any release. */

export type { OverviewSource, ScheduledJob } from './schedules-api.ts';
