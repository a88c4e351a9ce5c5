// Reports the schedules whose runs hang or fail in the health of a member and its clients. The process that runs a schedule logs both itself.
import type { MemberContext } from '@paxakos/coordination';
import { leasesIn } from '@paxakos/coordination/internal';
import { type DecorationProblem, showText } from '@paxakos/core/contracts';
import { internalHost } from '@paxakos/core/internal';
import { shellCommand } from '@paxakos/settings/internal';
import { type ClaimedRun, isoOf } from '../record/schedule-record.ts';
import { lockOf } from '../record/schedule-store.ts';
import type { CorrectedClock } from './corrected-clock.ts';
import { hidesNames, listOf } from './problem-text.ts';
import { ScheduleTotals, type Summary } from './schedule-totals.ts';

interface HangingRun extends ClaimedRun {
  readonly name: string;
}

export function addScheduleProblems(context: MemberContext, time: CorrectedClock): void {
  const { problems } = internalHost(context.host);
  problems.add(() => hangingProblem(context, hangingRuns(context, time.now())));
  problems.add(() => failingProblem(context, ScheduleTotals.of(context).known?.failing ?? new Set()));
}

/** Returns the overdue runs that still hold their locks. The run of a dead process holds none, and another process takes it over. */
function hangingRuns(context: MemberContext, now: number): readonly HangingRun[] {
  const { node } = context.host;
  const runs: HangingRun[] = [];
  const look = (state: unknown): void => {
    for (const { name, overdueFrom, running } of ScheduleTotals.of(context).known?.overdueAt(now) ?? [])
      for (const run of running) {
        const isHeld = leasesIn(state).holderOf(lockOf(name, run.lane))?.token === run.token;
        if (isHeld && now >= (run.overdueAt ?? overdueFrom)) runs.push({ ...run, name });
      }
  };
  // A member that is behind or cut off would not see the end of a run. A stale read calls its function before it returns.
  if (node.status === 'leading' || node.status === 'following')
    node.read(look, { consistency: 'stale' }).catch(() => {});
  return runs;
}

function hangingProblem({ host }: MemberContext, runs: readonly HangingRun[]): DecorationProblem | undefined {
  const [first] = runs;
  if (first === undefined) return undefined;
  const count = runs.length === 1 ? '1 scheduled run does not end' : `${runs.length} scheduled runs do not end`;
  const textOf = ({ name, node, startedAt }: HangingRun): string =>
    `the schedule ${showText(name)} has run in the process ${showText(node)} since ${isoOf(startedAt)}`;
  const revoke = shellCommand('paxakos locks revoke', [lockOf(first.name, first.lane)], ['--holder', `${first.token}`]);
  const isHidden = hidesNames(host);
  const command = isHidden ? 'revoke its lock, which the log of its process names' : `run "${revoke}"`;
  return {
    code: 'runsHanging',
    message: `${count}: ${isHidden ? '"paxakos schedules list" has the names' : listOf(runs.map(textOf), '; ')}`,
    remedy: `to end ${runs.length === 1 ? 'the' : 'the first'} run, press "End run" on the status page, or ${command}. To prevent this, pass timeoutMs to schedules.run()`,
    isTolerated: true,
  };
}

function failingProblem({ host }: MemberContext, failing: ReadonlySet<Summary>): DecorationProblem | undefined {
  const [first] = failing;
  if (first === undefined) return undefined;
  function* names(): Iterable<string> {
    for (const { failuresInARow, name } of failing)
      yield `${showText(name)}${failuresInARow > 1 ? ` (at least ${failuresInARow} in a row)` : ''}`;
  }
  const count = failing.size === 1 ? '1 schedule' : `${failing.size} schedules`;
  const isHidden = hidesNames(host);
  const command = shellCommand('paxakos schedules history', [isHidden ? 'NAME' : first.name]);
  return {
    code: 'runsFailing',
    message: `the latest run of ${count} has failed: ${isHidden ? '"paxakos schedules list" has the names' : listOf(names())}`,
    remedy: `see the error with "${command}". Correct the job and trigger a run, or pause or remove the schedule`,
    isTolerated: true,
  };
}
