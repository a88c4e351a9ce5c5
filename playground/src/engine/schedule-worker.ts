import type { Schedules } from '@paxakos/schedules';
import type { ScheduledJob } from '@paxakos/schedules/internal';
import type { Process } from './machine.ts';
import type { JobRun } from './view.ts';
import type { World } from './world.ts';

export const tickMs = 8_000;
const jobMs = 1_000;
const runsShownMax = 3;

/** The runs of the scheduled job, as the job itself reports them. */
export class JobRuns {
  readonly #world: World;
  view: readonly JobRun[] = [];

  constructor(world: World) {
    this.#world = world;
  }

  /** Lets a process take part in the schedule. Resolves once it has begun its first run. */
  offer(process: Process, schedules: Schedules): Promise<string> {
    return new Promise((resolve, reject) => {
      const job: ScheduledJob = ({ attempt, scheduledAt }) => {
        resolve(`first ran the tick of ${+scheduledAt / 1_000} s`);
        return this.#work(process, { node: process.id, tick: +scheduledAt, attempt, state: 'running' });
      };
      schedules
        .run('report', tickMs, job, { interrupted: 'retry' })
        .then(() => resolve('ended without a tick'), reject);
    });
  }

  async #work({ id, life }: Process, run: JobRun): Promise<void> {
    const report = (view: readonly JobRun[], text: string): void => {
      this.view = view;
      this.#world.note('event', id, `${text} the report for ${run.tick / 1_000} s`);
      this.#world.touched.add(id);
    };
    const ended = (state: JobRun['state']): JobRun[] =>
      this.view.map((each) => (each === run ? { ...run, state } : each));
    const killed = (): void => report(ended('killed'), 'did not finish');
    report([...this.view, run].slice(-runsShownMax), run.attempt === 1 ? 'begins' : `begins attempt ${run.attempt} at`);
    life.signal.addEventListener('abort', killed);
    await new Promise<void>((resolve) => life.after(jobMs, resolve));
    life.signal.removeEventListener('abort', killed);
    report(ended('done'), 'has written');
  }
}
