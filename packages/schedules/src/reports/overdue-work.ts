import type { MemberContext } from '@paxakos/coordination';
import { leasesIn, reservedNames } from '@paxakos/coordination/internal';
import { jobsMap, type MapContent } from '@paxakos/coordination/internal/jobs';
import { type DecorationProblem, showText } from '@paxakos/core/contracts';
import { internalHost } from '@paxakos/core/internal';
import type { JobIndex } from '../jobs/job-index.ts';
import { lockOf } from '../record/schedule-store.ts';
import type { CorrectedClock } from './corrected-clock.ts';
import { hidesNames } from './problem-text.ts';
import { ScheduleTotals } from './schedule-totals.ts';

/** After a member's start or an outage, workers get this many milliseconds to pick up overdue work before the member reports it. */
const startMs = 5_000;
const namedMax = 5;
const remedy =
  'start a process that calls schedules.handle() or schedules.run() for it, or else cancel the jobs or remove the schedule';

/**
 * Warns of due jobs and ticks that no process picks up, and reports them in the health of the member and its clients. Returns the check, which
 * the caller passes to `checkWithMaps`.
 */
export function watchOverdueWork(
  context: MemberContext,
  index: JobIndex,
  time: CorrectedClock,
): (maps: MapContent) => void {
  const { clock } = context;
  const host = internalHost(context.host);
  let startedAt: number | undefined;
  let overdue: readonly string[] = [];
  /**
   * The work that the previous check found overdue. Work is reported only if two checks in a row find it, because a job with an old date may
   * have been enqueued just a moment ago.
   */
  let suspected = new Set<string>();
  let quietUntil = Number.NEGATIVE_INFINITY;
  const text = (): string =>
    `no process takes overdue work: ${overdue.slice(0, namedMax).join(', ')}${overdue.length > namedMax ? ', and more' : ''}`;
  host.problems.add((): DecorationProblem | undefined => {
    if (overdue.length === 0) return undefined;
    const message = hidesNames(host) ? 'no process takes overdue work, which the log of each member names' : text();
    return { code: 'workOverdue', message, remedy, isTolerated: true };
  });
  const check = async (hasSchedules: boolean): Promise<void> => {
    if (time.isStale) {
      // The poll reports a failure by itself.
      await time.read().catch(() => {});
      index.adjustToClock();
    }
    const former = new Set(overdue);
    const kinds = (await index.read((view) => view.kinds(), [])) ?? [];
    const schedules = hasSchedules ? await untaken(context, time).catch(() => []) : [];
    const found = [
      ...kinds.filter(({ isOverdue }) => isOverdue).map(({ kind }) => `jobs of the kind ${showText(kind)}`),
      ...schedules.map((name) => `the schedule ${showText(name)}`),
    ];
    // Postpone a new report while there is no majority. No process can pick up work then, so the advice to start a worker would be wrong.
    const hasNews = found.some((each) => suspected.has(each) && !former.has(each));
    if (hasNews && !(await host.node.health().catch(() => undefined))?.hasQuorum) quietUntil = clock.now() + startMs;
    overdue = found.filter((each) => former.has(each) || (suspected.has(each) && clock.now() >= quietUntil));
    suspected = new Set(found);
    if (overdue.slice(0, namedMax).some((each) => !former.has(each)))
      host.reportTrouble({ type: 'warning', reason: `${text()}. To mend that, ${remedy}` });
  };
  let checking: Promise<void> | undefined;
  return (maps) => {
    startedAt ??= clock.now();
    const hasSchedules = maps.sizeOf(reservedNames.schedules.map.name) > 0 && clock.now() >= startedAt + startMs;
    if (!hasSchedules && maps.sizeOf(jobsMap) + suspected.size === 0) return;
    if (checking !== undefined) return;
    checking = check(hasSchedules).finally(() => {
      checking = undefined;
    });
  };
}

/** Resolves to the first overdue schedules that no living process runs. Rejects while the node has no state. */
async function untaken(context: MemberContext, time: CorrectedClock): Promise<readonly string[]> {
  const totals = await ScheduleTotals.of(context).read();
  return context.host.node.read(
    (state) => {
      const names: string[] = [];
      for (const { name, running } of totals?.untakenAt(time.now()) ?? []) {
        const isRun = running.some(({ lane }) => leasesIn(state).holderOf(lockOf(name, lane)) !== undefined);
        if (!isRun && names.push(name) > namedMax) break;
      }
      return names;
    },
    { consistency: 'stale' },
  );
}
