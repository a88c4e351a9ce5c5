// Lists the jobs of a kind that are in one state, or the jobs of one group in their order.
import type { JobKindStatus, JobStatus } from '@paxakos/schedules';
import type { JobAnswer, JobKindsAnswer, JobsAnswer } from '../../answers.ts';
import { block, button, byId, type Content, chip, h, keyed, link, rowOf, set, soft } from './elements.ts';
import { focusOn } from './focus.ts';
import { allButtons, jobButtons, kindButton } from './job-actions.ts';
import { page } from './page-state.ts';
import { get } from './requests.ts';
import { counted, listed, number, oneLine, runningOn, sentence, timeOf } from './texts.ts';
import { goToPage, type Listing, type Loaded, pageLength, refreshView, searchForm, type View } from './view.ts';

export const jobStates = ['failed', 'running', 'waiting'] as const;
export type JobState = (typeof jobStates)[number];

const labels = ['Key', 'State', 'Attempts', 'Error', 'Actions'];

/** A job that does not exist. It has its other fields if the page has seen it before. */
type GoneJob = Partial<Omit<JobStatus, 'state'>> & { readonly key: string; readonly state: 'gone' };
type ShownJob = JobStatus | GoneJob;
type KindCounts = Pick<JobKindStatus, 'kind' | JobState> & Partial<JobKindStatus>;

interface JobsView extends View<JobStatus> {
  readonly state: JobState;
  status: KindCounts | undefined;
  /** If set, the view lists this group and ignores `state`. A group often names a person, so it is kept out of the URL. */
  group?: string | undefined;
  /** The key of the job whose details are shown, and that job once it is loaded. */
  openKey?: string | undefined;
  open?: ShownJob | undefined;
}

/** The view keeps the counts of `former` until it has loaded its own, so that the tabs do not flicker. */
export function jobsView(kind: string, state: string | null, former: View | undefined): View {
  const view: JobsView = {
    type: 'jobs',
    name: kind,
    state: jobStates.find((each) => each === state) ?? 'failed',
    status: former?.type === 'jobs' && former.name === kind ? (former as JobsView).status : undefined,
    cursors: [],
    load: () => loadJobs(view),
    show: () => showJobs(view),
  };
  return view;
}

async function loadJobs(view: JobsView): Promise<Loaded<JobStatus> & Pick<JobsView, 'open' | 'status'>> {
  const { cursors, group, name: kind, openKey: key } = view;
  const state = group === undefined ? view.state : undefined;
  const [{ hasMore, jobs }, { kinds }] = await Promise.all([
    get<JobsAnswer>('jobs/list', { kind, state, group, after: cursors.at(-1), limit: pageLength }),
    get<JobKindsAnswer>('jobs'),
  ]);
  const status = kinds.find((each) => each.kind === kind) ?? { kind, failed: 0, running: 0, waiting: 0 };
  if (key === undefined) return { hasMore, items: jobs, status, open: undefined };
  // The expanded job stays visible after it leaves the list, so that an operator can finish reading it, and sees the result of a retry.
  const open = jobs.find((job) => job.key === key) ?? (await get<JobAnswer>('jobs/get', { kind, key })).job;
  return { hasMore, items: jobs, status, open: open ?? { ...view.open, key, state: 'gone' } };
}

function stateOf(job: ShownJob): Content {
  if (job.state === 'gone') return chip(job.kind === undefined ? 'no such job' : 'done or cancelled');
  const { at, group, last, running, state } = job;
  if (running) return [chip('running', 'lead'), soft(runningOn(running))];
  // A job of a group may have reached its date, and still wait for the jobs ahead of it.
  const isQueued = group !== undefined && last === null && (at === null || Date.parse(at) <= Date.now());
  if (state === 'waiting' && isQueued) return [chip(state), soft(' in its group')];
  if (state !== 'failed') return [chip(state), soft(` due ${at === null ? 'now' : timeOf(at)}`)];
  const endedAt = last && new Date(Date.parse(last.startedAt) + (last.durationMs ?? 0)).toISOString();
  return [chip('failed', 'bad'), endedAt && soft(` ${timeOf(endedAt)}`)];
}

const errorOf = ({ error, last }: ShownJob): string | null | undefined => error ?? last?.error;

