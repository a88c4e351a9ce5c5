import { checkedSignal, type SignalOptions, warnInTransaction } from '@paxakos/coordination';
import {
  checkedPlan,
  enclosingRuns,
  jobIdOf,
  jobPrefixOf,
  refuseInTransaction,
  warnOfPlan,
} from '@paxakos/coordination/jobs';
import { InvalidError } from '@paxakos/core/contracts';
import { checkedInteger } from '@paxakos/core/plugin-kit';
import type { JobCalls, JobKindCalls, JobStatus, ListJobsOptions } from '../jobs-api.ts';
import { checkedHandling, type Handling } from './handle-arguments.ts';
import { HandleLoop } from './handle-loop.ts';
import type { JobParts, OwnRun } from './job-attempt.ts';
import { jobStatusOf, recordIn, type StoredJob, unreadable } from './job-record.ts';
import { answerJobsMax } from './job-view.ts';
import { unlessChanged } from './run-hold.ts';

/** The limit for the sum of `concurrency` in one process. Beside a member of 0.5, each run holds a lock, and each kind has an open query. */
const placesMax = 8_192;

/** Returns the calls for the jobs of a member or a client. */
export function jobCalls(parts: JobParts): JobCalls & JobKindCalls {
  const { jobs } = parts;
  const loops = new Map<string, HandleLoop>();
  const find = (call: string, kind: string, key: string, options: SignalOptions): Promise<StoredJob | null> => {
    warnInTransaction('schedules', call);
    jobIdOf(call, kind, key);
    return ask(parts, 'job', { kind, key }, checkedSignal(call, options));
  };
  return {
    plan: outsideTransactions('plan', async (kind, key, options = {}) => {
      const id = jobIdOf('plan', kind, key);
      const run = enclosingRuns()(id) as OwnRun | undefined;
      const plan = checkedPlan(options, run?.token, ['signal']);
      const signal = checkedSignal('plan', options, ['at', 'data']);
      warnOfPlan(parts.reports.warnOnce, kind, plan);
      if (run === undefined || run.state === 'over') await jobs.set(id, plan, signal && { signal });
      else await run.replan(plan, signal ? { signal } : {});
    }),
    cancel: outsideTransactions('cancel', async (kind, key, given = {}) => {
      const id = jobIdOf('cancel', kind, key);
      checkedSignal('cancel', given, ['state']);
      const { state, ...options } = given;
      checkState('cancel', state);
      const enclosing = enclosingRuns()(id);
      const run = enclosing?.state === 'planned' ? enclosing : undefined;
      if (state !== undefined) {
        const job = await find('cancel', kind, key, options);
        if (job?.state !== state) return false;
        const isRemoved = await unlessChanged(jobs.delete(id, { if: job.version, ...options }).then(() => true));
        if (isRemoved && run !== undefined) run.state = 'over';
        return isRemoved ?? false;
      }
      // A plan of this run may follow at once.
      if (run !== undefined) run.state = 'over';
      // The first change only tells whether the job exists: version 0 means absent. With a read, a later `plan` could overtake this call.
      const isAbsent = unlessChanged(jobs.delete(id, { if: 0, ...options }).then(() => true));
      const [wasAbsent] = await Promise.all([isAbsent, jobs.delete(id, options)]);
      if (wasAbsent && run !== undefined) run.state = 'cancelled';
      return !wasAbsent;
    }),
    handle: async (kind, handler, options = {}) =>
      handle(parts, loops, checkedHandling(kind, handler as Handling['handler'], options)),
    async retry(kind, key, options = {}) {
      const job = await find('retry', kind, key, options);
      if (job?.state !== 'failed') return false;
      const record = recordIn(job);
      // Without an attempt, the plan itself was refused, and has neither its date nor its data.
      if (record.last === undefined) {
        const remedy = record === unreadable ? record.error : 'its plan was invalid: plan it again, or cancel it';
        throw new InvalidError('retry: the key', key, remedy as string);
      }
      const plan = { format: 1, at: record.at, data: record.data };
      return (
        (await unlessChanged(jobs.set(jobIdOf('retry', kind, key), plan, { if: job.version, ...options }))) !==
        undefined
      );
    },
    async job(kind, key, options = {}) {
      const job = await find('job', kind, key, options);
      return job === null ? undefined : jobStatusOf(kind, job);
    },
    jobs: (kind, options = {}) => list(parts, kind, options),
    jobKinds: async (options = {}) => ask(parts, 'kinds', { kind: '' }, checkedSignal('jobKinds', options)),
    pauseKind: (kind, options = {}) => control(parts, 'pauseKind', kind, options),
    resumeKind: (kind, options = {}) => control(parts, 'resumeKind', kind, options),
  };
}

