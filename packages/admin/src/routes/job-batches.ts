// Changes all jobs of a kind or of a group that are in one state. Each request handles one batch, so its time and memory are bounded.
import { jobsMap, mapsIn } from '@paxakos/coordination/jobs';
import { isPaxakosError } from '@paxakos/core/contracts';
import type { JobStatus, ListJobsOptions } from '@paxakos/schedules';
import type { JobBatchAnswer } from '../answers.ts';
import { answerOf, Refusal } from '../http/refusal.ts';
import type { Call, Route } from '../http/route.ts';
import { cursorIn, cursorTextOf, type JobCursor, type OpenGroup } from './job-cursor.ts';

type Change = 'cancel' | 'retry' | 'runNow';

const batchJobsMax = 500;
/** The number of jobs that are changed concurrently. Concurrent changes share log entries, which is faster than one entry for each. */
const changesMax = 50;
/** The maximum number of unfinished job groups in the cursor. The client sends the cursor back, so it must fit into a request. */
const groupsMax = 250;
/** The tolerated clock skew, in milliseconds. A date that has just passed on this node may still be in the future for the cluster. */
const skewMsMax = 60_000;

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

/** Returns true for a job that has not started, and may still wait for its date. */
const isDelayed = ({ at, last }: JobStatus): boolean =>
  last === null && at !== null && Date.parse(at) > Date.now() - skewMsMax;

/**
 * Handles one request of a bulk retry, cancel or run-now. The client repeats the request with the returned cursor until that is `null`.
 *
 * Jobs are normally changed in the order of their keys. But the waiting jobs of a group need a special order. `runNow` must follow the group's
 * order, because delayed jobs join their group in the order of the calls. `cancel` must remove the first job last, or the jobs behind it would
 * start. So the groups that occur in a page of keys go into the cursor, and are finished before the next page is read.
 *
 * A job that `runNow` has started may fail or plan itself again before the last request. Its version then exceeds the cursor's `versionMax`,
 * so no job is started twice.
 */
class JobBatch {
  readonly #call: Call;
  readonly #change: Change;
  readonly #kind: string;
  readonly #state: JobStatus['state'];
  readonly #refusals: string[] = [];
  #count = 0;
  #versionMax: number | undefined;

  constructor(call: Call, change: Change) {
    this.#call = call;
    this.#change = change;
    this.#kind = call.fields.text('kind');
    this.#state = change === 'runNow' ? 'waiting' : (call.fields.text('state', 'failed') as 'failed');
  }