function detailOf(job: ShownJob): HTMLElement {
  const { at, data, group, last } = job;
  const error = errorOf(job);
  const frames = last?.stack?.split('\n').map((frame) => `    ${frame}`) ?? [];
  const facts: Record<string, Content> = {
    Group: group,
    Due: at,
    'Last attempt':
      last &&
      listed([
        `number ${last.attempt}`,
        `${last.outcome} on ${last.node}`,
        `started ${last.startedAt}`,
        last.durationMs !== null && `${number(last.durationMs)} ms`,
      ]),
    Error: error && block([error, ...frames].join('\n')),
    Data: data === undefined ? soft('none') : block(JSON.stringify(data, null, 2)),
  };
  const entries = Object.entries(facts).map(
    ([label, content]) => content && [keyed(label, h('dt', label)), keyed(label, h('dd', content))],
  );
  return keyed(`detail ${job.key}`, h('tr.detail', set(h('td', h('dl', entries)), { colspan: labels.length })));
}

function openJob(view: JobsView, openKey?: string, open?: ShownJob): Promise<void> {
  Object.assign(view, { openKey, open });
  page.render();
  return refreshView();
}

async function listGroup(view: JobsView, group: string | undefined): Promise<void> {
  Object.assign(view, { group, items: undefined, openKey: undefined, open: undefined });
  const loading = goToPage(view, []);
  page.render();
  focusOn(byId('view').querySelector('h2'));
  await loading;
}

function groupOf(view: JobsView, { group }: ShownJob): Content {
  if (group === undefined || group === view.group) return undefined;
  return h(
    'div',
    button(`Group ${group}`, '', () => listGroup(view, group), 'link'),
  );
}

function rowsOf(view: JobsView, job: ShownJob): HTMLElement[] {
  const [isOpen, error] = [job.key === view.openKey, errorOf(job)];
  const toggle = button(job.key, '', () => (isOpen ? openJob(view) : openJob(view, job.key, job)), 'key');
  const row = rowOf(labels, [
    [keyed('name', set(toggle, { 'aria-expanded': isOpen })), groupOf(view, job)],
    [stateOf(job), job.state !== 'gone' && job.blocked && h('div.soft', `holds back ${counted(job.blocked, 'job')}`)],
    job.attempt,
    error && h('span.brief', oneLine(error)),
    h('div.buttons', job.state !== 'gone' && jobButtons(job, view.status?.isPaused)),
  ]);
  keyed(`job ${job.key}`, row).classList.toggle('open', isOpen);
  return isOpen && job.kind !== undefined ? [row, detailOf(job)] : [row];
}

async function findJob(view: JobsView, key: string): Promise<void> {
  await openJob(view, key === '' ? undefined : key);
  byId('view').querySelector<HTMLElement>('[aria-expanded=true]')?.focus();
}

function barOf(view: JobsView): HTMLElement {
  const { group, name: kind, state, status } = view;
  if (group !== undefined) {
    const back = button('All jobs', 'of the kind', () => listGroup(view, undefined), 'plain');
    return h(
      'div.bar',
      h('p', soft('The group '), h('strong', group), soft(', in the order in which its jobs run')),
      back,
    );
  }
  const tab = (each: JobState): HTMLElement =>
    set(link({ kind, state: each }, sentence(each), status && ` ${number(status[each])}`), {
      class: 'tab',
      'aria-current': each === state ? 'page' : undefined,
    });
  return h(
    'div.bar',
    set(h('nav.buttons', jobStates.map(tab)), { 'aria-label': 'States' }),
    searchForm('Exact key of a job', (key) => findJob(view, key), h('button.plain', 'Find')),
    searchForm('Exact name of a group', (name) => name && listGroup(view, name), h('button.plain', 'List')),
  );
}

/** Adds the expanded job to the list if it is no longer in it. In a group it goes first, because it was ahead of the remaining jobs. */
function withOpenJob({ group, items = [], open }: JobsView): readonly ShownJob[] {
  if (open === undefined || items.some(({ key }) => key === open.key)) return items;
  return group === undefined ? [...items, open].sort((one, other) => (one.key < other.key ? -1 : 1)) : [open, ...items];
}

function showJobs(view: JobsView): Listing {
  const { group, name: kind, state, status } = view;
  const waiting = (['due', 'delayed', 'blocked'] as const).map((name) => {
    const count = status?.[name];
    return count !== undefined && `${number(count)} ${name}`;
  });
  const title = h(
    'div.title',
    h('h2', soft('Jobs of '), kind),
    status?.isOverdue && chip('overdue', 'bad'),
    status?.isPaused && chip('paused', 'warn'),
    keyed('waiting', soft(listed(waiting))),
    status && h('div.buttons', kindButton(status), state === 'failed' && group === undefined && allButtons(status)),
  );
  return {
    head: [title, barOf(view)],
    labels,
    rows: withOpenJob(view).flatMap((job) => rowsOf(view, job)),
    empty: group === undefined ? `This kind has no ${state} job.` : 'This group has no job.',
  };
}
