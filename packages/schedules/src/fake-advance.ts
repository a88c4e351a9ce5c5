// Makes `advanceTimersByTimeAsync` of Jest and Vitest quick and exact while schedules run. By itself, it would fire each heartbeat of a
// day, and would race past a tick while the claim waits for a real disk or socket. So it stops at each tick, and leaps in between.
import { type FakeClock, fakeTime, realTime } from '@paxakos/core/plugin-kit';

/** One schedule of one process, as an advance sees it. */
export interface Sleeper {
  /** The time of the next step, in milliseconds since 1970; `undefined` while a step or the record of a run is in progress. */
  readonly wakeAt: number | undefined;
  /** The jobs in progress. */
  readonly jobs: Iterable<object>;
  readTime(): Promise<unknown>;
  wake(): void;
}

/** A shorter advance never leaps, so that each time limit of the nodes follows it. */
const leapsFromMs = 300_000;
/** The nodes work as usual for this many milliseconds on both sides of a leap, to notice new keys and to delete expired ones. */
const edgeMs = 1_000;
/**
 * The real milliseconds for which an advance waits: for the cluster, which may have no majority; for a job, which may hang; and for a job
 * that probably waits for the advance, because it has set a fake timer or has outlasted an earlier wait.
 */
const patienceMs = { cluster: 4_000, job: 1_000, sleepingJob: 25 };

const sleepers = new Set<Sleeper>();
const adapted = new WeakSet<FakeClock>();
/** The sleepers and jobs for which an advance has waited in vain. */
const stuck = new WeakSet<object>();

/** If the timers are fake, lets their advances wait for `sleeper`. Returns a function that ends this. */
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
  await settle(clock, mayLeap);
  // A test that has timed out may have removed its fake timers.
  for (let leftMs = ms; leftMs > 0 && fakeTime.clock() === clock; await settle(clock, mayLeap)) {
    const waits = Array.from(sleepers, ({ wakeAt = 0 }) => Math.ceil(wakeAt - clock.now)).filter((each) => each > 0);
    const stepMs = waits.reduce((one, other) => Math.min(one, other), leftMs);
    leftMs -= stepMs;
    if (mayLeap && stepMs > 2 * edgeMs) {
      await tick(edgeMs);
      await fakeTime.leap(() => tick(stepMs - 2 * edgeMs));
      await tick(edgeMs);
    } else await tick(stepMs);
  }
}

/** Resolves once each schedule has done what is due. The fake time stands still meanwhile. */
async function settle(clock: FakeClock, awaitsStuckJobs: boolean): Promise<void> {
  const woken = new Map<Sleeper, number | undefined>();
  const isDue = (each: Sleeper): boolean => (each.wakeAt ?? Infinity) <= clock.now && woken.get(each) !== each.wakeAt;
  const timers = fakeTime.foreignTimers();
  for (let isFirst = true; ; isFirst = false) {
    const hasWorked = await untilIdle(timers, isFirst && awaitsStuckJobs);
    if (!hasWorked && ![...sleepers].some(isDue)) return;
    // The news of the last change arrives meanwhile. The first reading may have begun before the time has moved.
    const reading = Promise.allSettled(Array.from(sleepers, (each) => each.readTime().then(() => each.readTime())));
    let isRead = false;
    void reading.then(() => {
      isRead = true;
    });
    if (!(await until(() => isRead, patienceMs.cluster))) return;
    for (const sleeper of [...sleepers].filter(isDue)) {
      woken.set(sleeper, sleeper.wakeAt);
      sleeper.wake();
    }
  }
}

/** Resolves to true if it had to wait for work that has ended. `timers` is the number of foreign fake timers before any job began. */
async function untilIdle(timers: number, awaitsStuckJobs: boolean): Promise<boolean> {
  const jobs = (): object[] => [...sleepers].flatMap((sleeper) => [...sleeper.jobs]);
  const newJobs = (): object[] => jobs().filter((job) => !stuck.has(job));
  for (const sleeper of sleepers) if (sleeper.wakeAt !== undefined) stuck.delete(sleeper);
  const busy = (): Sleeper[] => [...sleepers].filter((each) => each.wakeAt === undefined && !stuck.has(each));
  if (awaitsStuckJobs) await until(() => jobs().length === 0, patienceMs.sleepingJob);
  let hasWorked = false;
  while (busy().length + newJobs().length > 0) {
    hasWorked = await until(() => busy().length === 0, patienceMs.cluster);
    for (const sleeper of busy()) stuck.add(sleeper);
    const started = newJobs();
    const haveEnded = (): boolean => !jobs().some((job) => started.includes(job));
    await until(() => haveEnded() || fakeTime.foreignTimers() > timers, patienceMs.job);
    await until(haveEnded, patienceMs.sleepingJob);
    for (const job of started) stuck.add(job);
  }
  return hasWorked;
}

/** Resolves to true once `isSo` returns true, or to false after `ms` milliseconds of real time. */
async function until(isSo: () => boolean, ms: number): Promise<boolean> {
  for (const endsAt = realTime.now() + ms; !isSo(); ) {
    if (realTime.now() >= endsAt) return false;
    await new Promise<void>((resolve) => void realTime.setTimeout(resolve, 1));
  }
  return true;
}
