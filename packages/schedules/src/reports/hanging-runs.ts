import type { MemberContext } from '@paxakos/coordination';
import { currentMaps, type MapContent } from '@paxakos/coordination/internal/jobs';
import { type DecorationProblem, showText } from '@paxakos/core/contracts';
import { internalHost } from '@paxakos/core/internal';
import type { JobView, OrphanedRun } from '../jobs/job-view.ts';
import { hidesNames, listOf } from './problem-text.ts';

/** A member looks at all runs at this interval, in milliseconds. */
const scanMs = 2_500;
/** A run counts as hanging this many milliseconds after its job was cancelled or replaced. This is longer than the default of `graceMs`. */
const hangingAfterMs = 5_000;
const remedy =
  'restart that process. To prevent this, pass signal to each slow call of the handler, and pass timeoutMs to handle()';

interface Sighting {
  readonly run: OrphanedRun;
  /** The time at which a scan first found the run, on the member's monotonic clock. */
  readonly since: number;
  readonly isHanging: boolean;
}

function textOf({ kind, key, group, node, label }: OrphanedRun): string {
  const held = group === undefined ? 'its key' : `the group ${showText(group)}`;
  const process = `${showText(node)}${label === undefined ? '' : ` (${showText(label)})`}`;
  return `the run of the job ${showText(key)} of the kind ${showText(kind)} blocks ${held} in the process ${process}`;
}

const problemText = (count: number): string =>
  count === 1
    ? '1 run has not ended, although its job was cancelled or replaced'
    : `${count} runs have not ended, although their jobs were cancelled or replaced`;

/**
 * Reports runs that continue after their jobs were cancelled or replaced. No listing shows such a run, but it blocks its key and its group. The
 * member finds these runs in its state, so it also reports those that began before the member started.
 */
export class HangingRuns {
  readonly #context: MemberContext;
  /** The runs that the last scan found still in progress after their jobs were cancelled or replaced, by token. */
  #sightings = new Map<number, Sighting>();
  #scanAt = Number.NEGATIVE_INFINITY;

  constructor(context: MemberContext) {
    this.#context = context;
    internalHost(context.host).problems.add(() => this.#problem());
  }

  /** Returns true if it is time to call `scan`: at most once in `scanMs` milliseconds, and only if there are runs to check. */
  isScanDue(maps: MapContent): boolean {
    const now = this.#context.clock.now();
    if (now < this.#scanAt) return false;
    this.#scanAt = now + scanMs;
    return this.#sightings.size + (maps.jobs.runs?.freeze().length ?? 0) > 0;
  }

  scan(view: JobView): void {
    const now = this.#context.clock.now();
    const former = this.#sightings;
    this.#sightings = new Map();
    const newlyHanging: OrphanedRun[] = [];
    for (const run of view.orphanedRuns()) {
      if (!run.isCancelled && run.finishes) continue;
      const { since = now, isHanging: wasHanging = false } = former.get(run.token) ?? {};
      const isHanging = now >= since + hangingAfterMs;
      this.#sightings.set(run.token, { run, since, isHanging });
      if (isHanging && !wasHanging) newlyHanging.push(run);
    }
    if (newlyHanging.length === 0) return;
    const reason = `${problemText(newlyHanging.length)}: ${listOf(newlyHanging.map(textOf), '; ')}. To go on, ${remedy}`;
    internalHost(this.#context.host).reportTrouble({ type: 'warning', reason });
  }

  #problem(): DecorationProblem | undefined {
    const { host } = this.#context;
    const runs = [...this.#sightings.values()]
      .filter(({ run, isHanging }) => isHanging && currentMaps(host)?.jobs.runs?.tokenOf(run.id) === run.token)
      .map(({ run }) => run);
    if (runs.length === 0) return undefined;
    const names = hidesNames(host) ? 'the log of each member has the names' : listOf(runs.map(textOf), '; ');
    return { code: 'jobsHanging', message: `${problemText(runs.length)}: ${names}`, remedy, isTolerated: true };
  }
}
