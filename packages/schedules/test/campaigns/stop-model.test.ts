// Goal: a stop lets each run finish for `graceMs`, and only then aborts its signal and its locks. A run that ends after an abort has not succeeded.
// Method: each seed draws runs, locks, timeouts, cancellations, signals and a stop, and plays them on a virtual clock. The rule predicts when each
// signal is aborted, and whether and when another process repeats each run. `FROM` and `SEEDS` select other seeds.
import { isVerifying, seeded } from '@paxakos/testing';
import test from 'ava';
import type { ScheduledRun } from '../../src/index.ts';
import { JobCluster } from './job-cluster.ts';
import { dateAt, kinds, range } from './schedule-cluster.ts';

const from = Number(process.env.FROM ?? 0);
const seeds = Number(process.env.SEEDS ?? (isVerifying ? 200 : 24));

const never = Number.POSITIVE_INFINITY;
const durationMs = 10_000;
/** The time that a run has to end after the abort of a stop. */
const endMs = 1_000;
/** The time for a few messages, and the time for a handover that may include a change of leader. */
const slackMs = 40;
const handOverMs = 1_500;

type Run = Pick<ScheduledRun, 'signal' | 'attempt'>;

/** Draws a scenario. All runs begin at 0 ms. The times of different causes have different remainders, so that no two coincide. */
function scenarioOf(seed: number) {
  const random = seeded(seed);
  const pick = <Item>(...items: Item[]): Item => items[Math.floor(random() * items.length)] as Item;
  const timeUpTo = (ms: number, remainder: number): number => Math.floor((random() * ms) / 500) * 500 + remainder;
  const runOf = (isJob: boolean) => ({
    workMs: timeUpTo(9_000, 450),
    throws: pick(false, false, false, true),
    lock: pick(undefined, 'take', 'using'),
    lockAt: timeUpTo(4_000, 0),
    lockOptions: pick({}, { graceMs: 0 }, { graceMs: 500 }, { graceMs: 6_000 }),
    follows: pick('nothing', 'run', 'run', 'lock'),
    cleanupMs: pick(0, 0, 500, 2_000),
    cancelAt: isJob ? pick(never, never, never, timeUpTo(6_000, 300)) : never,
  });
  const loopOf = (at: number) => {
    const isJob = pick(true, true, false);
    return {
      name: `loop ${at}`,
      isJob,
      graceMs: pick(0, 500, 2_000, 2_000, 6_000),
      timeoutMs: pick(never, never, 500 + timeUpTo(6_000, 100)),
      withdrawAt: pick(never, 500 + timeUpTo(5_000, 200)),
      runs: range(1, isJob ? pick(1, 2, 3) : 1).map(() => runOf(isJob)),
    };
  };
  return {
    kind: pick(...kinds),
    stopAt: pick(never, 500 + timeUpTo(3_000, 200), 500 + timeUpTo(5_000, 200), 500 + timeUpTo(5_000, 200)),
    loops: range(1, pick(1, 2, 3)).map(loopOf),
  };
}

type Scenario = ReturnType<typeof scenarioOf>;
type Loop = Scenario['loops'][number];
type Script = Loop['runs'][number];

/** What has happened to the first attempt of a run, and when its later attempts have begun. */
interface Seen {
  abortedAt: number;
  lockedAt: number;
  lockAbortedAt: number;
  isLockFirst: boolean;
  endedAt: number;
  hasThrown: boolean;
  readonly repeats: { readonly at: number; readonly id: string }[];
}

class Play {
  readonly seen = new Map<Script, Seen>();
  outsideAbortedAt = never;
  stoppedAt = never;
  readonly #cluster: JobCluster;
  readonly #scenario: Scenario;

  constructor(cluster: JobCluster, scenario: Scenario) {
    this.#cluster = cluster;
    this.#scenario = scenario;
  }

  get #now(): number {
    return Math.round(this.#cluster.seconds * 1_000) - 2_000;
  }

  #sleep(ms: number): Promise<void> {
    return new Promise((resolve) => Number.isFinite(ms) && this.#cluster.clock.view().after(Math.max(0, ms), resolve));
  }

