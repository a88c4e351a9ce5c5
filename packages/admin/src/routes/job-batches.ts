// Changes all jobs of a kind or of a group that are in one state. Each request handles one batch, so its time and memory are bounded.
import { InvalidError, isPaxakosError } from '@paxakos/core/contracts';
import type { JobStatus, ListJobsOptions } from '@paxakos/schedules';
import type { JobBatchAnswer } from '../answers.ts';
import { answerOf, Refusal } from '../http/refusal.ts';
import type { Call, Route } from '../http/route.ts';
import { cursorIn, cursorTextOf, type JobCursor } from './job-cursor.ts';
import { findJobs } from './job-search.ts';

type Change = 'cancel' | 'retry' | 'runNow';

const batchJobsMax = 500;
/** The number of jobs that are changed concurrently. Concurrent changes share log entries, which is faster than one entry for each. */
const changesMax = 50;
/** The maximum number of unfinished job groups in the cursor. The client sends the cursor back, so it must fit into a request. */
const groupsMax = 250;

/** Returns the error for a batch in which one change has failed. Its effect is unknown, because other changes may have succeeded. */
function partialFailure(error: unknown): Refusal {
  const { code, message, remedy } = answerOf(error, true);
  return new Refusal(
    code,
    `only some of the jobs may have changed: ${message}`,
    `${remedy}, and repeat the request`,
    'unknown',
  );
}

/**
 * Handles one request of a bulk retry, cancel or run-now. The client repeats the request with the returned cursor until that is `null`.
 *
 * Jobs are normally changed in the order of their keys. But `cancel` must remove the first waiting job of a group last, or the jobs behind it would
 * start. So the groups that occur in a page of keys go into the cursor, and are finished before the next page is read.
 *
 * `runNow` takes only the jobs that wait for a retry. A job that is planned for a later date keeps that date.
 */
class JobBatch {
  readonly #call: Call;
  readonly #change: Change;
  readonly #kind: string;
  readonly #state: JobStatus['state'];
  /** If set, the batch spares each job with a greater version, because that job has changed since the operator saw the list. */
  readonly #versionMax: number | undefined;
  readonly #refusals: string[] = [];
  #count = 0;

  constructor(call: Call, change: Change) {
    this.#call = call;
    this.#change = change;
    this.#kind = call.fields.text('kind');
    this.#state = change === 'runNow' ? 'waiting' : (call.fields.text('state', 'failed') as 'failed');
    this.#versionMax = call.fields.integer('versionMax', 0, Number.MAX_SAFE_INTEGER);
    // The waiting jobs of a group are cancelled together. A job that was spared would start without those ahead of it.
    for (const name of ['prefix', 'versionMax'])
      if (change === 'cancel' && this.#state === 'waiting' && call.fields.any(name) !== undefined)
        throw new InvalidError(name, call.fields.any(name), 'leave it out to cancel waiting jobs');
  }

  async run(): Promise<JobBatchAnswer> {
    const given = cursorIn(this.#call.fields.text('after', ''), groupsMax);
    const { key, groups } = given.groups.length > 0 ? given : await this.#changePage(given.key ?? '');
    const open: string[] = [];
    for (let at = 0; at < groups.length; at += changesMax) {
      const steps = groups.slice(at, at + changesMax).map((group) => this.#cancelGroup(group, groups.length));
      open.push(...(await Promise.all(steps)).filter((group) => group !== undefined));
    }
    return this.#answer(cursorTextOf({ key, groups: open }));
  }

  /** Reads the next page of jobs, and changes those whose order does not matter. Resolves to a cursor with the groups of the other jobs. */
  async #changePage(after: string): Promise<JobCursor> {
    const group = this.#call.fields.any('group') as string | undefined;
    // If the request selects a group, list only its first job: no other job of a group can run, fail, or wait for its retry. The other waiting jobs
    // are left to `#cancelGroup`.
    const found = await this.#list(group === undefined ? { after, limit: batchJobsMax + 1 } : { group, limit: 1 });
    const needsOrder = this.#change === 'cancel' && this.#state === 'waiting';
    const groups = new Set(needsOrder && group !== undefined ? [group] : []);
    const taken: JobStatus[] = [];
    for (const job of found) {
      if (taken.length === batchJobsMax || groups.size === groupsMax) break;
      taken.push(job);
      if (needsOrder && job.group !== undefined) groups.add(job.group);
    }
    const unordered = taken.filter((job) => !needsOrder || job.group === undefined);
    await this.#changeEach(unordered.filter(({ last }) => this.#change !== 'runNow' || last !== null));
    const key = found.length > taken.length ? (taken.at(-1) as JobStatus).key : null;
    return { key, groups: [...groups] };
  }

  /**
   * Cancels the next jobs of one group. Each of the `groupCount` unfinished groups gets an equal share of the batch. Resolves to the group, or to
   * `undefined` if it is finished.
   */
  async #cancelGroup(group: string, groupCount: number): Promise<string | undefined> {
    const [share, width] = [Math.floor(batchJobsMax / groupCount), Math.ceil(changesMax / groupCount)];
    const jobs = await this.#list({ group, limit: share + 1 });
    await this.#changeEach(jobs.slice(1).reverse(), width);
    if (jobs.length > share) return group;
    await this.#changeEach(jobs.slice(0, 1));
    return undefined;
  }

  #list(range: ListJobsOptions & { limit: number }): Promise<readonly JobStatus[]> {
    return findJobs(this.#call, { ...range, state: this.#state });
  }

  /** Changes `width` jobs at a time. */
  async #changeEach(jobs: readonly JobStatus[], width = changesMax): Promise<void> {
    for (let at = 0; at < jobs.length; at += width) {
      const results = await Promise.all(jobs.slice(at, at + width).map((job) => this.#changeOne(job)));
      this.#count += results.filter(Boolean).length;
    }
  }

  async #changeOne({ key, version }: JobStatus): Promise<boolean> {
    if (version > (this.#versionMax ?? version)) return false;
    const change = this.#change;
    // These conditions spare a job that was planned again after the listing.
    const conditions = { cancel: { state: this.#state }, runNow: { onlyRetry: true }, retry: {} };
    const options = {
      ...conditions[change],
      ...(this.#versionMax !== undefined && { if: version }),
      signal: this.#call.signal,
    };
    const schedules = this.#call.node.use('schedules');
    try {
      return await schedules[change](this.#kind, key, options);
    } catch (error) {
      if (!isPaxakosError(error, 'PAXAKOS_INVALID')) throw partialFailure(error);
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
  fields: ['kind', 'group', 'prefix', 'after', ...(change === 'cancel' ? ['state', 'versionMax'] : [])],
  async answer(call): Promise<JobBatchAnswer> {
    call.node.use('schedules');
    const batch = new JobBatch(call, change);
    await call.node.demandMajority(call.signal);
    return batch.run();
  },
}));
