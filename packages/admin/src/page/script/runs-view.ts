// Lists the runs of a schedule that are in progress, and the last ones that have ended, the latest first.
import type { RunResult, RunStatus } from '@paxakos/schedules';
import type { HistoryAnswer, Overview } from '../../answers.ts';
import { detailRow, errorBlock } from './details.ts';
import { button, chip, h, keyed, rowOf, set, soft } from './elements.ts';
import { endRunButton } from './lock-actions.ts';
import { canAct, page } from './page-state.ts';
import { processName } from './process-names.ts';
import { get } from './requests.ts';
import { runTones } from './schedule-cells.ts';
import { ageOf, ago, dateText, number, oneLine } from './texts.ts';
import type { Listing, Loaded, View } from './view.ts';

const labels = ['Started', 'Outcome', 'Duration', 'Error'];

type ListedRun = RunResult & { readonly key: string };

interface RunsView extends View<ListedRun> {
  /** The run whose details are shown. It stays in the list after the history has dropped it. */
  open?: ListedRun | undefined;
  schedules?: Overview['schedules'];
}

export function runsView(name: string): View {
  const view: RunsView = { type: 'runs', name, cursors: [], load: () => loadRuns(view), show: () => showRuns(view) };
  return view;
}

async function loadRuns({ items = [], name }: RunsView): Promise<Loaded<ListedRun> & Pick<RunsView, 'schedules'>> {
  // Read the runs in progress first, so that a run which ends meanwhile is not missing from both answers.
  const { schedules } = await get<Overview>('overview', { schedulesPrefix: name });
  const { runs } = await get<HistoryAnswer>('schedules/history', { name });
  // A later run makes the cluster shorten the error of this one. So keep what the page has, because the operator may be reading it.
  const listed = (run: RunResult): ListedRun =>
    items.find(({ outcome, token }) => token === run.token && outcome === run.outcome) ?? {
      ...run,
      key: `${run.token}`,
    };
  return { items: runs.map(listed), hasMore: false, schedules };
}

function detailOf({ attempt, error, isTriggered, key, scheduledAt, stack, token }: ListedRun): HTMLElement {
  return detailRow(key, labels.length, {
    [isTriggered ? 'Triggered' : 'Due']: scheduledAt,
    Attempt: `number ${attempt} · token ${token}`,
    Error: errorBlock(error, stack),
    Stack: error && stack === undefined && soft('not stored: at most the latest failure has one'),
  });
}

function rowsOf(view: RunsView, run: ListedRun): HTMLElement[] {
  const { durationMs, error, key, node, outcome, startedAt } = run;
  const isOpen = key === view.open?.key;
  function toggle(): void {
    view.open = isOpen ? undefined : run;
    page.render();
  }
  const name = set(button(dateText(Date.parse(startedAt)), '', toggle, 'key'), { 'aria-expanded': isOpen });
  const row = rowOf(labels, [
    [name, h('div.soft.date', ago(startedAt))],
    [chip(outcome, runTones[outcome]), soft(` on ${processName(node)}`)],
    durationMs === null ? soft('unknown') : `${number(durationMs)}\u00a0ms`,
    error ? h('span.brief', oneLine(error)) : outcome === 'failed' && !canAct() && soft('needs the token'),
  ]);
  keyed(`run ${key}`, row).classList.toggle('open', isOpen);
  return isOpen ? [row, detailOf(run)] : [row];
}

function runningRows({ items = [], name, schedules }: RunsView): HTMLElement[] {
  if (!schedules) return [];
  const { running = [] } = schedules.schedules.find((each) => each.name === name) ?? {};
  const hasEnded = (run: RunStatus): boolean => items.some(({ token }) => token === run.token);
  return running
    .filter((run) => !hasEnded(run))
    .reverse()
    .map((run) => {
      const started = [dateText(Date.parse(run.startedAt)), h('div.soft.date', ago(run.startedAt))];
      const state = [chip('running', 'lead'), soft(` on ${processName(run.node)}`)];
      const duration = h('div.holder', ageOf(run.startedAt), endRunButton(name, run, schedules.runLocks));
      return keyed(`running ${run.token}`, rowOf(labels, [started, state, duration, undefined]));
    });
}

function showRuns(view: RunsView): Listing {
  const { items = [], name, open } = view;
  const runs = open === undefined || items.some(({ key }) => key === open.key) ? items : [...items, open];
  return {
    head: [h('div.title', h('h2', soft('Runs of '), name))],
    labels,
    rows: [...runningRows(view), ...runs.flatMap((run) => rowsOf(view, run))],
    empty: 'This schedule has not run yet.',
  };
}
