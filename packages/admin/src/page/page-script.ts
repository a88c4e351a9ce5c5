// The script of the status page. Its parts are strings, so that it survives any bundler. They share one scope.
import { actionScript } from './action-script.ts';
import { elementScript } from './element-script.ts';
import { jobsScript } from './jobs-script.ts';
import { mapScript } from './map-script.ts';
import { overviewScript } from './overview-script.ts';
import { patchScript } from './patch-script.ts';
import { viewScript } from './view-script.ts';

const polling = `
let overview;
let answeredAt;
let timer;
let turn = 0;
const canAct = () => overview?.showsValues === true;
function render() {
  steadily(() => {
    if (overview !== undefined) showOverview(overview);
    showView();
    fill('session', '', canAct() && sessionStorage.getItem(storageKey) !== null && button('Lock', 'the page', () => lock().then(() => byId('token').focus()), 'plain'));
  });
}
// Removes all that the token has revealed.
function forget() {
  sessionStorage.removeItem(storageKey);
  [overview, answeredAt, lastOf] = [undefined, undefined, {}];
  for (const { id } of document.querySelectorAll('section')) fill(id, '');
  closeQuestion();
  tell();
  navigate();
  byId('login').hidden = false;
}
function lock() {
  forget();
  return refresh();
}
function showFailure(tone, live, text) {
  fill('live', 'chip ' + tone, live);
  fill('notice', tone, text, answeredAt && ' What you see is ' + span(Date.now() - answeredAt) + ' old.');
  byId('main').className = 'old';
  document.title = sentence(live) + ' · paxakos';
}
function showError(error) {
  if (error.status === 401) {
    if (sessionStorage.getItem(storageKey) !== null) fill('wrong', 'chip bad', 'wrong token');
    forget();
    showFailure('warn', 'locked', 'Enter the admin token of this node.');
  } else if (error.code !== undefined) showFailure('warn', 'waiting', textOf(error));
  else showFailure('bad', 'no answer', 'This node does not answer. The others may still work, so open the page of another member.');
}
function show(next) {
  // The node has restarted without a token.
  if (canAct() && !next.showsValues) forget();
  const isUnlocking = next.showsValues && !canAct();
  [overview, answeredAt] = [next, Date.now()];
  fill('live', 'chip good', 'live');
  fill('notice', '');
  byId('main').className = '';
  byId('login').hidden = next.showsValues || !next.takesToken;
  if (isUnlocking) navigate();
  else render();
}
async function refresh() {
  clearTimeout(timer);
  const own = ++turn;
  const [next, error] = await request('overview', {}, 4000).then((next) => [next], (error) => [undefined, error]);
  if (own !== turn) return;
  timer = setTimeout(refresh, document.hidden ? 5000 : 1000);
  if (error === undefined) show(next);
  else showError(error);
}
const refreshAll = () => Promise.all([refresh(), refreshView()]);
function useToken(token) {
  const isHeader = /^[ -~]+$/.test(token);
  if (isHeader) sessionStorage.setItem(storageKey, token);
  fill('wrong', 'chip bad', !isHeader && 'wrong token');
}
byId('login').addEventListener('submit', (event) => {
  event.preventDefault();
  useToken(byId('token').value.trim());
  byId('token').value = '';
  refresh();
});
document.addEventListener('visibilitychange', refreshAll);
refresh();
`;

/** The script of the status page. */
export const pageScript: string = [
  elementScript,
  patchScript,
  actionScript,
  viewScript,
  jobsScript,
  mapScript,
  overviewScript,
  polling,
].join('');
