// The buttons that act without a confirmation, and the toast that reports the outcome of an action.
import { type Alert, alertOf } from './action-alert.ts';
import { button, byId, h, keyed } from './elements.ts';
import { type Outcome, outcomeOf } from './failure.ts';
import { page } from './page-state.ts';
import { refill } from './patch.ts';
import { post } from './requests.ts';
import { sentence } from './texts.ts';

let toastTimer: number | undefined;
let shown: { readonly action: string; readonly outcome: Outcome<string> } | undefined;

export function clearToast(): void {
  clearTimeout(toastTimer);
  shown = undefined;
  refill(byId('toast'));
}

/**
 * Shows the outcome of an action. A success disappears after 8 s, and so does a request that an outage has refused, once that outage is over. Any
 * other failure stays until it is dismissed, or the next action ends.
 */
export function showToast(action: string, outcome: Outcome<string>): void {
  clearTimeout(toastTimer);
  shown = { action, outcome };
  const { failure, value } = outcome;
  const { text, tone }: Alert = failure ? alertOf(action, failure) : { tone: 'good', text: value };
  refill(byId('toast'), h(`div.alert.${tone}`, h('span', text), failure && button('Dismiss', '', clearToast, 'plain')));
  if (tone !== 'bad' && failure?.effect !== 'unknown') toastTimer = setTimeout(clearToast, 8_000);
}

export function refreshToast(): void {
  if (shown?.outcome.failure) showToast(shown.action, shown.outcome);
}

const pending = new Set<string>();

/** `work` resolves to the sentence that reports the success. */
export function actionButton(label: string, subject: string, work: () => Promise<string>): HTMLElement {
  const action = `${label.toLowerCase()} ${subject}`;
  async function act(): Promise<void> {
    pending.add(action);
    page.render();
    showToast(action, await outcomeOf(work()));
    await page.refresh();
    pending.delete(action);
    page.render();
  }
  return button(label, subject, act, '', pending.has(action));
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
