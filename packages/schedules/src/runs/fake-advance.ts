// Makes `advanceTimersByTimeAsync` of Jest and Vitest fast and exact while schedules run. Unpatched, it would fire every heartbeat of a simulated
// day, and would race past a tick while the claim waits for a real disk or socket. The patched version stops at each tick, and leaps over the time
// in between.
import { type FakeClock, fakeTime } from '@paxakos/core/internal';
import { realTime } from '@paxakos/core/plugin-kit';

/** The loop of one schedule or one kind of job, as the patched fake clock sees it. */
export interface Sleeper {
  /** The time of the next step, in milliseconds since 1970; `undefined` while a step or the record of a run is in progress. */
  readonly wakeAt: number | undefined;
  /** The jobs in progress. */
  readonly jobs: Iterable<object>;
  /**
   * True for the loop of `handle`. Each advance of the fake clock wakes such a loop first, because it may not know
   * yet of a job that was just enqueued.
   */
  readonly isPlanned?: boolean;
  readTime(): Promise<unknown>;
  wake(): void;
}

/**
 * A long advance of the fake clock leaps over idle time, without firing the nodes' short timers, such as heartbeats. An advance of up to this many
 * milliseconds never leaps, so that all timeouts of the nodes fire as usual.
 */
const leapsFromMs = 300_000;
/**
 * Before and after each leap over idle time, the timers of the nodes fire as usual for this many milliseconds. The nodes need that time to notice
 * new keys, and to delete expired ones.
 */
const edgeMs = 1_000;
/**
 * How long an advance waits, counted in real timers of 1 ms, so that a slow machine gets more time. `time` is for the cluster time, whose arrival
 * shows that a majority runs. `work` is for the steps of the loops. `job` is for a job, which may hang. `sleepingJob` is for a job that probably
 * waits for fake time, because it has set a fake timer or has outlasted an earlier wait.
 */
const waitLimits = { time: 1_000, work: 30_000, job: 1_000, sleepingJob: 25 };

const sleepers = new Set<Sleeper>();
const adapted = new WeakSet<FakeClock>();
/** The loops and jobs for which an advance has already waited in vain. Later waits skip them. */
const stuck = new WeakSet<object>();
/** The loops whose request for the cluster time has no answer yet. An advance does not wait for them, so it also works during an outage. */
const unanswered = new WeakSet<Sleeper>();

/**
 * If the timers are fake, makes each advance of the fake clock wait until this loop has done what is due. Returns a
 * function that unregisters the loop.
 */
export function followFakeTime(sleeper: Sleeper): () => void {
  const clock = fakeTime.clock();
  if (clock === undefined) return () => {};
  if (!adapted.has(clock)) adapt(clock);
  sleepers.add(sleeper);
  return () => void sleepers.delete(sleeper);
}

function adapt(clock: FakeClock): void {
  adapted.add(clock);
  const tick = clock.tickAsync.bind(clock);
  let isAdvancing = false;
  clock.tickAsync = async (ms) => {
    if (isAdvancing || sleepers.size === 0 || typeof ms !== 'number' || !(ms > 0 && ms < Infinity)) return tick(ms);
    isAdvancing = true;
    try {
      await advance(clock, tick, ms);
      return clock.now;
    } finally {
      isAdvancing = false;
    }
  };
}

async function advance(clock: FakeClock, tick: FakeClock['tickAsync'], ms: number): Promise<void> {
  const mayLeap = ms > leapsFromMs;
  for (const sleeper of sleepers) if (sleeper.isPlanned) sleeper.wake();
  await settle(clock, fakeTime.foreignTimers());
  // Stop if the fake clock was uninstalled, which happens if the test has timed out during this advance.
  for (let leftMs = ms; leftMs > 0 && fakeTime.clock() === clock;) {
    const timers = fakeTime.foreignTimers();
    const waits = Array.from(sleepers, ({ wakeAt = 0 }) => Math.ceil(wakeAt - clock.now)).filter((each) => each > 0);
    const stepMs = waits.reduce((one, other) => Math.min(one, other), leftMs);
    leftMs -= stepMs;
    if (mayLeap && stepMs > 2 * edgeMs) {
      await tick(edgeMs);
      await fakeTime.leap(() => tick(stepMs - 2 * edgeMs));
      await tick(edgeMs);
      await until(() => jobs().length === 0, waitLimits.sleepingJob);
    } else await tick(stepMs);
    await settle(clock, timers);
  }
}

const responsive = (): Sleeper[] => [...sleepers].filter((sleeper) => !unanswered.has(sleeper));
const busy = (): Sleeper[] => responsive().filter((sleeper) => sleeper.wakeAt === undefined && !stuck.has(sleeper));
const jobs = (): object[] => [...sleepers].flatMap((sleeper) => [...sleeper.jobs]);
const newJobs = (): object[] => jobs().filter((job) => !stuck.has(job));
const hasWork = (): boolean => busy().length + newJobs().length > 0;

/** Resolves once each schedule has done what is due. `timers` is the number of the application's fake timers before any job began. */
async function settle(clock: FakeClock, timers: number): Promise<void> {
  for (const sleeper of sleepers) if (sleeper.wakeAt !== undefined) stuck.delete(sleeper);
  const woken = new Map<Sleeper, number | undefined>();
  const due = (): Sleeper[] =>
    responsive().filter((each) => (each.wakeAt ?? Infinity) <= clock.now && woken.get(each) !== each.wakeAt);
  for (let isUnsettled = hasWork(); isUnsettled || due().length > 0;) {
    // Let each loop read the cluster time. That round trip also gives the watches time to deliver the last change.
    await readTime();
    for (const sleeper of due()) {
      woken.set(sleeper, sleeper.wakeAt);
      sleeper.wake();
    }
    isUnsettled = hasWork();
    await until(() => busy().length === 0, waitLimits.work);
    for (const sleeper of busy()) stuck.add(sleeper);
    await waitForJobs(newJobs(), timers);
  }
}

async function readTime(): Promise<void> {
  const asked = responsive();
  for (const sleeper of asked) {
    unanswered.add(sleeper);
    void Promise.allSettled([sleeper.readTime()]).then(() => unanswered.delete(sleeper));
  }
  await until(() => !asked.some((sleeper) => unanswered.has(sleeper)), waitLimits.time);
}

async function waitForJobs(started: readonly object[], timers: number): Promise<void> {
  const haveEnded = (): boolean => !jobs().some((job) => started.includes(job));
  await until(() => haveEnded() || fakeTime.foreignTimers() > timers, waitLimits.job);
  await until(haveEnded, waitLimits.sleepingJob);
  for (const job of started) stuck.add(job);
}

/** Resolves once `isSo` returns true, or at the latest after `timersMax` real timers of 1 ms. */
async function until(isSo: () => boolean, timersMax: number): Promise<void> {
  for (let timers = 0; timers < timersMax && !isSo(); timers += 1)
    await new Promise<void>((resolve) => void realTime.setTimeout(resolve, 1));
}
