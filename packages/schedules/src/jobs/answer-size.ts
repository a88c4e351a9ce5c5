import type { OfferedJob } from './job-record.ts';

/** A member ends an answer with the job that reaches this size, so that large jobs do not hold up its other calls. */
const answerBytes = 1024 * 1024;

/** Returns true if the member may have ended this answer because of its size. */
export const isFullAnswer = (jobs: readonly OfferedJob[]): boolean =>
  jobs.reduce((sum, job) => sum + job.value.length, 0) >= answerBytes;

/** Returns the jobs of the first items, as many as one answer holds. */
export function answerOf<Item, Job extends OfferedJob>(
  items: Iterable<Item>,
  jobOf: (item: Item) => Job,
): readonly Job[] {
  const answer: Job[] = [];
  let bytes = 0;
  for (const item of items) {
    const job = jobOf(item);
    answer.push(job);
    bytes += job.value.length;
    if (bytes >= answerBytes) break;
  }
  return answer;
}
