/** Code that the packages of paxakos share. It can change in any release. */

export type { LogMethod } from './logger.ts';
export { type LogDetails, type LogLevel, ProblemLog } from './problem-log.ts';
