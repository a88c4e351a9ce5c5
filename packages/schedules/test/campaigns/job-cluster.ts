import type { HandleOptions, JobRun, JobStatus, Schedules } from '../../src/index.ts';
import { dateAt, type Kind, ScheduleCluster } from './schedule-cluster.ts';

export interface Run extends JobRun {
  readonly id: string;
  readonly startedAt: number;
}

interface Work extends HandleOptions {
  readonly kind?: string;
  /** The duration of the job, which ignores its signal. */
  readonly jobMs?: number;
  readonly job?: (run: Run) => unknown;
}

/** A cluster whose workers handle jobs, by default of the kind `mail`. The third worker plans and lists them. */
export class JobCluster extends ScheduleCluster {
  readonly runs: Run[] = [];

  get api(): Schedules {
    return this.worker(this.workers[2]).schedules;
  }

  /** The key and the attempt of each run, such as `a#1 a#2`. */
  get trace(): string {
    return this.runs.map(({ key, attempt }) => `${key}#${attempt}`).join(' ');
  }

  handle(id: string, { kind = 'mail', jobMs, job, ...options }: Work = {}): Promise<void> {
    const { schedules, clock } = this.worker(id);
    const work = async (given: JobRun): Promise<void> => {
      const run = { ...given, id, startedAt: this.seconds };
      this.runs.push(run);
      if (jobMs !== undefined) await new Promise<void>((resolve) => void clock.after(jobMs, resolve));
      await job?.(run);
    };
    return schedules.handle(kind, work, options);
  }

  handleAll(work?: Work): void {
    for (const id of this.workers) void this.handle(id, work);
  }

  plan(key: string, seconds?: number, data?: unknown): Promise<void> {
    return this.clock.run(
      this.api.plan('mail', key, { at: seconds === undefined ? undefined : dateAt(seconds), data }),
    );
  }

  jobs(): Promise<readonly JobStatus[]> {
    return this.clock.run(this.api.jobs('mail'));
  }

  async started(count: number): Promise<Run> {
    await this.clock.until(() => this.runs.length >= count);
    return this.runs[count - 1] as Run;
  }
}

export const jobCluster = (kind: Kind): Promise<JobCluster> => new JobCluster(kind).begin();
