// The buttons that retry, run, cancel and pause jobs.
import type { JobKindStatus, JobStatus } from '@paxakos/schedules';
import type { JobBatchAnswer, JobChangeAnswer } from '../../answers.ts';
import { actionButton, pauseButton } from './actions.ts';
import { button, type Content, h } from './elements.ts';
import { type Failure, refusal } from './failure.ts';
import { ask, isOpen, type Question, showQuestion } from './question.ts';
import { post } from './requests.ts';
import { counted, number, quoted, sentence } from './texts.ts';

/** The tolerated clock skew, in milliseconds. A date that has just passed in the browser may still be in the future for the cluster. */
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

/** Each request continues after the last key, so a job that fails again at once is not retried twice. */
async function changeAll(verb: 'retry' | 'cancel', kind: string, own: Question): Promise<string> {
  let [count, refusedCount] = [0, 0];
  let after: string | null = '';
  let reason: string | undefined;
  const total = (): string =>
    `${counted(count, 'failed job')} ${verb === 'retry' ? 'will run again' : `${count === 1 ? 'is' : 'are'} cancelled`}`;
  while (after !== null && !own.isStopped && isOpen(own)) {
    const batch: JobBatchAnswer = await post<JobBatchAnswer>(`jobs/${verb}-all`, { kind, after }).catch(
      (error: Failure) => {
        throw count === 0 ? error : Object.assign(error, { message: `${total()}, but then: ${error.message}` });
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

export function allButtons(status: Pick<JobKindStatus, 'blocked' | 'failed' | 'isPaused' | 'kind'>): Content {
  const { blocked, failed, isPaused, kind } = status;
  const subject = `failed jobs of ${quoted(kind)}`;
  function allButton(verb: 'retry' | 'cancel', tone: '' | 'bad', effect: string): HTMLElement {
    const label = `${sentence(verb)} all`;
    const text = `The kind has ${counted(failed, 'failed job')} now, and more may fail meanwhile. ${effect}`;
    const onPress = (): void =>
      ask({
        title: `${label} ${subject}?`,
        body: () => [h('p', text), verb === 'cancel' && releaseWarning(blocked, 'them in their groups', isPaused)],
        verb: label,
        tone,
        canStop: true,
        work: (own) => changeAll(verb, kind, own),
      });
    return button(label, subject, onPress, tone, failed === 0);
  }
  return [
    allButton('retry', '', 'Each begins again with its first attempt.'),
    allButton('cancel', 'bad', 'They are deleted with their data. This cannot be undone.'),
  ];
}

export function jobButtons(job: JobStatus, isPaused: boolean | undefined): Content {
  const { at, blocked, group = '', key, kind, last, state } = job;
  const subject = `the job ${quoted(key)}`;
  async function change(verb: string, fields: object, done: string): Promise<string> {
    const { isChanged } = await post<JobChangeAnswer>(`jobs/${verb}`, { kind, key, ...fields });
    if (isChanged) return `${sentence(subject)} ${done}`;
    const reason = verb === 'run-now' ? 'waits for no date or backoff any more' : `is no longer in the state ${state}`;
    throw refusal(`${subject} ${reason}, so nothing has changed`, 'look at it again');
  }
  const effect = `is deleted with its data${state === 'running' ? ', and its run is aborted' : ''}`;
  const cancel = (): void =>
    ask({
      title: `Cancel ${subject}?`,
      body: () => [
        h('p', `This ${state} job of ${quoted(kind)} ${effect}. This cannot be undone.`),
        releaseWarning(blocked, `it in the group ${quoted(group)}`, isPaused),
      ],
      verb: 'Cancel the job',
      tone: 'bad',
      work: () => change('cancel', { state }, 'is cancelled.'),
    });
  const runNow = (): void =>
    ask({
      title: `Run ${subject} now?`,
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
      work: () => change('run-now', {}, 'is due now.'),
    });
  const isDelayed = state === 'waiting' && at !== null && Date.parse(at) > Date.now() - skewMsMax;
  return [
    isDelayed && button('Run now', subject, runNow),
    state === 'failed' && actionButton('Retry', subject, () => change('retry', {}, 'will run again.')),
    button('Cancel', subject, cancel, 'bad'),
  ];
}
