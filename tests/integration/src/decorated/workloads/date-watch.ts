// Dates: no attempt at a date starts twice, however often the processes restart, withdraw, move the date or call `run` again. After the
// faults, each call resolves, and each date with retries has had a job that has returned.
import type { ScheduledRun, Schedules } from '@paxakos/schedules';
import type { Participant } from '../workload.ts';
import { impatience, outcomeOf, pass, repeat } from './steps.ts';

type User = Participant<{ readonly schedules: Schedules }>;

const plans = [
  { name: 'task once', dates: [2_000], isRetried: false },
  { name: 'task retried', dates: [4_000], isRetried: true },
  { name: 'task moved', dates: [1_000, 3_000, 5_000, 7_000], isRetried: false },
] as const;
type Plan = (typeof plans)[number];

/** Runs and checks the schedules that have a date. */
export class DateWatch {
  readonly #attempts = new Set<string>();
  readonly #returned = new Set<string>();

  run(user: User): Promise<void> {
    const { isHealed, random } = user.context;
    return repeat(user, 1_500, async () => {
      const chosen = isHealed() ? plans : [random.pick(plans)];
      const results = await Promise.all(chosen.map((plan) => this.#takePart(user, plan)));
      return results.every(Boolean);
    });
  }

  /** Resolves to true if the call has resolved, and the schedule is over. */
  async #takePart(user: User, plan: Plan): Promise<boolean> {
    const { apis, context } = user;
    const { name, dates, isRetried } = plan;
    const options = {
      ...impatience(user, 3_000),
      ...(isRetried && ({ interrupted: 'retry', attemptsMax: 1_000 } as const)),
    };
    const job = (run: ScheduledRun): Promise<void> => this.#serve(user, plan, run);
    const called = await outcomeOf(apis.schedules.run(name, new Date(context.random.pick(dates)), job, options));
    if (!context.isHealed() || 'error' in called) return false;
    const listed = await outcomeOf(apis.schedules.list());
    const status = 'value' in listed ? listed.value.find((each) => each.name === name) : undefined;
    if (status?.last == null) return false;
    if (status.counts.missed > 0) context.reportViolation(`dates: ${name} has missed its date`);
    return !isRetried || this.#returned.has(name);
  }

  async #serve(user: User, { name, dates, isRetried }: Plan, run: ScheduledRun): Promise<void> {
    const { count, isHealed, random, reportViolation } = user.context;
    const date = Number(run.scheduledAt);
    const attempt = `${name} at ${date}, attempt ${run.attempt}`;
    if (this.#attempts.has(attempt) || (run.attempt > 1 && !isRetried))
      reportViolation(`dates: ${attempt} is a repetition`);
    if (!dates.some((each) => each === date)) reportViolation(`dates: nobody has asked for ${attempt}`);
    this.#attempts.add(attempt);
    count('a date runs');
    await pass(user, isHealed() ? 0 : random.between(0, 1_000));
    run.check();
    this.#returned.add(name);
  }
}
