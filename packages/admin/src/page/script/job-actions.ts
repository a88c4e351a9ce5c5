// The buttons that retry, run, cancel and pause jobs.
import type { JobKindStatus, JobStatus } from '@paxakos/schedules';
import type { JobAnswer, JobBatchAnswer, JobChangeAnswer, JobsAnswer } from '../../answers.ts';
import { actionButton, pauseButton } from './actions.ts';
import { block, button, type Content, h } from './elements.ts';
import { type Failure, outcomeOf, refusal } from './failure.ts';
import { jsonOf } from './json-text.ts';
import { memberTime } from './member-clock.ts';
import { ask, isOpen, type Question, showQuestion } from './question.ts';
import { get, post } from './requests.ts';
import { counted, number, quoted, sentence } from './texts.ts';

/** The tolerated clock skew, in milliseconds. A date that has just passed for this member may still be in the future for the cluster. */
const skewMsMax = 60_000;

/** Warns that cancelling the first job of a group releases the jobs behind it. */
function releaseWarning(count: number | undefined, where: string, isPaused: boolean | undefined): Content {
  if (!count) return undefined;
  const start = isPaused ? 'will start once the kind is resumed' : 'will then start';
  const remedy = 'To drop them instead, first run "paxakos jobs cancel KIND --group GROUP --state waiting".';
  return h(
    'p.alert.warn',
    `${counted(count, 'job')} ${count === 1 ? 'waits' : 'wait'} behind ${where}, and ${start}. ${remedy}`,
  );
}

export function kindButton({ isPaused, kind }: Pick<JobKindStatus, 'isPaused' | 'kind'>): HTMLElement {
  const done = isPaused ? 'is not paused any more.' : 'is paused. Running jobs finish, and no further one starts.';
  return pauseButton(isPaused, `the kind ${quoted(kind)}`, 'jobs', { kind }, done);
}

/** The failed jobs that the page has listed: those whose keys begin with `prefix`, at the time of `latestVersion`. */
export interface Selection {
  readonly prefix: string;
  readonly latestVersion: number;
}

/** Each request continues after the last key, so a job that fails again at once is not retried twice. */
async function changeAll(verb: 'retry' | 'cancel', fields: object, own: Question): Promise<string> {
  let [count, refusedCount] = [0, 0];
  let after: string | null = '';
  let reason: string | undefined;
  const total = (): string =>
    `${counted(count, 'failed job')} ${verb === 'retry' ? 'will run again' : `${count === 1 ? 'is' : 'are'} cancelled`}`;
  while (after !== null && !own.isStopped && isOpen(own)) {
    const batch: JobBatchAnswer = await post<JobBatchAnswer>(`jobs/${verb}-all`, { ...fields, after }).catch(
      (error: Failure) => {
        throw count === 0 ? error : Object.assign(error, { done: total() });
      },
    );
    count += batch.count;
    refusedCount += batch.refusedCount ?? 0;
    reason ??= batch.refusal;
    after = batch.after;
    if (isOpen(own)) showQuestion({ progress: `${total()}…` });
  }
  if (refusedCount > 0) throw refusal(`${total()}, but ${number(refusedCount)} cannot be retried`, reason);
  return `${total()}.${after === null ? '' : ' You have stopped before the others.'}`;
}

/** The number of failed jobs that a bulk action takes, and of the jobs that wait behind them. */
type Extent = Pick<JobKindStatus, 'blocked' | 'failed'>;

/** Counts the jobs of a selection page by page, while the dialog `own` is open. */
async function extentOf(kind: string, { latestVersion, prefix }: Selection, own: Question): Promise<Extent> {
  const extent = { blocked: 0, failed: 0 };
  for (let after: string | undefined = ''; after !== undefined && isOpen(own);) {
    const { hasMore, jobs }: JobsAnswer = await get('jobs/list', { kind, state: 'failed', prefix, after, limit: 500 });
    for (const { blocked = 0 } of jobs.filter(({ version }) => version <= latestVersion)) {
      extent.blocked += blocked;
      extent.failed += 1;
    }
    after = hasMore ? jobs.at(-1)?.key : undefined;
  }
  return extent;
}

