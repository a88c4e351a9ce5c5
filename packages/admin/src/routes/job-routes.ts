import { currentMaps } from '@paxakos/coordination/internal/jobs';
import type { JobKindStatus, JobStatus, Schedules } from '@paxakos/schedules';
import type {
  JobAnswer,
  JobChangeAnswer,
  JobKindsAnswer,
  JobPauseAnswer,
  JobSummaries,
  JobsAnswer,
} from '../answers.ts';
import type { Call, Route } from '../http/route.ts';
import { boundedPage } from './bounded-page.ts';
import { findJobs } from './job-search.ts';
import type { OverviewRange } from './overview-range.ts';

/** The overview shows this many running and this many failed jobs for each of the first `sampledKindsMax` kinds. */
const samplesMax = 5;
const sampledKindsMax = 10;
const firstPortion = 16;
const pageLengthMax = 500;

const withoutJobs = { waiting: 0, due: 0, delayed: 0, running: 0, failed: 0, nextAt: null, oldestDueAt: null };

/** Adds the kinds that have a worker, but no job. The result is sorted by name, so a kind keeps its position while its jobs come and go. */
export function withIdleKinds(kinds: readonly JobKindStatus[], handled: readonly string[]): readonly JobKindStatus[] {
  const idle = handled.map((kind): JobKindStatus => ({ kind, ...withoutJobs, isOverdue: false }));
  const byName = new Map([...idle, ...kinds].map((status) => [status.kind, status]));
  return [...byName.values()].sort((one, other) => (one.kind < other.kind ? -1 : 1));
}

/** Summarises the kinds of jobs. The keys of jobs often name a person, so sample jobs need the token, like the keys of maps. */
export async function jobOverview(
  call: Call,
  kinds: readonly JobKindStatus[],
  { limit, offset, prefix }: OverviewRange,
  signal: AbortSignal,
): Promise<JobSummaries> {
  const schedules = call.node.use('schedules');
  const all = kinds
    .filter(({ kind }) => kind.startsWith(prefix))
    .sort(
      (one, other) =>
        Number(other.isOverdue) - Number(one.isOverdue) ||
        Number(other.isPaused ?? false) - Number(one.isPaused ?? false) ||
        Math.sign(other.failed) - Math.sign(one.failed),
    );
  const summaries = all.slice(offset, offset + limit).map(async (counts, at) => {
    const states = call.hasToken && at < sampledKindsMax ? (['running', 'failed'] as const) : [];
    const pages = states
      .filter((state) => counts[state] > 0)
      .map((state) => schedules.jobs(counts.kind, { state, limit: samplesMax, signal }));
    return { ...counts, first: (await Promise.all(pages)).flat().map(({ data: _data, ...job }) => job) };
  });
  return { kinds: await Promise.all(summaries), hasMore: all.length > offset + limit, isStale: false };
}

/** Resolves to the API of schedules, once a majority has answered. */
export async function currentSchedules(call: Call): Promise<Schedules> {
  const schedules = call.node.use('schedules');
  await call.node.demandMajority(call.signal);
  return schedules;
}

async function listKinds(call: Call): Promise<JobKindsAnswer> {
  return { kinds: await (await currentSchedules(call)).jobKinds({ signal: call.signal }) };
}

async function listJobs(call: Call): Promise<JobsAnswer> {
  const { fields, node } = call;
  const limit = fields.integer('limit', 1, pageLengthMax) ?? 100;
  const range = { ...fields.some('state', 'group'), after: fields.text('after', '') };
  await currentSchedules(call);
  const latestVersion = currentMaps(node.host)?.jobs.lastVersion ?? 0;
  // A few large jobs fill a page, so the portions begin small. A group's listing may repeat a job, so they are collected by key.
  const found = new Map<string, JobStatus>();
  for (let [after, portion] = [range.after, firstPortion]; ; portion *= 2) {
    const count = Math.min(portion, limit + 1 - found.size);
    const next = await findJobs(call, { ...range, after, limit: count });
    for (const job of next) found.set(job.key, job);
    const { items, hasMore } = boundedPage(found.values(), limit, (job) => job);
    if (hasMore || next.length < count) return { jobs: items, hasMore, isStale: false, latestVersion };
    after = (next.at(-1) as JobStatus).key;
  }
}

async function getJob(call: Call): Promise<JobAnswer> {
  const { fields, signal } = call;
  const [kind, key] = [fields.text('kind'), fields.text('key')];
  return { job: (await (await currentSchedules(call)).job(kind, key, { signal })) ?? null };
}

const changeRoute = (change: 'cancel' | 'retry' | 'runNow', verb: string = change): Route => ({
  method: 'POST',
  path: `/api/jobs/${verb}`,
  access: 'token',
  fields: change === 'cancel' ? ['kind', 'key', 'if', 'state', 'unlessPlannedAfter'] : ['kind', 'key', 'if'],
  async answer(call): Promise<JobChangeAnswer> {
    const { fields, signal } = call;
    const [kind, key] = [fields.text('kind'), fields.text('key')];
    const schedules = await currentSchedules(call);
    return {
      isChanged: await schedules[change](kind, key, { ...fields.some('if', 'state', 'unlessPlannedAfter'), signal }),
    };
  },
});

const pauseRoute = (change: 'pause' | 'resume'): Route => ({
  method: 'POST',
  path: `/api/jobs/${change}`,
  access: 'token',
  fields: ['kind'],
  async answer(call): Promise<JobPauseAnswer> {
    const [kind, method] = [call.fields.text('kind'), `${change}Kind` as const];
    await (await currentSchedules(call))[method](kind, { signal: call.signal });
    return { isPaused: change === 'pause' };
  },
});

export const jobRoutes: readonly Route[] = [
  { method: 'GET', path: '/api/jobs', access: 'local', answer: listKinds },
  {
    method: 'GET',
    path: '/api/jobs/list',
    access: 'token',
    fields: ['kind', 'state', 'group', 'prefix', 'after', 'limit'],
    answer: listJobs,
  },
  { method: 'GET', path: '/api/jobs/get', access: 'token', fields: ['kind', 'key'], answer: getJob },
  changeRoute('cancel'),
  changeRoute('retry'),
  changeRoute('runNow', 'run-now'),
  pauseRoute('pause'),
  pauseRoute('resume'),
];
