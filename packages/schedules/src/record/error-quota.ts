// The log accepts the result of a run even if the quota of jobs is full, so long errors could fill that quota. The members therefore tell the
// workers when to store only brief errors.
import type { MapContent } from '@paxakos/coordination/internal/jobs';
import { shortened } from '../runs/error-text.ts';
import type { RunEnd } from './schedule-record.ts';

/** The maximum size of an error in a history, or while a quota is nearly full, in bytes of JSON. */
export const briefErrorBytes = 200;
/** A quota counts as nearly full above this share. The Prometheus alert for limits fires at the same share. */
const usedShareMax = 0.8;
/** The long errors and the stacks of all jobs may take at most this share of the quota for jobs, so that the rest stays free for later jobs. */
const errorShareMax = 1 / 8;
/**
 * A failed attempt adds about this many bytes to a job, even with a shortened error. The check below adds that much for each
 * stored job, because each may still fail.
 */
const failureBytes = 512;

/**
 * Returns true if the quota for jobs is so full that jobs must store shortened errors. `errorBytes` is the total
 * size of the long errors stored so far.
 */
export function areJobsNearLimit({ room }: MapContent, errorBytes = 0): boolean {
  const { keys, bytes } = room.useOf('jobs');
  return bytes.used + keys.used * failureBytes > bytes.max * usedShareMax || errorBytes > bytes.max * errorShareMax;
}

export function areSchedulesNearLimit({ room }: MapContent): boolean {
  const { bytes } = room.useOf('library');
  return bytes.used > bytes.max * usedShareMax;
}

/** Returns the result of a run with its error shortened to `bytes`, and without its stack. */
export const briefEnd = <End extends RunEnd>(end: End, bytes: number = briefErrorBytes): End => ({
  ...end,
  error: end.error && shortened(end.error, bytes),
  stack: undefined,
});
