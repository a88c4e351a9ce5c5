import type { JobStatus, Schedules } from '@paxakos/schedules';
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

/** The overview shows this many running and this many failed jobs for each of the first `sampledKindsMax` kinds. */
const samplesMax = 5;
const sampledKindsMax = 10;
const pageLengthMax = 500;

/** Summarises the kinds of jobs. The keys of jobs often name a person, so sample jobs need the token, like the keys of maps. */
export async function jobOverview(call: Call, limit: number, signal: AbortSignal): Promise<JobSummaries> {
  const schedules = call.node.use('schedules');
  const all = (await schedules.jobKinds({ signal })).toSorted(
    (one, other) =>
      Number(other.isOverdue) - Number(one.isOverdue) ||
      Number(other.isPaused ?? false) - Number(one.isPaused ?? false) ||
      Math.sign(other.failed) - Math.sign(one.failed),
  );
  const summaries = all.slice(0, limit).map(async (counts, at) => {
    const states = call.hasToken && at < sampledKindsMax ? (['running', 'failed'] as const) : [];
    const pages = states
      .filter((state) => counts[state] > 0)
      .map((state) => schedules.jobs(counts.kind, { state, limit: samplesMax, signal }));
    return { ...counts, first: (await Promise.all(pages)).flat().map(({ data: _data, ...job }) => job) };
  });
  return { kinds: await Promise.all(summaries), hasMore: all.length > limit, isStale: false };
}

async function schedulesOf(call: Call): Promise<Schedules> {
  const schedules = call.node.use('schedules');
  await call.node.demandMajority(call.signal);
  return schedules;
}

async function listKinds(call: Call): Promise<JobKindsAnswer> {
  return { kinds: await (await schedulesOf(call)).jobKinds({ signal: call.signal }) };
}

async function listJobs(call: Call): Promise<JobsAnswer> {
  const { fields, signal } = call;
  const [kind, limit] = [fields.text('kind'), fields.integer('limit', 1, pageLengthMax) ?? 100];
  const found = await (await schedulesOf(call)).jobs(kind, {
    ...fields.some('state', 'group', 'after'),
    limit: limit + 1,
    signal,
  });
  const { items, hasMore } = boundedPage(found, limit, (job: JobStatus) => job);
  return { jobs: items, hasMore, isStale: false };
}

async function getJob(call: Call): Promise<JobAnswer> {
  const { fields, signal } = call;
  const [kind, key] = [fields.text('kind'), fields.text('key')];
  return { job: (await (await schedulesOf(call)).job(kind, key, { signal })) ?? null };
}

const changeRoute = (change: 'cancel' | 'retry' | 'runNow', verb: string = change): Route => ({
  method: 'POST',
  path: `/api/jobs/${verb}`,
  access: 'token',
  fields: change === 'cancel' ? ['kind', 'key', 'state'] : ['kind', 'key'],
  async answer(call): Promise<JobChangeAnswer> {
    const { fields, signal } = call;
    const [kind, key] = [fields.text('kind'), fields.text('key')];
    const schedules = await schedulesOf(call);
    return { isChanged: await schedules[change](kind, key, { ...fields.some('state'), signal }) };
  },
});

const pauseRoute = (change: 'pause' | 'resume'): Route => ({
  method: 'POST',
  path: `/api/jobs/${change}`,
  access: 'token',
  fields: ['kind'],
  async answer(call): Promise<JobPauseAnswer> {
    const [kind, method] = [call.fields.text('kind'), `${change}Kind` as const];
    await (await schedulesOf(call))[method](kind, { signal: call.signal });
    return { isPaused: change === 'pause' };
  },
});

export const jobRoutes: readonly Route[] = [
  { method: 'GET', path: '/api/jobs', access: 'local', answer: listKinds },
  {
    method: 'GET',
    path: '/api/jobs/list',
    access: 'token',
    fields: ['kind', 'state', 'group', 'after', 'limit'],
    answer: listJobs,
  },
  { method: 'GET', path: '/api/jobs/get', access: 'token', fields: ['kind', 'key'], answer: getJob },
  changeRoute('cancel'),
  changeRoute('retry'),
  changeRoute('runNow', 'run-now'),
  pauseRoute('pause'),
  pauseRoute('resume'),
];