async function control(
  { runs }: JobParts,
  call: keyof JobKindCalls,
  kind: string,
  options: SignalOptions,
): Promise<void> {
  warnInTransaction('schedules', call);
  jobPrefixOf(call, kind);
  await runs.pause(kind, call === 'pauseKind', checkedSignal(call, options));
}

/** The refusal is synchronous, so that it rejects the transaction, whose function awaits nothing. */
function outsideTransactions<Name extends 'plan' | 'cancel'>(name: Name, call: JobCalls[Name]): JobCalls[Name] {
  return ((kind: string, key: string, options?: SignalOptions) => {
    refuseInTransaction(name);
    return call(kind, key, options);
  }) as JobCalls[Name];
}

async function ask<Value>(
  { link }: JobParts,
  service: string,
  request: object,
  signal: AbortSignal | undefined,
): Promise<Value> {
  return (await link.query<Value>(`schedules/${service}`, request, { mode: 'linearizable', signal })).value;
}

async function handle(parts: JobParts, loops: Map<string, HandleLoop>, handling: Handling): Promise<void> {
  const { name: kind, concurrency, signal } = handling;
  if (parts.stopping.aborted || signal?.aborted) return;
  if (loops.get(kind)?.isEnding === false)
    throw new InvalidError(
      'handle: the kind',
      kind,
      'this process already handles it; raise concurrency, or abort its signal first',
    );
  let places = concurrency;
  for (const other of loops.values()) if (!other.isEnding) places += other.handling.concurrency;
  if (places > placesMax)
    throw new InvalidError(
      'handle.concurrency',
      concurrency,
      'all kinds of a process can have 8,192 together; lower some of them',
    );
  parts.reports.doubt(handling);
  const loop = new HandleLoop(parts, handling);
  loops.set(kind, loop);
  try {
    await loop.run();
  } finally {
    if (loops.get(kind) === loop) loops.delete(kind);
  }
}

function checkState(call: string, state: string | undefined): void {
  if (![undefined, 'waiting', 'running', 'failed'].includes(state))
    throw new InvalidError(`${call}.state`, state, "pass one of 'waiting', 'running', 'failed'");
}

async function list(parts: JobParts, kind: string, options: ListJobsOptions): Promise<readonly JobStatus[]> {
  jobPrefixOf('jobs', kind);
  const signal = checkedSignal('jobs', options, ['state', 'after', 'limit']);
  const { state, after = '', limit = 100 } = options;
  checkState('jobs', state);
  if (typeof after !== 'string')
    throw new InvalidError('jobs.after', after, 'pass the key of the last job that you have');
  checkedInteger('jobs.limit', limit, 1, 1_000);
  const found: JobStatus[] = [];
  while (found.length < limit) {
    const count = Math.min(limit - found.length, answerJobsMax);
    const range = { kind, state: state ?? null, after: found.at(-1)?.key ?? after, count };
    const page = await ask<readonly StoredJob[]>(parts, 'jobs', range, signal);
    found.push(...page.map((job) => jobStatusOf(kind, job)));
    if (page.length < count) break;
  }
  return found;
}
