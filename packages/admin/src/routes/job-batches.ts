// Changes all jobs of a kind or of a group that are in one state. A request takes one batch, so its memory does not grow with their number.
import { isPaxakosError } from '@paxakos/core/contracts';
import type { JobStatus, ListJobsOptions } from '@paxakos/schedules';
import type { JobBatchAnswer } from '../answers.ts';
import { answerOf, Refusal } from '../http/refusal.ts';
import type { Call, Route } from '../http/route.ts';
import { schedulesWith } from './schedule-routes.ts';

type Change = 'cancel' | 'retry' | 'runNow';

const batchJobsMax = 500;
/** This many changes run at once, so that they share entries. A batch has at most as many groups whose order matters. */
const changesMax = 50;
/** A member answers with this many jobs at a time. */
const pageLength = 64;
/** A date may still lie ahead for the cluster if it has passed on this clock by less than this many milliseconds. */
const skewMsMax = 60_000;

/** One change has failed, but others may have taken effect. */
function brokenOff(error: unknown): Refusal {
  const { code, message, remedy } = answerOf(error, true);
  return new Refusal(
    code,
    `only some of the jobs may have changed: ${message}`,
    `${remedy}, and repeat the request`,
    'unknown',
  );
}

/** Returns true for a job that has not started, and may still wait for its date. */
const isDelayed = ({ at, last }: JobStatus): boolean =>
  last === null && at !== null && Date.parse(at) > Date.now() - skewMsMax;

/**
 * One request. It takes the jobs in the order of their keys, but two changes must follow the order of a group instead. `runNow` lets delayed
 * jobs join their group in the order of its calls. And if `cancel` took the first waiting job early, the jobs behind it would start. So a batch
 * first changes the groups that it meets. While one of them has further jobs, the next request gets the same `after`.
 */
class JobBatch {
  readonly #call: Call;
  readonly #change: Change;
  readonly #kind: string;
  readonly #state: JobStatus['state'];
  readonly #refusals: string[] = [];
  #count = 0;

  constructor(call: Call, change: Change) {
    this.#call = call;
    this.#change = change;
    this.#kind = call.fields.text('kind');
    this.#state = change === 'runNow' ? 'waiting' : (call.fields.text('state', 'failed') as 'failed');
  }

  async run(): Promise<JobBatchAnswer> {
    const { fields } = this.#call;
    const [after, group] = [fields.text('after', ''), fields.any('group') as string | undefined];
    // In a group, only the first job can run, fail, or wait for its retry.
    const found = await this.#list(group === undefined ? { after, limit: batchJobsMax + 1 } : { group, limit: 1 });
    const groups = new Set(group !== undefined && this.#state === 'waiting' ? [group] : []);
    const taken: JobStatus[] = [];
    for (const job of found) {
      if (taken.length === batchJobsMax || groups.size === changesMax) break;
      taken.push(job);
      if (this.#needsOrder(job)) groups.add(job.group as string);
    }
    const unfinished = await Promise.all(Array.from(groups, (each) => this.#changeGroup(each, groups.size)));
    if (unfinished.includes(true)) return this.#answer(after);
    await this.#changeEach(taken.filter((job) => !this.#needsOrder(job)));
    return this.#answer(found.length > taken.length ? (taken.at(-1) as JobStatus).key : null);
  }

  #needsOrder(job: JobStatus): boolean {
    return job.group !== undefined && this.#state === 'waiting' && (this.#change === 'cancel' || isDelayed(job));
  }

  /** Changes this group's share of the batch. Resolves to true if the group may have further jobs. */
  async #changeGroup(group: string, groupCount: number): Promise<boolean> {
    const [share, width] = [Math.floor(batchJobsMax / groupCount), Math.floor(changesMax / groupCount)];
    if (this.#change === 'cancel') {
      const jobs = await this.#list({ group, limit: share + 1 });
      await this.#changeEach(jobs.slice(1).reverse(), width);
      if (jobs.length <= share) await this.#changeEach(jobs.slice(0, 1));
      return jobs.length > share;
    }
    for (let [after, left] = ['', share]; left > 0; ) {
      const jobs = await this.#list({ group, after, limit: pageLength });
      if (jobs.length === 0) return false;
      const delayed = jobs.filter(isDelayed).slice(0, left);
      left -= await this.#changeEach(delayed, width);
      after = (delayed.at(-1) ?? (jobs.at(-1) as JobStatus)).key;
    }
    return true;
  }

  #list(range: ListJobsOptions): Promise<readonly JobStatus[]> {
    const { signal } = this.#call;
    return schedulesWith('jobs', this.#call).jobs(this.#kind, { ...range, state: this.#state, signal });
  }

  /** Changes `width` jobs at a time. Resolves to the number of those that have changed. */
  async #changeEach(jobs: readonly JobStatus[], width = changesMax): Promise<number> {
    let count = 0;
    for (let at = 0; at < jobs.length; at += width) {
      const changed = await Promise.all(jobs.slice(at, at + width).map(({ key }) => this.#changeOne(key)));
      count += changed.filter(Boolean).length;
    }
    this.#count += count;
    return count;
  }

  async #changeOne(key: string): Promise<boolean> {
    const change = this.#change;
    // With the state, a job stays that was planned anew after the listing.
    const options = { ...(change === 'cancel' && { state: this.#state }), signal: this.#call.signal };
    const schedules = schedulesWith(change, this.#call);
    try {
      return await schedules[change](this.#kind, key, options);
    } catch (error) {
      if (!isPaxakosError(error, 'PAXAKOS_INVALID')) throw brokenOff(error);
      // A job with an invalid plan cannot be retried, and must not hold back the others.
      this.#refusals.push(error.message);
      return false;
    }
  }

  #answer(after: string | null): JobBatchAnswer {
    const [refusal] = this.#refusals;
    return {
      count: this.#count,
      after,
      ...(refusal !== undefined && { refusedCount: this.#refusals.length, refusal }),
    };
  }
}

export const jobBatchRoutes: readonly Route[] = (['retry', 'cancel', 'runNow'] as const).map((change) => ({
  method: 'POST',
  path: `/api/jobs/${change === 'runNow' ? 'run-now' : change}-all`,
  access: 'token',
  fields: change === 'cancel' ? ['kind', 'state', 'group', 'after'] : ['kind', 'group', 'after'],
  async answer(call): Promise<JobBatchAnswer> {
    schedulesWith(change, call);
    const batch = new JobBatch(call, change);
    await call.node.demandMajority(call.signal);
    return batch.run();
  },
}));