export function allButtons(
  status: Extent & Pick<JobKindStatus, 'isPaused' | 'kind'>,
  selection: Selection,
  isEmpty: boolean,
): Content {
  const { isPaused, kind } = status;
  const { latestVersion, prefix } = selection;
  const subject = `failed jobs of ${quoted(kind)}${prefix && ` that begin with ${quoted(prefix)}`}`;
  function allButton(verb: 'retry' | 'cancel', tone: '' | 'bad', effect: string): HTMLElement {
    const label = `${sentence(verb)} all`;
    const fields = { kind, ...(prefix && { prefix }), ...(verb === 'cancel' && { versionMax: latestVersion }) };
    async function onPress(): Promise<void> {
      let extent: Extent | undefined = prefix === '' ? status : undefined;
      const jobs = (): string =>
        extent ? counted(extent.failed, 'failed job') : 'the failed jobs with this prefix, which are not counted yet';
      const own: Question = {
        title: `${label} ${subject}?`,
        action: `${verb} all ${subject}`,
        body: () => [
          h('p', `This ${verb === 'retry' ? 'retries' : 'cancels'} ${jobs()}. ${effect}`),
          verb === 'cancel' && releaseWarning(extent?.blocked, 'them in their groups', isPaused),
        ],
        verb: label,
        tone,
        canStop: true,
        work: () => changeAll(verb, fields, own),
      };
      ask(own);
      extent ??= (await outcomeOf(extentOf(kind, selection, own))).value;
      // A count that overlaps the action would miss jobs.
      if (isOpen(own) && !own.isBusy) showQuestion();
      else extent = undefined;
    }
    return button(label, subject, onPress, tone, isEmpty);
  }
  return [
    allButton('retry', '', 'Each begins again with its first attempt. More may fail meanwhile.'),
    allButton(
      'cancel',
      'bad',
      'They are deleted with their data. This cannot be undone. Jobs that fail or change from now on are spared.',
    ),
  ];
}

/** Cancels the job that the dialog shows, even if it has run since then. If someone else has planned it anew, the dialog shows the new job, and asks again. */
function cancelJob(job: JobStatus, isPaused: boolean | undefined): void {
  const { key, kind } = job;
  const subject = `the job ${quoted(key)}`;
  let shown = job;
  function body(): Content {
    const { blocked, data, group = '', state } = shown;
    const effect = `is deleted with its data${state === 'failed' ? '' : ', and a run in progress is aborted'}`;
    return [
      h('p', `This ${state} job of ${quoted(kind)} ${effect}. This cannot be undone.`),
      data !== undefined && block(jsonOf(data)),
      releaseWarning(blocked, `it in the group ${quoted(group)}`, isPaused),
    ];
  }
  async function work(own: Question): Promise<string> {
    const { isChanged } = await post<JobChangeAnswer>('jobs/cancel', {
      kind,
      key,
      unlessPlannedAfter: shown.version,
    });
    if (isChanged) return `${sentence(subject)} is cancelled.`;
    const { job: newer } = await get<JobAnswer>('jobs/get', { kind, key });
    if (newer === null) return `${sentence(subject)} is already gone: it has succeeded, or was cancelled.`;
    shown = newer;
    own.verb = 'Cancel the changed job';
    throw refusal('this job is not cancelled, because it was planned anew or retried meanwhile', 'check it above');
  }
  ask({ title: `Cancel ${subject}?`, action: `cancel ${subject}`, body, verb: 'Cancel the job', tone: 'bad', work });
}

export function jobButtons(job: JobStatus, isPaused: boolean | undefined): Content {
  const { at, group = '', key, kind, last, state, version } = job;
  const subject = `the job ${quoted(key)}`;
  async function change(verb: 'retry' | 'run-now', done: string): Promise<string> {
    const { isChanged } = await post<JobChangeAnswer>(`jobs/${verb}`, { kind, key, if: version });
    if (isChanged) return `${sentence(subject)} ${done}`;
    const reason = verb === 'run-now' ? 'has changed or become due' : 'has changed';
    throw refusal(`${subject} ${reason} meanwhile, so this request has done nothing`, 'look at it again');
  }
  const runNow = (): void =>
    ask({
      title: `Run ${subject} now?`,
      action: `run ${subject} now`,
      body: () => [
        h(
          'p',
          last
            ? 'It skips the rest of its backoff, and keeps its count of attempts.'
            : `It does not wait for its date, ${at}.`,
        ),
        group && h('p', `It ${last ? 'stays first in' : 'runs after the due jobs of'} the group ${quoted(group)}.`),
        isPaused && h('p', 'The kind is paused, so the job starts once the kind is resumed.'),
      ],
      verb: 'Run it now',
      work: () => change('run-now', 'is due now.'),
    });
  const isDelayed = state === 'waiting' && at !== null && Date.parse(at) > memberTime() - skewMsMax;
  return [
    isDelayed && button('Run now', subject, runNow),
    state === 'failed' && actionButton('Retry', subject, () => change('retry', 'will run again.')),
    button('Cancel', subject, () => cancelJob(job, isPaused), 'bad'),
  ];
}
