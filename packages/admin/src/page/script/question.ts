// The dialog that asks before a destructive action, and holds the editor of a value.
import { type Alert, alertOf } from './action-alert.ts';
import { showToast } from './actions.ts';
import { button, byId, type Content, h, isOn, keyed, set } from './elements.ts';
import { type Failure, outcomeOf } from './failure.ts';
import { noteFocus, restoreFocus } from './focus.ts';
import { canAct, page } from './page-state.ts';
import { refill } from './patch.ts';

export interface Question {
  readonly title: string;
  /** What `work` does, in the words for a failure, such as `delete the key "a"`. */
  readonly action?: string;
  readonly body: () => Content;
  /** The label of the button that starts `work`. */
  verb?: string;
  /** `'bad'` marks a destructive button, which Ctrl+Enter does not press. */
  tone?: '' | 'bad';
  /** Resolves to the sentence that reports the success. If it rejects, or leaves a draft, the dialog stays open. */
  readonly work?: (own: Question) => Promise<string>;
  /** True if `work` checks `isStopped`, so the dialog can offer a Stop button. */
  readonly canStop?: boolean;
  isStopped?: boolean;
  isBusy?: boolean;
  /** True if the editor has a text that closing would lose. */
  hasDraft?: boolean;
  failure?: Failure | undefined;
  /** Shown in the place of a failure. */
  note?: Alert | undefined;
  progress?: string | undefined;
}

export const dialog = byId<HTMLDialogElement>('dialog');
let question: Question | undefined;
/** An editor with a draft, and its elements, while the page waits for a new token. */
let suspended: { readonly own: Question; readonly content: readonly Node[] } | undefined;

export const isOpen = (own: Question): boolean => question === own;

/** Updates and redraws the dialog. The periodic refresh calls this only at the end of an outage, so it never disturbs the operator. */
export function showQuestion(changes: Partial<Question> = {}): void {
  if (question === undefined) return;
  Object.assign(question, changes);
  const { action = '', body, canStop, failure, hasDraft, isBusy, note, progress, title, tone, verb, work } = question;
  const alert = note ?? (failure && alertOf(action, failure));
  const leaveLabel = isBusy && canStop ? 'Stop' : hasDraft ? 'Discard' : work && !isBusy ? 'Go back' : 'Close';
  const buttons = [
    keyed('leave', button(leaveLabel, '', leave, 'plain', isBusy && hasDraft)),
    verb && keyed('confirm', button(verb, '', confirm, tone, isBusy)),
  ];
  const form = h(
    'form',
    set(h('h2', title), { id: 'question' }),
    keyed('body', h('div.body', body())),
    alert && keyed('alert', set(h(`p.alert.${alert.tone}`, alert.text), { role: 'alert' })),
    isBusy && keyed('progress', set(h('p.soft', progress ?? 'Working…'), { role: 'status' })),
    keyed('buttons', h('div.buttons', buttons)),
  );
  refill(dialog, form);
}

/** Puts the focus into the editor, or on the button that changes nothing. */
const focusSafely = (): void => dialog.querySelector<HTMLElement>('textarea, button')?.focus();

export function ask(given: Question, content: readonly Node[] = []): void {
  noteFocus();
  question = given;
  dialog.replaceChildren(...content);
  showQuestion();
  dialog.showModal();
  focusSafely();
  syncHistory();
}

function closeQuestion(): void {
  question = undefined;
  dialog.close();
  dialog.replaceChildren();
  restoreFocus();
  syncHistory();
}

/** Closes the dialog, but keeps a draft for `resumeQuestion`. */
export function suspendQuestion(): void {
  if (question?.hasDraft) suspended = { own: question, content: [...dialog.childNodes] };
  closeQuestion();
}

export function resumeQuestion(): void {
  if (suspended === undefined) return;
  const { content, own } = suspended;
  suspended = undefined;
  ask(own, content);
  showQuestion({ note: { tone: 'warn', text: 'The editor still has your changes.' } });
}

/** A request in progress goes on without its dialog, and the toast reports its outcome. But a draft must stay until it is saved. */
function leave(): void {
  if (question?.isBusy && question.canStop) question.isStopped = true;
  else if (!question?.isBusy || !question.hasDraft) closeQuestion();
}

async function confirm(): Promise<void> {
  const own = question;
  if (own?.work === undefined || own.isBusy) return;
  showQuestion({ isBusy: true, isStopped: false, failure: undefined, note: undefined, progress: undefined });
  const outcome = await outcomeOf(own.work(own));
  const { failure, value } = outcome;
  own.isBusy = false;
  if (isOpen(own) && (failure !== undefined || own.hasDraft)) {
    showQuestion({ failure, note: value === undefined ? undefined : { tone: 'warn', text: value } });
    // After a conflict, the button overwrites the newer value. An impatient second Enter must not press it.
    focusSafely();
  } else {
    if (isOpen(own)) closeQuestion();
    if (canAct()) showToast(own.action ?? '', outcome);
  }
  await page.refresh();
}

function onEscape(event: Event): void {
  event.preventDefault();
  if (question?.hasDraft && !question.isBusy)
    showQuestion({ note: { tone: 'warn', text: 'The editor has your changes. Save them, or press Discard.' } });
  else leave();
}

/** The state of the entry that an open dialog adds to the browser's history, so that Back closes the dialog and keeps the list behind it. */
const dialogState = 'dialog';
let isGoingBack = false;

function syncHistory(): void {
  if (isGoingBack || (history.state === dialogState) === (question !== undefined)) return;
  isGoingBack = question === undefined;
  if (isGoingBack) history.back();
  else history.pushState(dialogState, '');
}

addEventListener('popstate', (event) => {
  if (!isGoingBack && question !== undefined) onEscape(event);
  isGoingBack = false;
  syncHistory();
});
// A reload keeps the entry of a dialog, but not the dialog.
syncHistory();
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
  if (question?.hasDraft || suspended) event.preventDefault();
});
