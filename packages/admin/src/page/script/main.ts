// The script of the status page, which runs in the browser. The build bundles this folder into the string of `../page-script.ts`. This file
// polls the overview, and stores and removes the token.
import type { Overview } from '../../answers.ts';
import { clearToast, refreshToast } from './actions.ts';
import { type CardRanges, fieldsOf } from './card-ranges.ts';
import { showCluster } from './cluster-cards.ts';
import { button, byId, type Tone } from './elements.ts';
import { type Failure, outcomeOf, textOf } from './failure.ts';
import { keepingScrollPosition } from './focus.ts';
import { forgetFolds } from './folded-list.ts';
import { setMemberTime } from './member-clock.ts';
import { navigate } from './navigation.ts';
import { endOutage, noteOutage } from './outage.ts';
import { canAct, page } from './page-state.ts';
import { forgetParts, showParts } from './part-cards.ts';
import { fill } from './patch.ts';
import { resumeQuestion, showQuestion, suspendQuestion } from './question.ts';
import { get, token } from './requests.ts';
import { sentence, span } from './texts.ts';
import { refreshView, showView } from './view.ts';

const tokenField = byId<HTMLInputElement>('token');
let answeredAt: number | undefined;
let timer: number | undefined;
let pollCount = 0;

function render(): void {
  if (page.overview !== undefined) {
    showCluster(page.overview);
    showParts(page.overview);
  }
  showView();
  fill('session', '', canAct() && token.get() !== null && button('Lock', 'the page', lock, 'plain'));
}

/** Forgets the token, and removes all data that needed it from the page. */
function forget(): void {
  token.forget();
  page.overview = undefined;
  page.ranges = {};
  answeredAt = undefined;
  forgetParts();
  for (const { id } of document.querySelectorAll('section')) fill(id, '');
  suspendQuestion();
  forgetFolds();
  clearToast();
  navigate();
  byId('login').hidden = false;
}

async function lock(): Promise<void> {
  forget();
  await poll();
  tokenField.focus();
}

function showNotice(tone: Tone, state: string, text: string): void {
  fill('live', `chip ${tone}`, state);
  fill('notice', tone, text, answeredAt && ` What you see is ${span(Date.now() - answeredAt)} old.`);
  byId('main').className = 'old';
  document.title = `${sentence(state)} · paxakos`;
}

function showFailure(failure: Failure): void {
  if (failure.isUnavailable) noteOutage();
  const silence = 'This node does not answer. The others may still work, so open the page of another member.';
  if (failure.code === 'PAXAKOS_ADMIN_TOKEN') {
    if (token.get() !== null) fill('wrong', 'chip bad', 'wrong token');
    forget();
    showNotice('warn', 'locked', 'Enter the admin token of this node.');
  } else if (failure.code !== undefined) showNotice('warn', 'waiting', textOf(failure));
  else showNotice('bad', 'no answer', failure.status === undefined ? silence : textOf(failure));
}

function show(next: Overview, ranges: CardRanges): void {
  // The node has restarted without a token.
  if (canAct() && !next.showsValues) forget();
  const hasNewAccess = next.showsValues !== page.overview?.showsValues;
  page.overview = next;
  page.loadedRanges = ranges;
  setMemberTime(next.now);
  answeredAt = Date.now();
  fill('live', 'chip good', 'live');
  fill('notice', '');
  byId('main').className = '';
  byId('login').hidden = true;
  if (hasNewAccess) navigate();
  else page.render();
  if (canAct()) resumeQuestion();
  if (!next.cluster.hasMajority) noteOutage();
  else if (endOutage()) {
    refreshToast();
    showQuestion();
  }
}

async function poll(): Promise<void> {
  clearTimeout(timer);
  const own = ++pollCount;
  const { ranges } = page;
  const { failure, value } = await outcomeOf(get<Overview>('overview', fieldsOf(ranges), 4_000));
  if (own !== pollCount) return;
  timer = setTimeout(() => void poll(), document.hidden ? 5_000 : 1_000);
  if (failure === undefined) show(value, ranges);
  else showFailure(failure);
}

page.render = () => keepingScrollPosition(render);
page.refresh = () => Promise.all([poll(), refreshView()]);

byId('login').addEventListener('submit', (event) => {
  event.preventDefault();
  const text = tokenField.value.trim();
  const fitsHeader = /^[ -~]+$/.test(text);
  if (fitsHeader) token.set(text);
  fill('wrong', 'chip bad', !fitsHeader && 'wrong token');
  tokenField.value = '';
  void poll();
});
document.addEventListener('visibilitychange', () => void page.refresh());
void poll();
