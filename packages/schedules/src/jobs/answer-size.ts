import type { StoredJob } from './job-record.ts';

/** A member ends an answer with the job that reaches this size, so that large jobs do not hold up its other calls. */
const answerBytes = 1024 * 1024;

const sizeOf = ({ value }: StoredJob): number => value?.length ?? 0;

/** Returns true if the member may have ended this answer because of its size. */
export const isFullAnswer = (jobs: readonly StoredJob[]): boolean =>
  jobs.reduce((sum, job) => sum + sizeOf(job), 0) >= answerBytes;

/** Returns the first jobs, as many as one answer holds. It takes no further job from `jobs`. */
export function answerOf(jobs: Iterable<StoredJob>): readonly StoredJob[] {
  const answer: StoredJob[] = [];
  let bytes = 0;
  for (const job of jobs) {
    answer.push(job);
    bytes += sizeOf(job);
    if (bytes >= answerBytes) break;
  }
  return answer;
}