  #at(ms: number, act: () => unknown): void {
    void this.#sleep(ms - this.#now).then(act);
  }

  async play(): Promise<void> {
    const cluster = this.#cluster;
    const [first, second] = cluster.workers;
    const { locks, stop } = cluster.worker(first);
    for (const loop of this.#scenario.loops) {
      const withdrawal = new AbortController();
      this.#join(first, loop, withdrawal.signal);
      this.#at(150, () => this.#join(second, loop, undefined));
      this.#at(loop.withdrawAt, () => withdrawal.abort());
      for (const [key, script] of loop.runs.entries()) this.#plan(loop, `${key}`, script);
    }
    const outside = locks.using('outside', ({ signal }) => new Promise((resolve) => (signal.onabort = resolve)));
    outside.catch(() => (this.outsideAbortedAt = this.#now));
    this.#at(this.#scenario.stopAt, () => stop().then(() => (this.stoppedAt = this.#now)));
    await cluster.passTo(34);
  }

  #plan({ name, isJob }: Loop, key: string, script: Script): void {
    const times = { abortedAt: never, lockedAt: never, lockAbortedAt: never, endedAt: never };
    this.seen.set(script, { ...times, isLockFirst: false, hasThrown: false, repeats: [] });
    const { api } = this.#cluster;
    if (isJob) void api.plan(name, key, { at: dateAt(2) });
    this.#at(script.cancelAt, () => api.cancel(name, key));
  }

  #join(id: string, loop: Loop, signal: AbortSignal | undefined): void {
    const { name, isJob, graceMs, timeoutMs, runs } = loop;
    const retries = { interrupted: 'retry', failed: 'retry', backoffMs: 0 } as const;
    const options = { ...retries, graceMs, timeoutMs, durationMs, ...(signal && { signal }) };
    const work = (run: Run & { readonly key?: string }): unknown => {
      const script = runs[Number(run.key ?? 0)] as Script;
      const seen = this.seen.get(script) as Seen;
      if (run.attempt > 1) return seen.repeats.push({ at: this.#now, id });
      return this.#work(run, `${name}/${run.key}`, script, seen);
    };
    const { schedules } = this.#cluster.worker(id);
    void (isJob ? schedules.handle(name, work, options) : schedules.run(name, dateAt(2), work, options));
  }

  async #work({ signal }: Run, name: string, script: Script, seen: Seen): Promise<void> {
    const { locks } = this.#cluster.worker(this.#cluster.workers[0]);
    const noticed = Promise.withResolvers<void>();
    signal.onabort = () => {
      seen.abortedAt = this.#now;
      if (script.follows === 'run') noticed.resolve();
    };
    const done = Promise.race([this.#sleep(script.workMs), noticed.promise.then(() => this.#sleep(script.cleanupMs))]);
    const hold = (lock: { readonly signal: AbortSignal }): Promise<void> => {
      seen.lockedAt = this.#now;
      lock.signal.onabort = () => {
        if (lock.signal.reason.reason === 'released') return;
        seen.lockAbortedAt = this.#now;
        seen.isLockFirst = !signal.aborted;
        if (script.follows === 'lock') noticed.resolve();
      };
      return done;
    };
    try {
      const isDue = await Promise.race([this.#sleep(script.lockAt).then(() => true), done]);
      if (isDue && script.lock === 'using') await locks.using(name, hold, script.lockOptions);
      if (isDue && script.lock === 'take') {
        await using lock = await locks.take(name, script.lockOptions);
        await hold(lock);
      }
      await done;
      if (script.throws) throw new Error('the run fails');
    } catch (error) {
      seen.hasThrown = true;
      throw error;
    } finally {
      seen.endedAt = this.#now;
    }
  }
}

/** Returns the parts of the rule that a run has broken. */
function breachesOf({ stopAt }: Scenario, loop: Loop, script: Script, seen: Seen, first: string): string[] {
  const { abortedAt, endedAt, lockedAt, lockAbortedAt, repeats } = seen;
  const endingAt = Math.min(stopAt, loop.withdrawAt);
  const graceEndAt = endingAt + loop.graceMs;
  const dueAt = Math.min(graceEndAt, loop.timeoutMs, script.cancelAt);
  const isAborted = dueAt <= endedAt;
  const hasSucceeded = !isAborted && !seen.hasThrown;
  const repeatedAt = repeats[0]?.at ?? never;
  // After a timeout, a run that goes on is given up. After a stop, it keeps its lock until it ends, or until that lock has expired.
  const givenUpAt = loop.timeoutMs < endedAt ? loop.timeoutMs + loop.graceMs : never;
  const freeAt = Math.min(endedAt, givenUpAt, graceEndAt + durationMs / 2);
  const isCancelled = script.cancelAt < repeatedAt;
  const rules = {
    'its signal is aborted on time': isAborted ? Math.abs(abortedAt - dueAt) <= slackMs : abortedAt === never,
    'no stop aborts its lock before its signal': !seen.isLockFirst,
    'a stop aborts its lock together with its signal':
      !(stopAt <= graceEndAt && lockedAt < graceEndAt && graceEndAt < Math.min(endedAt, givenUpAt)) ||
      lockAbortedAt <= graceEndAt + slackMs,
    'it is repeated once, unless it has succeeded': repeats.length === (hasSucceeded || isCancelled ? 0 : 1),
    'it is not repeated while it holds its lock': repeatedAt >= freeAt - slackMs,
    'it is handed over at once if it ends in time':
      repeats.length === 0 || endedAt > graceEndAt + endMs || repeatedAt <= endedAt + handOverMs,
    'a process that stops begins no run': repeats.every(({ at, id }) => id !== first || at <= endingAt),
  };
  return Object.entries(rules).flatMap(([rule, holds]) => (holds ? [] : rule));
}

for (const seed of range(from, from + seeds - 1))
  test.serial(`the model of the stop, seed ${seed}`, async (t) => {
    t.timeout(600_000);
    const scenario = scenarioOf(seed);
    const cluster = await new JobCluster(scenario.kind, seed, scenario.kind === 'clients' ? ['a'] : undefined).begin();
    const play = new Play(cluster, scenario);
    await play.play();
    const { stopAt, loops } = scenario;
    for (const loop of loops)
      for (const script of loop.runs) {
        const seen = play.seen.get(script) as Seen;
        const story = JSON.stringify({ stopAt, ...loop, runs: undefined, script, seen });
        t.deepEqual(breachesOf(scenario, loop, script, seen, cluster.workers[0]), [], story);
      }
    if (stopAt === never) return;
    t.true(play.outsideAbortedAt <= stopAt + slackMs, 'a lock outside a run is aborted at once');
    const graces = loops.flatMap(({ graceMs, runs }) => [graceMs + 2_000, ...runs.map(() => 6_000)]);
    t.true(play.stoppedAt <= stopAt + Math.max(...graces) + handOverMs, `the stop ends at ${play.stoppedAt} ms`);
  });