  async run(): Promise<JobBatchAnswer> {
    const { fields, node, signal } = this.#call;
    const given = cursorIn(fields.text('after', ''), groupsMax);
    const lastVersionIn = (state: unknown): number => mapsIn(state).lastJobVersion;
    if (this.#change === 'runNow')
      this.#versionMax =
        given.versionMax ?? (await node.host.node.read(lastVersionIn, { consistency: 'linearizable', signal }));
    const { key, groups } = given.groups.length > 0 ? given : await this.#changePage(given.key ?? '');
    const open: OpenGroup[] = [];
    for (let at = 0; at < groups.length; at += changesMax) {
      const steps = groups.slice(at, at + changesMax).map((group) => this.#changeGroup(group, groups.length));
      open.push(...(await Promise.all(steps)).filter((group) => group !== undefined));
    }
    return this.#answer(cursorTextOf({ key, groups: open, versionMax: this.#versionMax }));
  }

  /** Reads the next page of jobs, and changes those whose order does not matter. Resolves to a cursor with the groups of the other jobs. */
  async #changePage(after: string): Promise<JobCursor> {
    const group = this.#call.fields.any('group') as string | undefined;
    // If the request selects a group, list only its first job: no other job of a group can run, fail, or wait for its retry. The other waiting jobs
    // are left to `#changeGroup`.
    const found = await this.#list(group === undefined ? { after, limit: batchJobsMax + 1 } : { group, limit: 1 });
    const eligible = new Set(await this.#eligible(found));
    const groups = new Set(group !== undefined && this.#state === 'waiting' ? [group] : []);
    const taken: JobStatus[] = [];
    for (const job of found) {
      if (taken.length === batchJobsMax || groups.size === groupsMax) break;
      taken.push(job);
      if (eligible.has(job) && this.#needsOrder(job)) groups.add(job.group as string);
    }
    await this.#changeEach(taken.filter((job) => eligible.has(job) && !this.#needsOrder(job)));
    const key = found.length > taken.length ? (taken.at(-1) as JobStatus).key : null;
    return { key, groups: Array.from(groups, (name) => [name, '', null]) };
  }

  /**
   * Returns the jobs that may be changed. For `runNow`, those are the jobs that have a date, and have not changed since the first request of this
   * bulk change. For `retry` and `cancel`, returns all jobs.
   */
  async #eligible(jobs: readonly JobStatus[]): Promise<readonly JobStatus[]> {
    const versionMax = this.#versionMax;
    if (versionMax === undefined) return jobs;
    const look = (state: unknown): readonly JobStatus[] =>
      jobs.filter(
        ({ at, kind, key }) =>
          at !== null && (mapsIn(state).get(jobsMap, `${kind}\n${key}`)?.version ?? 0) <= versionMax,
      );
    return this.#call.node.host.node.read(look, { consistency: 'stale' });
  }

  #needsOrder(job: JobStatus): boolean {
    return job.group !== undefined && this.#state === 'waiting' && (this.#change === 'cancel' || isDelayed(job));
  }

  /**
   * Changes the next jobs of one group. Each of the `groupCount` unfinished groups gets an equal share of the batch. Resolves to the group's entry
   * for the next cursor, or to `undefined` if the group is finished.
   */
  async #changeGroup(open: OpenGroup, groupCount: number): Promise<OpenGroup | undefined> {
    const [group, after, at] = open;
    const [share, width] = [Math.floor(batchJobsMax / groupCount), Math.ceil(changesMax / groupCount)];
    if (this.#change === 'cancel') {
      const jobs = await this.#list({ group, limit: share + 1 });
      await this.#changeEach(jobs.slice(1).reverse(), width);
      if (jobs.length > share) return open;
      await this.#changeEach(jobs.slice(0, 1));
      return undefined;
    }
    const jobs = await this.#list({ group, after, limit: share });
    const { signal } = this.#call;
    const anchor = after === '' ? undefined : await this.#call.node.use('schedules').job(this.#kind, after, { signal });
    // `anchor` is the last job that the previous request processed. If its date has changed, it has run or was planned again, and may have moved
    // behind jobs that were not processed yet. Continuing after it would skip those, so restart at the head of the group.
    if (anchor !== undefined && anchor.at !== at) return [group, '', null];
    const changed = await this.#changeEach((await this.#eligible(jobs)).filter(isDelayed), width);
    const last = jobs[share - 1];
    return last && [group, last.key, changed.includes(last) ? null : last.at];
  }

  #list(range: ListJobsOptions): Promise<readonly JobStatus[]> {
    const { signal } = this.#call;
    return this.#call.node.use('schedules').jobs(this.#kind, { ...range, state: this.#state, signal });
  }

  /** Changes `width` jobs at a time. Resolves to those that have changed. */
  async #changeEach(jobs: readonly JobStatus[], width = changesMax): Promise<readonly JobStatus[]> {
    const results: boolean[] = [];
    for (let at = 0; at < jobs.length; at += width)
      results.push(...(await Promise.all(jobs.slice(at, at + width).map(({ key }) => this.#changeOne(key)))));
    const changed = jobs.filter((_, at) => results[at]);
    this.#count += changed.length;
    return changed;
  }

  async #changeOne(key: string): Promise<boolean> {
    const change = this.#change;
    // The condition on the state keeps `cancel` from deleting a job that was planned again after the listing.
    const options = { ...(change === 'cancel' && { state: this.#state }), signal: this.#call.signal };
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
  fields: change === 'cancel' ? ['kind', 'state', 'group', 'after'] : ['kind', 'group', 'after'],
  async answer(call): Promise<JobBatchAnswer> {
    call.node.use('schedules');
    const batch = new JobBatch(call, change);
    await call.node.demandMajority(call.signal);
    return batch.run();
  },
}));
