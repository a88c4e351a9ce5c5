// The buttons that act without a confirmation, and the toast that reports the outcome of an action.
import { button, byId, h, keyed } from './elements.ts';
import { type Outcome, outcomeOf, textOf } from './failure.ts';
import { page } from './page-state.ts';
import { refill } from './patch.ts';
import { post } from './requests.ts';
import { sentence } from './texts.ts';

let toastTimer: number | undefined;

export function clearToast(): void {
  clearTimeout(toastTimer);
  refill(byId('toast'));
}

/** Shows the outcome of an action. A success disappears after 8 s. A failure stays until it is dismissed, or the next action ends. */
export function showToast({ failure, value }: Outcome<string>): void {
  clearTimeout(toastTimer);
  const alert = failure
    ? h('div.alert.bad', h('span', textOf(failure)), button('Dismiss', '', clearToast, 'plain'))
    : h('div.alert.good', h('span', value));
  refill(byId('toast'), alert);
  if (!failure) toastTimer = setTimeout(clearToast, 8_000);
}

const pending = new Set<string>();

/** `work` resolves to the sentence that reports the success. */
export function actionButton(label: string, subject: string, work: () => Promise<string>): HTMLElement {
  const id = `${label} ${subject}`;
  async function act(): Promise<void> {
    pending.add(id);
    page.render();
    showToast(await outcomeOf(work()));
    await page.refresh();
    pending.delete(id);
    page.render();
  }
  return button(label, subject, act, '', pending.has(id));
}

export function pauseButton(
  isPaused: boolean | undefined,
  subject: string,
  part: 'jobs' | 'schedules',
  fields: object,
  done: string,
): HTMLElement {
  const work = (): Promise<string> =>
    post(`${part}/${isPaused ? 'resume' : 'pause'}`, fields).then(() => `${sentence(subject)} ${done}`);
  return keyed('pause', actionButton(isPaused ? 'Resume' : 'Pause', subject, work));
}
