import type { JobAnswer, JobChangeAnswer, JobKindsAnswer, JobPauseAnswer, JobsAnswer } from '@paxakos/admin';
import { showText } from '@paxakos/settings';
import type { Command } from 'commander';
import { addName, addSwitch, addText } from '../cli/options.ts';
import { integerOf } from '../cli/settings.ts';
import { CommandError, exitCodes, UsageError } from '../command-error.ts';
import { jsonOf, print, say, tableOf } from '../terminal/output.ts';
import { addClusterCommand, type ConnectionArguments, connect } from './connection.ts';
import { changeAll } from './job-batches.ts';

interface JobArguments extends ConnectionArguments {
  readonly state?: string;
  readonly group?: string;
  readonly after?: string;
  readonly limit?: string;
  readonly all?: boolean;
}

type Job = JobsAnswer['jobs'][number];

const pageLengthMax = 500;

/** Adds `paxakos jobs`. */
export function addJobCommands(program: Command): void {
  const jobs = program.command('jobs').description('Lists, retries, cancels and pauses planned jobs');
  const list = addClusterCommand(jobs, 'list [KIND]', 'Counts the jobs of each kind, or lists those of one kind');
  list.action((kind: string | undefined, given: JobArguments) =>
    kind === undefined ? printKinds(given) : printJobs(kind, given),
  );
  addText(list, '--state <STATE>', 'Only the jobs that are waiting, running or failed');
  addName(list, '--group <GROUP>', 'Only the jobs of this group, in the order in which they will run');
  addName(list, '--after <KEY>', 'Begin after this key');
  addText(list, '--limit <100>', 'List at most this many jobs');
  addClusterCommand(jobs, 'get <KIND> <KEY>', 'Prints a job with its data').action(printJob);
  const again = addClusterCommand(jobs, 'retry <KIND> [KEY]', 'Runs a failed job again').action(retry);
  addSwitch(again, '--all', 'Retry all failed jobs of the kind');
  const remove = addClusterCommand(jobs, 'cancel <KIND> [KEY]', 'Removes a job, also while it runs').action(cancel);
  addSwitch(remove, '--all', 'Remove all failed jobs of the kind');
  addText(
    remove,
    '--state <STATE>',
    'Only if it is waiting, running or failed; with --all, those instead of the failed ones',
  );
  addClusterCommand(jobs, 'pause <KIND>', 'Lets no further job of a kind start').action(pause);
  addClusterCommand(jobs, 'resume <KIND>', 'Lets the jobs of a paused kind start again').action(resume);
}

function unknown(what: string, kind: string, key: string): CommandError {
  const message = `no ${what} of the kind ${showText(kind)} has the key ${showText(key)}: see paxakos jobs list`;
  return new CommandError(message, { exitCode: exitCodes.notFound });
}

async function printKinds(given: JobArguments): Promise<void> {
  if ((given.state ?? given.group ?? given.after ?? given.limit) !== undefined)
    throw new UsageError('--state, --group, --after and --limit need a kind: pass one that paxakos jobs list shows');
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
  if (job === null) throw unknown('job', kind, key);
  const frames = job.last?.stack?.split('\n').map((frame) => `    ${frame}`) ?? [];
  print(given, job, [...linesOf([job]), ...frames, ...(job.data === undefined ? [] : ['', jsonOf(job.data)])]);
}

function checkChoice(key: string | undefined, { all }: JobArguments): void {
  if ((key === undefined) !== (all === true)) throw new UsageError('pass either the key of a job, or --all');
}

async function retry(kind: string, key: string | undefined, given: JobArguments): Promise<void> {
  checkChoice(key, given);
  const client = await connect(given);
  if (key !== undefined && !(await client.post<JobChangeAnswer>('/api/jobs/retry', { kind, key })).isChanged)
    throw unknown('failed job', kind, key);
  const { count, refusal, refusedCount } =
    key === undefined ? await changeAll(client, 'retry', { kind }) : { count: 1 };
  print(given, { count }, [`${count} failed ${count === 1 ? 'job' : 'jobs'} will run again`]);
  if (refusal !== undefined)
    throw new CommandError(`${refusedCount} of the failed jobs cannot be retried. The first: ${refusal}`, {
      code: 'PAXAKOS_INVALID',
      exitCode: exitCodes.usage,
    });
}

async function cancel(kind: string, key: string | undefined, given: JobArguments): Promise<void> {
  checkChoice(key, given);
  const client = await connect(given);
  const state = given.state?.toLowerCase() ?? (key === undefined ? 'failed' : undefined);
  if (key === undefined) {
    const { count } = await changeAll(client, 'cancel', { kind, state: state as string });
    return print(given, { count }, [`${count} ${state} ${count === 1 ? 'job is' : 'jobs are'} cancelled`]);
  }
  const answer = await client.post<JobChangeAnswer>('/api/jobs/cancel', { kind, key, state });
  if (!answer.isChanged) throw unknown(state === undefined ? 'job' : `${state} job`, kind, key);
  print(given, answer, ['the job is cancelled']);
}

async function pause(kind: string, given: ConnectionArguments): Promise<void> {
  const client = await connect(given);
  const answer = await client.post<JobPauseAnswer>('/api/jobs/pause', { kind });
  // The kind may be misspelled, while the operator believes that its jobs have stopped.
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
  // The kind may be misspelled, while the operator believes that its jobs run again.
  const paused = (await client.get<JobKindsAnswer>('/api/jobs')).kinds.filter(({ isPaused }) => isPaused);
  if (paused.length > 0)
    say(
      `still paused: ${paused
        .slice(0, 10)
        .map((each) => showText(each.kind))
        .join(', ')}`,
    );
}
