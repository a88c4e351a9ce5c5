// Lists the jobs of a kind that are in one state, or the jobs of one group in their order.
import type { JobKindStatus, JobStatus } from '@paxakos/schedules';
import type { JobAnswer, JobKindsAnswer, JobsAnswer, Overview } from '../../answers.ts';
import { detailRow, errorBlock } from './details.ts';
import { block, button, byId, type Content, chip, h, keyed, link, rowOf, set, soft } from './elements.ts';
import { focusOn } from './focus.ts';
import { allButtons, jobButtons, kindButton, type Selection } from './job-actions.ts';
import { pageLength, prefixForm, searchForm } from './list-controls.ts';
import { memberTime } from './member-clock.ts';
import { page } from './page-state.ts';
import { processName, runningOn } from './process-names.ts';
import { get } from './requests.ts';
import { ago, counted, listed, number, oneLine, quoted, sentence, timeOf } from './texts.ts';
import { goToPage, type Listing, type Loaded, refreshView, type View } from './view.ts';

export const jobStates = ['failed', 'running', 'waiting'] as const;
export type JobState = (typeof jobStates)[number];

const labels = ['Key', 'State', 'Attempts', 'Error', 'Actions'];

/** A job that does not exist. If the page has seen it before, it keeps its data, but not its errors: it may have succeeded. */
type GoneJob = Partial<Omit<JobStatus, 'state'>> & { readonly key: string; readonly state: 'gone' };
type ShownJob = JobStatus | GoneJob;

interface JobsView extends View<JobStatus> {
  readonly state: JobState;
  /** `null` if the kind is unknown. */
  status: JobKindStatus | null | undefined;
  /** What the operator has typed, and what the loaded list has used. */
  prefix: string;
  selection?: Selection;
  /** If set, the view lists this group and ignores `state`. A group often names a person, so it is kept out of the URL. */
  group?: string | undefined;
  /** The key of the job whose details are shown, and that job once it is loaded. */
  openKey?: string | undefined;
  open?: ShownJob | undefined;
}

/** The view keeps the search of `former`. It also keeps the counts until it has loaded its own, so that the tabs do not flicker. */
export function jobsView(kind: string, state: string | null, former: View | undefined): View {
  const sameKind = former?.type === 'jobs' && former.name === kind ? (former as JobsView) : undefined;
  const view: JobsView = {
    type: 'jobs',
    name: kind,
    state: jobStates.find((each) => each === state) ?? 'failed',
    status: sameKind?.status,
    prefix: sameKind?.prefix ?? '',
    cursors: [],
    load: () => loadJobs(view),
    show: () => showJobs(view),
  };
  return view;
}

async function statusOf(kind: string): Promise<JobsView['status']> {
  const isKind = (each: JobKindStatus): boolean => each.kind === kind;
  const { kinds } = await get<JobKindsAnswer>('jobs');
  // The list ends after 1,000 kinds.
  if (kinds.some(isKind) || kinds.length >= 1_000) return kinds.find(isKind);
  // Only the overview has the kinds that have a worker, but no job.
  const { jobs } = await get<Overview>('overview', { jobsPrefix: kind });
  return jobs?.kinds.find(isKind) ?? (jobs?.hasMore === false ? null : undefined);
}

async function loadJobs(view: JobsView): Promise<Loaded<JobStatus> & Pick<JobsView, 'open' | 'selection' | 'status'>> {
  const { cursors, group, name: kind, openKey: key } = view;
  const state = group === undefined ? view.state : undefined;
  const prefix = group === undefined ? view.prefix : '';
  const [{ hasMore, jobs, latestVersion }, status] = await Promise.all([
    get<JobsAnswer>('jobs/list', {
      kind,
      state,
      group,
      prefix: prefix || undefined,
      after: cursors.at(-1),
      limit: pageLength,
    }),
    statusOf(kind),
  ]);
  const loaded = { hasMore, items: jobs, status, selection: { prefix, latestVersion } };
  if (key === undefined) return { ...loaded, open: undefined };
  // The expanded job stays visible after it leaves the list, so that an operator can finish reading it, and sees the result of a retry.
  const open = jobs.find((job) => job.key === key) ?? (await get<JobAnswer>('jobs/get', { kind, key })).job;
  if (open !== null) return { ...loaded, open };
  const { attempt: _attempt, ...seen } = view.open ?? {};
  return { ...loaded, open: { ...seen, key, state: 'gone', at: null, error: null, last: null } };
}

function stateOf(job: ShownJob): Content {
  if (job.state === 'gone') return chip(job.kind === undefined ? 'no such job' : 'done or cancelled');
  const { at, group, last, running, state } = job;
  if (running) return [chip('running', 'lead'), soft(runningOn(running))];
  // A job of a group may have reached its date, and still wait for the jobs ahead of it.
  const isQueued = group !== undefined && last === null && (at === null || Date.parse(at) <= memberTime());
  if (state === 'waiting' && isQueued) return [chip(state), soft(' in its group')];
  if (state !== 'failed') return [chip(state), soft(` due ${at === null ? 'now' : timeOf(at)}`)];
  const endedAt = last && new Date(Date.parse(last.startedAt) + (last.durationMs ?? 0)).toISOString();
  return [chip('failed', 'bad'), endedAt && soft(` ${ago(endedAt)}`)];
}

const errorOf = ({ error, last }: ShownJob): string | null | undefined => error ?? last?.error;

function detailOf(job: ShownJob): HTMLElement {
  const { at, data, group, last } = job;
  return detailRow(job.key, labels.length, {
    Group: group,
    Due: at,
    'Last attempt':
      last &&
      listed([
        `number ${last.attempt}`,
        `${last.outcome} on ${processName(last.node)}`,
        `started ${last.startedAt}`,
        last.durationMs !== null && `${number(last.durationMs)} ms`,
      ]),
    Error: errorBlock(errorOf(job), last?.stack),
    Data: data === undefined ? soft('none') : block(JSON.stringify(data, null, 2)),
  });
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
    error && h('span.brief', job.state !== 'failed' && soft('earlier attempt: '), oneLine(error)),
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
  const { group, name: kind, prefix, state, status } = view;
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
  function search(text: string): Promise<void> {
    Object.assign(view, { prefix: text, openKey: undefined, open: undefined });
    return goToPage(view, []);
  }
  return h(
    'div.bar',
    set(h('nav.buttons', jobStates.map(tab)), { 'aria-label': 'States' }),
    prefixForm('Keys that begin with', prefix, search),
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
  const { group, items, name: kind, selection, state, status } = view;
  const hasAllButtons = state === 'failed' && group === undefined && selection !== undefined;
  const search = selection?.prefix ? ` that begins with ${quoted(selection.prefix)}` : '';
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
    status && h('div.buttons', kindButton(status), hasAllButtons && allButtons(status, selection, items?.length === 0)),
  );
  const empty = group === undefined ? `This kind has no ${state} job${search}.` : 'This group has no job.';
  return {
    head: [title, barOf(view)],
    labels,
    rows: withOpenJob(view).flatMap((job) => rowsOf(view, job)),
    empty: status === null ? 'This kind is unknown: it has no job, and no process handles it.' : empty,
  };
}
