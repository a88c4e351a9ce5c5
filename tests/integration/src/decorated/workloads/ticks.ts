// Ticks: no attempt at a tick of a schedule starts twice or early, and only the options for retries repeat a tick, up to `attemptsMax`. Runs
// overlap only if they may. After the faults, the schedule continues, although some jobs never end, and each tick without a run is counted.
// The history tells the truth, and a success in it ends the attempts. One member has a wrong clock, and in some runs all clocks step back.
import type { ScheduledRun, ScheduleOptions, Schedules } from '@paxakos/schedules';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { DateWatch } from './date-watch.ts';
import { HolderWatch } from './holder-watch.ts';
import { fenceOf, PauseWatch } from './pause-watch.ts';
import { outcomeOf, pass, repeat } from './steps.ts';
import { simulatedSchedules, wallClocks } from './wall-clocks.ts';

type Apis = { readonly schedules: Schedules };

const name = 'report';
const intervalMs = 700;
const graceMs = 300;
const timeoutMs = 400;

const fates = ['usual', 'usual', 'throws', 'never ends', 'returns late'] as const;

class Ticks implements WorkloadRun<Apis> {
  /** A lock trusts the clock of its holder to within 1 %. */
  readonly #holders = new HolderWatch(0.99);
  /** It shares the wrong clocks of this workload. */
  readonly #dates = new DateWatch();
  readonly #attempts = new Set<string>();
  readonly #started = new Set<number>();
  readonly #ended = new Set<number>();
  /** The tokens of the jobs that have returned before any abort. */
  readonly #returned = new Set<number>();
  /** For each tick whose success a history has shown: a token that no further attempt may exceed. */
  readonly #fences = new Map<number, number>();
  #pause: PauseWatch | undefined;
  #options: ScheduleOptions | undefined;
  #clocks = { worldMs: (): number => 0, wrongId: '', wrongMs: 0, stepAt: 0, stepMs: 0 };
  /** A sole voter is a majority, even if its clock is wrong. */
  #hadSoleVoter = false;
  /** A member estimates the time of a silent voter by its monotonic clock. This is the most that such a clock has gained, in ms. */
  #gainMs = 0;
  readonly #leastLeads = new WeakMap<Participant<Apis>, number>();
  #triggers = 0;
  #hasHungLate = false;
  /** The first tick that has become due and run after the faults. */
  #healedTick: number | undefined;
  #healedAt = Number.POSITIVE_INFINITY;
  #problem: string | undefined = 'the schedule has not run since the faults';

  wallMsOf(id: string): number {
    const { worldMs, wrongId, wrongMs, stepAt, stepMs } = this.#clocks;
    return worldMs() + (id === wrongId ? wrongMs : 0) - (worldMs() >= stepAt ? stepMs : 0);
  }

