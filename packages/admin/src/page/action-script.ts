/** The part of the page's script that sends requests, asks before a destructive one, and reports the outcome. */
export const actionScript: string = String.raw`
const base = location.pathname.replace(/\/?$/, '/');
const storageKey = 'paxakos token ' + base;
// Rejects with an error that has the fields of the node's answer. Names travel in the query or the body, never in the path.
async function request(path, options, timeoutMs) {
  const token = sessionStorage.getItem(storageKey);
  const headers = { ...(token !== null && { authorization: 'Bearer ' + token }), ...(options.body && { 'content-type': 'application/json' }) };
  const [status, answer] = await fetch(location.origin + base + 'api/' + path, { ...options, headers, signal: AbortSignal.timeout(timeoutMs) })
    .then(async (response) => [response.status, await response.json()])
    .catch(() => []);
  if (status === 200) return answer;
  const failure = answer?.remedy ? answer : { message: 'this node does not answer', remedy: 'open the page of another member', effect: options.body && 'unknown' };
  throw Object.assign(new Error(), failure, { status });
}
const get = (path, fields = {}) => request(path + '?' + new URLSearchParams(Object.entries(fields).filter(([, value]) => value !== undefined)), {}, 15000);
const post = (path, fields) => request(path, { method: 'POST', body: JSON.stringify(fields) }, 15000);
const refusal = (message, remedy) => Object.assign(new Error(message), { remedy });
const textOf = ({ effect, message, remedy }) =>
  [message, effect === 'unknown' && 'the change may still take effect, so check before you repeat it', remedy].filter(Boolean).map((text) => sentence(text) + '.').join(' ');
let toastTimer;
// A failure stays until it is dismissed, or the next action ends.
function tell(tone, text) {
  clearTimeout(toastTimer);
  refill(byId('toast'), text && h('div.alert.' + tone, h('span', text), tone === 'bad' && button('Dismiss', '', () => tell(), 'plain')));
  if (tone === 'good') toastTimer = setTimeout(tell, 8000);
}
// The second click of a double click could hit the row that has moved up. A disabled button would lose the focus, so it is only marked.
function button(label, subject, onPress, tone = '', isOff = false) {
  const onclick = ({ detail }) => detail <= 1 && !isOff && onPress();
  return keyed(label, set(h('button.' + tone, label), { type: 'button', 'aria-label': subject ? label + ' ' + subject : undefined, 'aria-disabled': isOff || undefined, onclick }));
}
// The same holds for a key that is held down.
addEventListener('keydown', (event) => event.repeat && event.key === 'Enter' && event.target.matches('button') && event.preventDefault());
const pending = new Set();
// A button that acts at once. Its work resolves to the sentence that reports the success.
function actionButton(label, subject, work) {
  const id = label + ' ' + subject;
  return button(label, subject, async () => {
    pending.add(id);
    render();
    await work().then((text) => tell('good', text), (error) => tell('bad', textOf(error)));
    await refreshAll();
    pending.delete(id);
    render();
  }, '', pending.has(id));
}
function pauseButton(isPaused, subject, part, fields, done) {
  const work = () => post(part + (isPaused ? '/resume' : '/pause'), fields).then(() => sentence(subject) + done);
  return keyed('pause', actionButton(isPaused ? 'Resume' : 'Pause', subject, work));
}
const dialog = byId('dialog');
let question;
// Only the operator and the work of the question change the dialog. A refresh never does.
function showQuestion(changes) {
  const { alert, body, canStop, hasDraft, isBusy, progress, title, tone = '', verb, work } = Object.assign(question, changes);
  const form = h('form',
    set(h('h2', title), { id: 'question' }),
    keyed('body', h('div.body', body())),
    alert && keyed('alert', set(h('p.alert.bad', alert), { role: 'alert' })),
    isBusy && keyed('progress', set(h('p.soft', progress ?? 'Working…'), { role: 'status' })),
    keyed('buttons', h('div.buttons',
      keyed('leave', button(isBusy && canStop ? 'Stop' : hasDraft ? 'Discard' : work ? 'Go back' : 'Close', '', leave, 'plain', isBusy && !canStop)),
      work && keyed('confirm', button(verb, '', answer, tone, isBusy)),
    )),
  );
  refill(dialog, form);
}
// Puts the focus into the editor, or on the button that changes nothing.
const focusSafely = () => dialog.querySelector('textarea, button').focus();
function ask(given) {
  notePlace();
  question = given;
  dialog.replaceChildren();
  showQuestion();
  dialog.showModal();
  focusSafely();
}
function closeQuestion() {
  question = undefined;
  dialog.close();
  dialog.replaceChildren();
  mendFocus();
}
function leave() {
  if (question.isBusy) question.isStopped = true;
  else closeQuestion();
}
async function answer() {
  const own = question;
  if (own.isBusy || !own.work) return;
  showQuestion({ isBusy: true, isStopped: false, alert: undefined, progress: undefined });
  const [text, error] = await own.work(own).then((text) => [text], (error) => [undefined, error]);
  if (error !== undefined && question === own) {
    showQuestion({ isBusy: false, alert: textOf(error) });
    // After a conflict, the button overwrites the newer value. An impatient second Enter must not press it.
    focusSafely();
  } else {
    if (question === own) closeQuestion();
    if (canAct()) tell(error ? 'bad' : 'good', text ?? textOf(error));
  }
  await refreshAll();
}
function onEscape(event) {
  event.preventDefault();
  if (question.hasDraft && !question.isBusy) showQuestion({ alert: 'The edit is not saved. Save it, or press Discard.' });
  else leave();
}
addEventListener('keydown', (event) => {
  if (question === undefined || event.isComposing) return;
  if (event.key === 'Escape') onEscape(event);
  else if (event.key === 'Enter' && (event.ctrlKey || event.metaKey) && event.target.matches('textarea') && question.tone !== 'bad') answer();
});
dialog.addEventListener('cancel', onEscape);
// A browser can close a dialog without asking, as on the second gesture for "back".
dialog.addEventListener('close', () => !dialog.open && question !== undefined && closeQuestion());
addEventListener('beforeunload', (event) => question?.hasDraft && event.preventDefault());
`;
