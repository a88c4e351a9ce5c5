// The dialog that asks before a destructive action, and holds the editor of a value.
import { showToast } from './actions.ts';
import { button, byId, type Content, h, isOn, keyed, set } from './elements.ts';
import { outcomeOf, textOf } from './failure.ts';
import { noteFocus, restoreFocus } from './focus.ts';
import { canAct, page } from './page-state.ts';
import { refill } from './patch.ts';

export interface Question {
  readonly title: string;
  readonly body: () => Content;
  /** The label of the button that starts `work`. */
  verb?: string;
  /** `'bad'` marks a destructive button, which Ctrl+Enter does not press. */
  tone?: '' | 'bad';
  /** Resolves to the sentence that reports the success. If it rejects, the dialog stays open. */
  readonly work?: (own: Question) => Promise<string>;
  /** True if `work` checks `isStopped`, so the dialog can offer a Stop button. */
  readonly canStop?: boolean;
  isStopped?: boolean;
  isBusy?: boolean;
  /** True if the editor has a text that closing would lose. */
  hasDraft?: boolean;
  alert?: string | undefined;
  progress?: string | undefined;
}

export const dialog = byId<HTMLDialogElement>('dialog');
let question: Question | undefined;

export const isOpen = (own: Question): boolean => question === own;

/** Updates and redraws the dialog. Only the operator's input and `work` call this, so the periodic refresh never disturbs the dialog. */
export function showQuestion(changes: Partial<Question> = {}): void {
  if (question === undefined) return;
  const { alert, body, canStop, hasDraft, isBusy, progress, title, tone, verb, work } = Object.assign(
    question,
    changes,
  );
  const leaveLabel = isBusy && canStop ? 'Stop' : hasDraft ? 'Discard' : work ? 'Go back' : 'Close';
  const buttons = [
    keyed('leave', button(leaveLabel, '', leave, 'plain', isBusy && !canStop)),
    verb && keyed('confirm', button(verb, '', confirm, tone, isBusy)),
  ];
  const form = h(
    'form',
    set(h('h2', title), { id: 'question' }),
    keyed('body', h('div.body', body())),
    alert && keyed('alert', set(h('p.alert.bad', alert), { role: 'alert' })),
    isBusy && keyed('progress', set(h('p.soft', progress ?? 'Working…'), { role: 'status' })),
    keyed('buttons', h('div.buttons', buttons)),
  );
  refill(dialog, form);
}

/** Puts the focus into the editor, or on the button that changes nothing. */
const focusSafely = (): void => dialog.querySelector<HTMLElement>('textarea, button')?.focus();

export function ask(given: Question): void {
  noteFocus();
  question = given;
  dialog.replaceChildren();
  showQuestion();
  dialog.showModal();
  focusSafely();
}

export function closeQuestion(): void {
  question = undefined;
  dialog.close();
  dialog.replaceChildren();
  restoreFocus();
}

function leave(): void {
  if (question?.isBusy) question.isStopped = true;
  else closeQuestion();
}

async function confirm(): Promise<void> {
  const own = question;
  if (own?.work === undefined || own.isBusy) return;
  showQuestion({ isBusy: true, isStopped: false, alert: undefined, progress: undefined });
  const outcome = await outcomeOf(own.work(own));
  if (outcome.failure !== undefined && isOpen(own)) {
    showQuestion({ isBusy: false, alert: textOf(outcome.failure) });
    // After a conflict, the button overwrites the newer value. An impatient second Enter must not press it.
    focusSafely();
  } else {
    if (isOpen(own)) closeQuestion();
    if (canAct()) showToast(outcome);
  }
  await page.refresh();
}

function onEscape(event: Event): void {
  event.preventDefault();
  if (question?.hasDraft && !question.isBusy)
    showQuestion({ alert: 'The edit is not saved. Save it, or press Discard.' });
  else leave();
}

addEventListener('keydown', (event) => {
  if (question === undefined || event.isComposing) return;
  const isShortcut = event.key === 'Enter' && (event.ctrlKey || event.metaKey) && isOn(event, 'textarea');
  if (event.key === 'Escape') onEscape(event);
  else if (isShortcut && question.tone !== 'bad') void confirm();
});
dialog.addEventListener('cancel', onEscape);
// A browser can close a dialog without asking, as on the second gesture for "back".
dialog.addEventListener('close', () => {
  if (!dialog.open && question !== undefined) closeQuestion();
});
addEventListener('beforeunload', (event) => {
  if (question?.hasDraft) event.preventDefault();
});