  async run(participant: Participant<Apis>): Promise<void> {
    await Promise.all([this.#repeat(participant), this.#dates.run(participant)]);
  }

  #repeat(participant: Participant<Apis>): Promise<void> {
    const { apis, context } = participant;
    const { isHealed, random, signal, worldMs } = context;
    this.#options ??= this.#choose(participant);
    return repeat(participant, 1_000, async () => {
      const withdrawal = new AbortController();
      const options = { ...this.#options, graceMs, signal: withdrawal.signal };
      const job = (run: ScheduledRun): Promise<void> => this.#serve(participant, run);
      const takePart = async (): Promise<void> => {
        if (!isHealed()) await this.#stay(participant);
        this.#pause?.step(participant);
        if (isHealed()) this.#healedAt = Math.min(this.#healedAt, worldMs());
        while (isHealed() && this.#problem !== undefined && !signal.aborted) await this.#account(participant);
        withdrawal.abort();
      };
      await Promise.all([outcomeOf(apis.schedules.run(name, intervalMs, job, options)), takePart()]);
      if (!isHealed() && random.chance(0.3)) this.#trigger(participant);
      return true;
    });
  }

  look(member: Participant<Apis>, all: readonly Participant<Apis>[]): void {
    this.#holders.look(member, all);
    this.#hadSoleVoter ||= member.node?.members.all.filter(({ votes }) => votes !== false).length === 1;
    const lead = member.context.clock.now() - member.context.worldMs();
    const least = Math.min(lead, this.#leastLeads.get(member) ?? lead);
    this.#leastLeads.set(member, least);
    this.#gainMs = Math.max(this.#gainMs, lead - least);
  }

  unmetCondition(): string | undefined {
    return this.#problem;
  }

  #choose({ context: { id, random, worldMs }, client }: Participant<Apis>): ScheduleOptions {
    const [wrongMs, stepMs] = [random.pick([20_000, -1_500]), random.pick([0, 0, 1_500])];
    this.#clocks = { worldMs, wrongId: client ? 'a' : id, wrongMs, stepAt: random.between(1_000, 7_000), stepMs };
    // A resume reads a time that is behind the world by the step, and by the wrong clock if another one is silent.
    if (random.chance(0.3)) this.#pause = new PauseWatch(name, stepMs - Math.min(0, wrongMs));
    const [isRetried, fails] = [random.chance(0.5), random.chance(0.5)];
    return {
      overlap: random.pick(['wait', 'wait', 'allow'] as const),
      ...(random.chance(0.6) && { missed: 'all', missedMax: 1_000 }),
      ...(isRetried && { interrupted: 'retry', attemptsMax: 1_000 }),
      ...(fails && { failed: 'retry', timeoutMs, backoffMs: 100, attemptsMax: isRetried ? 1_000 : 2 }),
    };
  }

  #stay(participant: Participant<Apis>): Promise<void> {
    return pass(participant, participant.context.random.between(0, 5_000));
  }

  #trigger({ apis }: Participant<Apis>): void {
    this.#triggers += 1;
    // The schedule may not exist yet.
    apis.schedules.trigger(name).catch(() => {});
  }

  async #serve(participant: Participant<Apis>, run: ScheduledRun): Promise<void> {
    const { client, context } = participant;
    const { count, isHealed, random } = context;
    const tick = Number(run.scheduledAt);
    const problem = this.#problemOf(run, context.worldMs());
    if (problem !== undefined) context.reportViolation(`ticks: ${tick}, attempt ${run.attempt}: ${problem}`);
    count(client === undefined ? 'a member runs a tick' : 'a client runs a tick');
    if (run.attempt > 1) count('a tick runs again');
    if (!run.isTriggered) this.#started.add(tick);
    const ending = new AbortController();
    if (this.#options?.overlap !== 'allow') this.#holders.taken(heldOf(run, ending), participant);
    const fate = this.#fateOf(participant);
    if (fate !== 'usual') count(`a job ${fate}`);
    if (fate === 'never ends') await new Promise(() => {});
    const usualMs = isHealed() ? 0 : random.between(0, random.chance(0.2) ? 1_500 : 300);
    await pass(participant, fate === 'returns late' ? timeoutMs + graceMs + 100 : usualMs);
    ending.abort();
    if (fate === 'throws') throw new Error('the job fails');
    if (fate === 'usual') run.check();
    if (!run.signal.aborted) this.#returned.add(run.token);
    if (fate === 'returns late') context.clock.after(400, () => void this.#readHistory(participant).catch(() => {}));
    if (run.isTriggered) return;
    this.#ended.add(tick);
    if (tick > this.#healedAt && this.#pause?.isOpen !== true) this.#healedTick ??= tick;
  }

  /** One job also hangs after the faults, when no withdrawal or crash frees the schedule. */
  #fateOf({ context: { isHealed, random } }: Participant<Apis>): (typeof fates)[number] {
    if (this.#options?.failed !== 'retry' || this.#hasHungLate) return 'usual';
    this.#hasHungLate = isHealed();
    return this.#hasHungLate ? 'never ends' : random.pick(fates);
  }

  /** Rejects if a fault hinders it. */
  async #readHistory({ apis, context }: Participant<Apis>): Promise<void> {
    const successes = (await apis.schedules.history(name)).filter(({ outcome }) => outcome === 'succeeded');
    for (const { token, scheduledAt } of successes)
      if (!this.#returned.has(token))
        context.reportViolation(`ticks: the history has a false success for ${scheduledAt}`);
    const fence = await fenceOf(apis.locks);
    for (const { scheduledAt, isTriggered } of successes)
      if (!isTriggered && !this.#fences.has(Date.parse(scheduledAt))) this.#fences.set(Date.parse(scheduledAt), fence);
  }

  #problemOf(run: ScheduledRun, worldMs: number): string | undefined {
    const { scheduledAt, attempt, isTriggered, token } = run;
    const { attemptsMax = 1 } = this.#options ?? {};
    const tick = Number(scheduledAt);
    if (attempt > attemptsMax) return `the options permit only ${attemptsMax} attempts`;
    if (isTriggered) {
      if (attempt === 1) this.#triggers -= 1;
      return this.#triggers < 0 ? 'nobody has triggered this run' : undefined;
    }
    if (this.#attempts.has(`${tick} ${attempt}`)) return 'it runs twice';
    this.#attempts.add(`${tick} ${attempt}`);
    if (token > (this.#fences.get(tick) ?? token)) return 'it starts although an earlier attempt has succeeded';
    const paused = this.#hadSoleVoter ? undefined : this.#pause?.problemOf(tick, token);
    if (paused !== undefined) return paused;
    if (tick % intervalMs !== 0) return 'it is no tick';
    // Only together with the wrong clock can an estimate make a majority. The gain is sampled, so it may be a little out of date.
    const earlyMsMax = this.#clocks.wrongMs > 0 && this.#gainMs > 1 ? this.#gainMs + 50 : 0;
    return tick > worldMs + earlyMsMax && !this.#hadSoleVoter ? `it starts at ${worldMs}` : undefined;
  }

  /** Compares the ticks without a run with the counts of the schedule. A repetition may still be on its way. */
  async #account(participant: Participant<Apis>): Promise<void> {
    await pass(participant, 300);
    if ((await this.#pause?.end(participant)) === false) return;
    const last = this.#healedTick;
    if (last === undefined) return;
    const listed = await outcomeOf(participant.apis.schedules.list());
    const counts = 'value' in listed ? listed.value.find((each) => each.name === name)?.counts : undefined;
    if (counts === undefined || this.#problem === undefined) return;
    const isRetried = this.#options?.interrupted === 'retry';
    const done = [...(isRetried ? this.#ended : this.#started)].filter((tick) => tick <= last);
    const missing = (last - Math.min(...this.#started)) / intervalMs + 1 - done.length;
    const allowed = (this.#options?.missed === 'all' ? 0 : counts.missed) + (isRetried ? 0 : counts.interrupted);
    // Nobody counts the ticks of a pause.
    this.#problem =
      missing > allowed && this.#pause?.wasCalled !== true
        ? `${missing} ticks had no run, but only ${allowed} may be missing`
        : undefined;
  }
}

/** A run holds its schedule until it has ended, or until `check` throws. */
function heldOf({ token, check }: ScheduledRun, { signal }: AbortController): Parameters<HolderWatch['taken']>[0] {
  return {
    names: [name],
    token,
    value: undefined,
    signal,
    get expiresAt() {
      try {
        check();
        return Number.POSITIVE_INFINITY;
      } catch {
        return Number.NEGATIVE_INFINITY;
      }
    },
  };
}

/** Lets members and clients take part in one schedule, whose options differ between the runs. */
export const ticks: Workload<Apis> = {
  name: 'ticks',
  decorations: [simulatedSchedules],
  branches: ['a member runs a tick', 'a client runs a tick', 'a date runs'],
  create: () => {
    const run = new Ticks();
    wallClocks.msOf = (id) => run.wallMsOf(id);
    wallClocks.isReplaced = true;
    return run;
  },
};
