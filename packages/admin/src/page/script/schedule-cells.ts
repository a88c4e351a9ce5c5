// The row of a schedule in the overview.
import type { RunResult, RunStatus, ScheduleStatus } from '@paxakos/schedules';
import type { ScheduleSummaries } from '../../answers.ts';
import { pauseButton } from './actions.ts';
import { button, type Content, chip, h, keyed, link, none, set, soft, type Tone } from './elements.ts';
import { endRunButton } from './lock-actions.ts';
import { memberTime } from './member-clock.ts';
import { processName, runningOn } from './process-names.ts';
import { ask } from './question.ts';
import { post } from './requests.ts';
import { ago, interval, listed, number, quoted, timeOf, visible } from './texts.ts';

export const runTones: Partial<Record<RunResult['outcome'], Tone>> = {
  succeeded: 'good',
  failed: 'bad',
  interrupted: 'warn',
};

/** Shows a bar for each run, whose height is its duration. */
function strip(runs: readonly RunResult[]): HTMLElement {
  const longest = Math.max(1, ...runs.map(({ durationMs }) => durationMs ?? 0));
  function bar({ attempt, durationMs, error, node, outcome, scheduledAt }: RunResult): HTMLElement {
    const size = Math.round((3 * (durationMs ?? longest)) / Math.max(longest, 100));
    const duration = durationMs !== null && `${number(durationMs)} ms`;
    const title = visible(
      listed([scheduledAt, `${outcome} on ${processName(node)}`, `attempt ${attempt}`, duration, error]),
    );
    return set(h(`span.run.${runTones[outcome] ?? ''}.size${size}`), { title });
  }
  const successes = runs.filter(({ outcome }) => outcome === 'succeeded');
  const label = `${successes.length} of the last ${runs.length} runs succeeded`;
  return set(h('div.strip', runs.map(bar).reverse()), { role: 'img', 'aria-label': label });
}

/** A job that fails now and then must not look healthy just because its last run has succeeded. */
function lastRun(last: RunResult, runs: readonly RunResult[]): Content {
  const failures = runs.filter(({ outcome }) => outcome !== 'succeeded');
  const isFlaky = last.outcome === 'succeeded' && failures.length > 0;
  const failure = [last, ...failures].find(({ error }) => error);
  const worst = failures.some(({ outcome }) => outcome === 'failed') ? 'failed' : 'interrupted';
  return [
    chip(last.outcome, last.outcome !== 'succeeded' ? 'bad' : isFlaky ? '' : 'good'),
    soft(` ${ago(last.startedAt)}`),
    isFlaky && h('div', chip(`${failures.length} of ${runs.length} ${worst}`, 'warn')),
    failure && h('div.soft.brief', failure !== last && `${ago(failure.startedAt)}: `, failure.error),
  ];
}

function nextRun({ blockedTicks, isPaused, nextAt }: ScheduleStatus): Content {
  if (isPaused) return chip('paused', 'warn');
  if (nextAt === null) return soft('never');
  const leftMs = Date.parse(nextAt) - memberTime();
  if (leftMs <= 0 && leftMs >= -1_000) return 'now';
  return [leftMs < 0 && 'due ', timeOf(nextAt), blockedTicks > 0 && h('div.soft', `${number(blockedTicks)} blocked`)];
}

export function scheduleCells(
  schedule: ScheduleStatus,
  runs: readonly RunResult[],
  locks: ScheduleSummaries['runLocks'],
): Content[] {
  const { counts, expression, isOverdue, last, name, running, timeZone } = schedule;
  const totals = Object.entries(counts).flatMap(([outcome, count]) =>
    count > 0 ? `${number(count)}\u00a0${outcome}` : [],
  );
  const runningItem = (run: RunStatus): HTMLElement =>
    keyed(
      `${run.token}`,
      h('div.holder', h('span', chip('running', 'lead'), soft(runningOn(run))), endRunButton(name, run, locks)),
    );
  return [
    [link({ schedule: name }, name), isOverdue && [' ', chip('overdue', 'bad')], running.map(runningItem)],
    typeof expression === 'number' ? interval(expression) : [h('code', expression), soft(` ${timeZone}`)],
    nextRun(schedule),
    last === null ? none() : lastRun(last, runs),
    totals.length === 0 ? none() : [runs.length > 0 && strip(runs), soft(totals.join(', '))],
  ];
}

export function scheduleButtons({ isPaused, name }: ScheduleStatus): Content {
  const subject = `the schedule ${quoted(name)}`;
  const trigger = (): void =>
    ask({
      title: `Run ${subject} now?`,
      action: `trigger ${subject}`,
      body: () =>
        h(
          'p',
          'This requests a run, which starts as soon as the overlap option permits. If an earlier request still waits, both cause only one run.',
        ),
      verb: 'Trigger',
      work: () => post('schedules/trigger', { name }).then(() => `A run of ${subject} is requested.`),
    });
  const done = isPaused ? 'continues with its next tick.' : 'is paused. A run in progress goes on.';
  return [button('Trigger', subject, trigger), pauseButton(isPaused, subject, 'schedules', { name }, done)];
}
