import type { JobAnswer, JobKindsAnswer, JobPauseAnswer, JobsAnswer } from '@paxakos/admin';
import { showText } from '@paxakos/settings';
import type { Command } from 'commander';
import { addName, addText } from '../cli/options.ts';
import { integerOf } from '../cli/settings.ts';
import { UsageError } from '../command-error.ts';
import { jsonOf, print, say, tableOf } from '../terminal/output.ts';
import { addClusterCommand, addReadingCommand, type ConnectionArguments, connect } from './connection.ts';
import { addJobChanges, unknownJob } from './job-changes.ts';

interface JobArguments extends ConnectionArguments {
  readonly state?: string;
  readonly group?: string;
  readonly prefix?: string;
  readonly after?: string;
  readonly limit?: string;
}

type Job = JobsAnswer['jobs'][number];

const pageLengthMax = 500;

/** Adds `paxakos jobs`. */
export function addJobCommands(program: Command): void {
  const jobs = program.command('jobs').description('Lists, retries, cancels and pauses planned jobs');
  const list = addReadingCommand(jobs, 'list [KIND]', 'Counts the jobs of each kind, or lists those of one kind');
  list.action((kind: string | undefined, given: JobArguments) =>
    kind === undefined ? printKinds(given) : printJobs(kind, given),
  );
  addText(list, '--state <STATE>', 'Only the jobs that are waiting, running or failed');
  addName(list, '--group <GROUP>', 'Only the jobs of this group, in the order in which they will run');
  addName(list, '--prefix <PREFIX>', 'Only the jobs whose keys begin with this text');
  addName(list, '--after <KEY>', 'Begin after this key');
  addText(list, '--limit <100>', 'List at most this many jobs');
  addReadingCommand(jobs, 'get <KIND> <KEY>', 'Prints a job with its data').action(printJob);
  addJobChanges(jobs);
  addClusterCommand(jobs, 'pause <KIND>', 'Lets no further job of a kind start').action(pause);
  addClusterCommand(jobs, 'resume <KIND>', 'Lets the jobs of a paused kind start again').action(resume);
}

async function printKinds(given: JobArguments): Promise<void> {
  if ((given.state ?? given.group ?? given.prefix ?? given.after ?? given.limit) !== undefined)
    throw new UsageError(
      '--state, --group, --prefix, --after and --limit need a kind: pass one that paxakos jobs list shows',
    );
  const answer = await (await connect(given)).get<JobKindsAnswer>('/api/jobs');
  const rows = answer.kinds.map(({ kind, waiting, running, failed, blocked, nextAt, isOverdue, isPaused }) => [
    kind,
    `${waiting}${blocked === undefined ? '' : ` (${blocked} behind failed jobs)`}`,
    ...[running, failed].map(String),
    `${nextAt ?? (waiting > (blocked ?? 0) ? 'now' : '-')}${isOverdue ? ' (overdue)' : ''}${isPaused ? ' (paused)' : ''}`,
  ]);
  print(given, answer, tableOf([['KIND', 'WAITING', 'RUNNING', 'FAILED', 'NEXT'], ...rows]));
}

function linesOf(jobs: readonly Job[]): string[] {
  const hasGroups = jobs.some(({ group }) => group !== undefined);
  const rows = jobs.map(({ key, group = '-', state, at, attempt, running, last, error }) => [
    key,
    ...(hasGroups ? [group] : []),
    running === null ? state : `${state} on ${running.node}`,
    at ?? 'at once',
    `${attempt}`,
    error ?? last?.error ?? last?.outcome ?? '-',
  ]);
  return tableOf([['KEY', ...(hasGroups ? ['GROUP'] : []), 'STATE', 'DUE', 'ATTEMPT', 'ERROR'], ...rows]);
}

async function printJobs(kind: string, given: JobArguments): Promise<void> {
  const limit = integerOf({ name: '--limit', text: given.limit ?? '100' }, 1);
  const client = await connect(given);
  const jobs: Job[] = [];
  let hasMore = true;
  while (hasMore && jobs.length < limit) {
    const range = { after: jobs.at(-1)?.key ?? given.after, limit: Math.min(limit - jobs.length, pageLengthMax) };
    const page = await client.get<JobsAnswer>('/api/jobs/list', {
      kind,
      state: given.state?.toLowerCase(),
      group: given.group,
      prefix: given.prefix,
      ...range,
    });
    jobs.push(...page.jobs);
    hasMore = page.hasMore;
  }
  print(given, { jobs, hasMore }, linesOf(jobs));
  if (hasMore) say('there are more jobs: raise --limit, or pass the last key as --after');
}

async function printJob(kind: string, key: string, given: JobArguments): Promise<void> {
  const { job } = await (await connect(given)).get<JobAnswer>('/api/jobs/get', { kind, key });
  if (job === null) throw unknownJob('job', kind, key);
  const frames = job.last?.stack?.split('\n').map((frame) => `    ${frame}`) ?? [];
  print(given, job, [...linesOf([job]), ...frames, ...(job.data === undefined ? [] : ['', jsonOf(job.data)])]);
}

async function pause(kind: string, given: ConnectionArguments): Promise<void> {
  const client = await connect(given);
  const answer = await client.post<JobPauseAnswer>('/api/jobs/pause', { kind });
  // Show the counts, so that the operator notices a misspelled kind, and does not believe that its jobs have stopped.
  const status = (await client.get<JobKindsAnswer>('/api/jobs')).kinds.find((each) => each.kind === kind);
  const jobs = status && `: ${status.waiting} waiting, ${status.running} still running`;
  print(given, answer, [`the kind ${showText(kind)} is paused${jobs ?? ''}`]);
  if (status !== undefined && status.waiting + status.running + status.failed === 0)
    say('the kind has no jobs at present: check its name with paxakos jobs list');
}

async function resume(kind: string, given: ConnectionArguments): Promise<void> {
  const client = await connect(given);
  const answer = await client.post<JobPauseAnswer>('/api/jobs/resume', { kind });
  print(given, answer, [`the kind ${showText(kind)} is not paused`]);
  // List the kinds that are still paused, so that the operator notices a misspelled kind.
  const paused = (await client.get<JobKindsAnswer>('/api/jobs')).kinds.filter(({ isPaused }) => isPaused);
  if (paused.length > 0)
    say(
      `still paused: ${paused
        .slice(0, 10)
        .map((each) => showText(each.kind))
        .join(', ')}`,
    );
}
