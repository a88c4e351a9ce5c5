import { checkedSignal, Probe, type ProbeReading, type RecipeContext, type SignalOptions } from '@paxakos/coordination';
import { InvalidError } from '@paxakos/core/contracts';
import { ClusterClock } from './cluster-clock.ts';
import { checkedSchedule, checkName } from './schedule.ts';
import { type ScheduleRecord, statusOf } from './schedule-record.ts';
import { ScheduleReports } from './schedule-reports.ts';
import { type RunnerParts, ScheduleRunner } from './schedule-runner.ts';
import { lockOf, ScheduleStore } from './schedule-store.ts';
import type { ScheduledJob, ScheduleOptions, ScheduleStatus, Schedules } from './schedules-api.ts';
import { abortable, pause } from './waiting.ts';

/** The number of schedules that one process can run. A client needs an open watch for each of them. */
const runnersMax = 12_000;
/** The time for which a call waits for the schedules that its own process has just begun to run, in milliseconds. */
const registrationMsMax = 10_000;

/** The schedules of a member or a client. */
export class Scheduler implements Schedules {
  readonly #parts: RecipeContext & RunnerParts;
  readonly #runners = new Map<string, ScheduleRunner>();

  constructor(context: RecipeContext) {
    const probe = new Probe(() => this.#reading());
    probe.attachTo(this);
    const clusterClock = new ClusterClock(context.clock, () => this.#ask('time', null, context.stopping));
    const reports = new ScheduleReports(context.reportTrouble);
    this.#parts = { ...context, store: new ScheduleStore(context.data), clusterClock, reports, probe };
  }

  async #ask<Value>(service: string, request: unknown, signal: AbortSignal | undefined): Promise<Value> {
    return (await this.#parts.link.query<Value>(`schedules/${service}`, request, { mode: 'stale', signal })).value;
  }

  async #reading(): Promise<ProbeReading> {
    const limits = { schedules: { used: this.#runners.size, max: runnersMax } };
    const missedTicks = await this.#parts.store.missedTicks();
    return { limits, ...(missedTicks !== undefined && { missedTicks }) };
  }

  async run(
    name: string,
    expression: string | number,
    job: ScheduledJob,
    options: ScheduleOptions = {},
  ): Promise<void> {
    const schedule = checkedSchedule(name, expression, job, options);
    if (this.#parts.stopping.aborted || schedule.signal?.aborted) return;
    const former = this.#runners.get(name);
    if (former?.isEnding === false)
      throw new InvalidError('run: the name', name, 'this process already runs that schedule; abort its signal first');
    if (former === undefined && this.#runners.size >= runnersMax)
      throw new InvalidError('run: the name', name, 'a process can run up to 12,000 schedules; abort some of them');
    const runner = new ScheduleRunner(this.#parts, schedule);
    this.#runners.set(name, runner);
    try {
      await runner.run();
    } finally {
      if (this.#runners.get(name) === runner) this.#runners.delete(name);
    }
  }

  async list(options: SignalOptions = {}): Promise<readonly ScheduleStatus[]> {
    const signal = checkedSignal('list', options);
    await this.#registered([...this.#runners.values()], signal);
    const all = (await this.#parts.store.all(signal)).toSorted(([one], [other]) => (one < other ? -1 : 1));
    const statuses: ScheduleStatus[] = [];
    // In portions, because a client can have only so many open calls.
    for (let at = 0; at < all.length; at += 256) {
      const portion = all.slice(at, at + 256).map(([name, record]) => this.#statusOf(name, record, options));
      statuses.push(...(await Promise.all(portion)));
    }
    return statuses;
  }

  /** If no other process runs the schedule, the record keeps the run of a dead process. Only its lock tells. */
  async #statusOf(name: string, record: ScheduleRecord, options: SignalOptions): Promise<ScheduleStatus> {
    const holders = await Promise.all(
      record.running.map(({ lane }) => this.#parts.locks.holdersOf(lockOf(name, lane), options)),
    );
    const running = record.running.filter(({ token }, at) => holders[at]?.[0]?.token === token);
    return statusOf(name, { ...record, running });
  }

  async trigger(name: string, options: SignalOptions = {}): Promise<void> {
    checkName('trigger', name);
    const signal = checkedSignal('trigger', options);
    await this.#registered([this.#runners.get(name)], signal);
    if (!(await this.#ask<boolean>('has', name, signal)))
      throw new InvalidError('trigger: the name', name, 'no such schedule exists; list() shows the names');
    await this.#parts.store.trigger(name, signal);
  }

  async remove(name: string, options: SignalOptions = {}): Promise<boolean> {
    checkName('remove', name);
    return this.#parts.store.remove(name, checkedSignal('remove', options));
  }

  async #registered(runners: readonly (ScheduleRunner | undefined)[], signal: AbortSignal | undefined): Promise<void> {
    const done = new AbortController();
    void Promise.all(runners.flatMap((runner) => runner?.registered ?? [])).then(() => done.abort(null));
    await abortable(pause(this.#parts.clock, registrationMsMax, done.signal), signal);
  }
}
