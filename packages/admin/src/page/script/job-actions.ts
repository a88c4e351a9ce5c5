// The buttons that retry, cancel and pause jobs.
import type { JobKindStatus, JobStatus } from '@paxakos/schedules';
import type { JobBatchAnswer, JobChangeAnswer } from '../../answers.ts';
import { actionButton, pauseButton } from './actions.ts';
import { button, type Content, h } from './elements.ts';
import { type Failure, refusal } from './failure.ts';
import { ask, isOpen, type Question, showQuestion } from './question.ts';
import { post } from './requests.ts';
import { counted, number, quoted, sentence } from './texts.ts';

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

export function allButtons({ failed, kind }: Pick<JobKindStatus, 'failed' | 'kind'>): Content {
  const subject = `failed jobs of ${quoted(kind)}`;
  function allButton(verb: 'retry' | 'cancel', tone: '' | 'bad', effect: string): HTMLElement {
    const label = `${sentence(verb)} all`;
    const text = `The kind has ${counted(failed, 'failed job')} now, and more may fail meanwhile. ${effect}`;
    const onPress = (): void =>
      ask({
        title: `${label} ${subject}?`,
        body: () => h('p', text),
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

export function jobButtons({ key, kind, state }: JobStatus): Content {
  const subject = `the job ${quoted(key)}`;
  async function change(verb: string, fields: object, done: string): Promise<string> {
    const { isChanged } = await post<JobChangeAnswer>(`jobs/${verb}`, { kind, key, ...fields });
    if (isChanged) return `${sentence(subject)} ${done}`;
    throw refusal(`${subject} is no longer in the state ${state}, so nothing has changed`, 'look at it again');
  }
  const effect = `is deleted with its data${state === 'running' ? ', and its run is aborted' : ''}`;
  const cancel = (): void =>
    ask({
      title: `Cancel ${subject}?`,
      body: () => h('p', `This ${state} job of ${quoted(kind)} ${effect}. This cannot be undone.`),
      verb: 'Cancel the job',
      tone: 'bad',
      work: () => change('cancel', { state }, 'is cancelled.'),
    });
  return [
    state === 'failed' && actionButton('Retry', subject, () => change('retry', {}, 'will run again.')),
    button('Cancel', subject, cancel, 'bad'),
  ];
}
