import type { MemberContext, QueryWait } from '@paxakos/coordination';
import {
  headTextOf,
  jobsMap,
  type MapContent,
  mapsIn,
  parseHead,
  SortedKeys,
} from '@paxakos/coordination/internal/jobs';
import { pause, realTime, whenAborted } from '@paxakos/core/plugin-kit';
import type { JobKindStatus } from '../jobs-api.ts';
import { areJobsNearLimit } from '../record/error-quota.ts';
import type { CorrectedClock } from '../reports/corrected-clock.ts';
import type { JobProblems } from '../reports/job-problems.ts';
import { unclaimedMsMax } from '../reports/schedule-status.ts';
import { JobDispatcher } from './job-dispatcher.ts';
import { aheadMsMax } from './job-group.ts';
import { JobQueue } from './job-queue.ts';
import { checkedHead } from './job-record.ts';
import { JobView } from './job-view.ts';
import { type QueuedJob, queuedJob } from './queued-job.ts';

/**
 * While the index loads the stored jobs, it yields to the event loop after this many bytes. Each job counts as
 * `jobBytes` plus the size of its value.
 */
const sliceBytes = 1024 * 1024;
const jobBytes = 500;
/** A pass over all kinds yields to the event loop after this many kinds, so that a scrape does not delay the heartbeats. */
const sliceKinds = 2_048;
/** A kind that is new to this member is not reported as overdue for this many milliseconds, so that workers can pick it up. */
const noticeMs = 5_000;
/** A member remembers up to twice this many deletions of running jobs. That is enough, because a worker asks about its running jobs within milliseconds. */
const deletedMax = 4_096;

/** A change of a job, with the JSON of its head before and after the change. */
interface Update {
  readonly id: string;
  readonly version: number;
  readonly head: string | undefined;
  readonly formerVersion?: number | undefined;
  readonly formerHead?: string | undefined;
}

const jobOf = (id: string, version: number | undefined, head: string | undefined): QueuedJob | undefined =>
  version === undefined || head === undefined ? undefined : queuedJob(id, version, checkedHead(parseHead(head)));

/** Returns true if the state has nothing to report about jobs. A kind without jobs can be paused, and a run can go on after its job was cancelled. */
const isUnused = (maps: MapContent): boolean =>
  maps.sizeOf(jobsMap) + (maps.jobs.kinds?.paused.size ?? 0) + (maps.jobs.runs?.freeze().length ?? 0) === 0;

/**
 * Resolves once the transport has written the replies to the entries that are being applied, which it does in the next tick. A worker can then
 * run its jobs while the member updates the index, and encodes the next offers.
 */
const afterReplies = (): Promise<void> => new Promise((resolve) => realTime.nextTick(resolve));

/**
 * A member's in-memory index of the stored jobs, sorted by kind and due time, so that no worker has to read the backlog. It reads only
 * their heads, and keeps about 100 bytes for each. It decides nothing, because the log checks each claim. Unlike a watch, it never lags behind the state that a query reads: `viewOf` first processes all pending
 * changes. The index is built on first use, so it costs nothing in a cluster without jobs.
 */
export class JobIndex {
  readonly #context: MemberContext;
  readonly #time: CorrectedClock;
  readonly #problems: JobProblems;
  readonly #queues = new Map<string, JobQueue>();
  #kinds = new SortedKeys();
  /** The open queries of workers and listings. */
  readonly #waits = new Set<QueryWait>();
  /** The dispatchers of the kinds whose workers ask this member. */
  readonly #dispatchers = new Map<string, JobDispatcher>();
  /**
   * The running jobs that were deleted: the `plan` number of each, by job id. With it, a worker still learns that its job was cancelled if a new job
   * has taken the same key since (H120).
   */
  readonly #deleted = new Map<string, number>();
  #maps: MapContent | undefined;
  /** The changes that are not in `#queues` yet. */
  readonly #pending: Update[] = [];
  /** Resolves once the index has the changes of the entries that were just applied. */
  #catchingUp: Promise<void> | undefined;
  /** Set while the index loads the stored jobs. `after` is the last key that it has loaded. */
  #load: { after: string } | undefined;
  /** The error of the member's wall clock with which the index was built. */
  #errorMs = 0;
  /** The bytes that the errors and stacks of all jobs take beyond the size of shortened errors. It is the sum of their `longErrorBytes`. */
  #longErrorBytes = 0;
  #wasNearLimit = false;
  #allKinds: Promise<readonly JobKindStatus[] | undefined> | undefined;

  constructor(context: MemberContext, time: CorrectedClock, problems: JobProblems) {
    this.#problems = problems;
    problems.addToHealth(() => this.#catchUp());
    this.#context = context;
    this.#time = time;
    whenAborted(context.host.signal, () => {
      for (const dispatcher of this.#dispatchers.values()) dispatcher.stop();
    });
  }

  /**
   * Returns an up-to-date view of the jobs in `state`, or `undefined` while the index is still loading. The view
   * is valid only until the next `await`.
   */
  viewOf(state: unknown): JobView | undefined {
    const maps = mapsIn(state);
    if (maps !== this.#maps) this.#follow(maps);
    this.#catchUp();
    if (this.#load !== undefined) return undefined;
    return new JobView(
      state,
      { queues: this.#queues, kinds: this.#kinds, deleted: this.#deleted, isNearLimit: this.#isNearLimit },
      {
        wall: this.#now,
        monotonic: this.#context.clock.now(),
      },
    );
  }

  /**
   * Calls `fn` with a view of this member's jobs, and resolves to its result. Resolves to `withoutJobs` if the index is not built yet and the
   * state has no jobs, runs or pauses. Resolves to `undefined` while the node has no state or loads its jobs. It needs no majority.
   */
  read<Result>(fn: (view: JobView) => Result, withoutJobs: Result): Promise<Result | undefined> {
    const look = (state: unknown): Result | undefined => {
      if (this.#maps === undefined && isUnused(mapsIn(state))) return withoutJobs;
      const view = this.viewOf(state);
      return view && fn(view);
    };
    return this.#context.host.node.read(look, { consistency: 'stale' }).catch(() => undefined);
  }

  /** Resolves to the status of all kinds, or to `undefined` as `read` does. The gauges of one scrape share one pass. */
  allKinds(): Promise<readonly JobKindStatus[] | undefined> {
    this.#allKinds ??= this.#readKinds().finally(() => {
      this.#allKinds = undefined;
    });
    return this.#allKinds;
  }

  async #readKinds(): Promise<readonly JobKindStatus[] | undefined> {
    const { clock, host } = this.#context;
    for (const all: JobKindStatus[] = []; ; await pause(clock, 0, host.signal)) {
      const slice = await this.read((view) => view.kinds(all.at(-1)?.kind, sliceKinds), []);
      if (slice === undefined) return undefined;
      all.push(...slice);
      if (slice.length < sliceKinds) return all;
    }
  }

  /** Registers a query, so that it is woken when the index has finished loading, and when the quota for jobs has become nearly full. */
  wakes(wait: QueryWait): void {
    this.#waits.add(wait);
    wait.onEnd(() => this.#waits.delete(wait));
  }

  /** Returns true if an entry has just changed jobs, and its reply should go out before this query runs. The query is then woken. */
  postpones(wait: QueryWait): boolean {
    void this.#catchingUp?.then(() => wait.wake());
    return this.#catchingUp !== undefined;
  }

  dispatcherOf(kind: string): JobDispatcher {
    const known = this.#dispatchers.get(kind);
    if (known !== undefined) return known;
    const { clock, host } = this.#context;
    const dispatcher = new JobDispatcher(kind, {
      clock,
      signal: host.signal,
      clusterNow: () => this.#time.reached(),
      read: (fn) => this.read(fn, undefined),
      onUnused: () => this.#dispatchers.delete(kind),
    });
    this.#dispatchers.set(kind, dispatcher);
    return dispatcher;
  }

  /**
   * Rebuilds the index if the member's clock has turned out to be wrong, or was corrected. It is called whenever the member reads the cluster time,
   * as it does for each worker that fetches jobs.
   */
  adjustToClock(): void {
    const { errorMs } = this.#time;
    if (Math.abs(errorMs - this.#errorMs) <= aheadMsMax) return;
    this.#errorMs = errorMs;
    if (this.#maps !== undefined) this.#follow(this.#maps);
  }

  get #isNearLimit(): boolean {
    return this.#maps !== undefined && areJobsNearLimit(this.#maps, this.#longErrorBytes);
  }

  get #now(): number {
    return this.#time.now();
  }

  #follow(maps: MapContent): void {
    if (this.#maps !== undefined) this.#maps.jobs.onUpdate = undefined;
    this.#maps = maps;
    this.#pending.length = 0;
    maps.jobs.onUpdate = ({ key: id, version, value, former }) => {
      // The load will find this job as it is then.
      if (this.#load !== undefined && id > this.#load.after) return;
      const update = {
        id,
        version,
        head: value && headTextOf(value),
        formerVersion: former?.version,
        formerHead: former && headTextOf(former.value),
      };
      this.#pending.push(update);
      // A worker that waits in a long poll learns of the change at once.
      const isAwaited = this.#dispatchers.get(id.slice(0, id.indexOf('\n')))?.hasPolls === true;
      this.#catchingUp ??= (isAwaited ? Promise.resolve() : afterReplies()).then(() => {
        this.#catchingUp = undefined;
        this.#catchUp();
      });
    };
    void this.#reload(maps);
  }

  #catchUp(): void {
    if (this.#pending.length === 0) return;
    const now = this.#now;
    for (const update of this.#pending.splice(0)) this.#note(update, now);
    const wasNearLimit = this.#wasNearLimit;
    this.#wasNearLimit = this.#isNearLimit;
    // The quota for jobs has become nearly full. Wake the workers of all kinds, because their running jobs must now store shortened errors too.
    if (this.#wasNearLimit && !wasNearLimit) this.#wakeAll();
  }

  async #reload(maps: MapContent): Promise<void> {
    const { clock, host } = this.#context;
    const load = { after: '' };
    this.#load = load;
    this.#queues.clear();
    this.#longErrorBytes = 0;
    this.#problems.clear();
    this.#kinds = new SortedKeys();
    while (this.#loadSlice(maps, load)) {
      await pause(clock, 0, host.signal);
      if (this.#load !== load || host.signal.aborted) return;
    }
    this.#load = undefined;
    this.#wakeAll();
  }

  /** Adds the next stored jobs to the index, up to `sliceBytes`. Returns true if more jobs may follow. */
  #loadSlice(maps: MapContent, load: { after: string }): boolean {
    const now = this.#now;
    let bytes = 0;
    for (const { key: id, version, value } of maps.jobs.after(load.after)) {
      this.#note({ id, version, head: headTextOf(value) }, now);
      load.after = id;
      bytes += jobBytes + value.length;
      if (bytes >= sliceBytes) return true;
    }
    return false;
  }

  #wakeAll(): void {
    for (const wait of this.#waits) wait.wake();
  }

  /** Updates the index for one changed key. */
  #note({ id, version, head, formerVersion, formerHead }: Update, now: number): void {
    const end = id.indexOf('\n');
    if (end < 0) return;
    const kind = id.slice(0, end);
    const key = id.slice(end + 1);
    const queue = this.#queues.get(kind) ?? this.#open(kind, now);
    const before = queue.claimed.get(id) ?? jobOf(id, formerVersion, formerHead);
    const after = jobOf(id, version, head);
    // Restart the time after which the kind is reported as overdue if a running job has changed, or if the kind was paused or resumed (signalled by
    // the empty key). Jobs that became late during a run or a pause do not mean that a worker is missing.
    if (before?.token !== undefined || key === '') queue.excusedUntil = this.#context.clock.now() + unclaimedMsMax;
    queue.update(before, after, { version, now });
    if (queue.size === 0 && this.#queues.delete(kind)) this.#kinds.delete(kind);
    if (after === undefined && (before?.token ?? before?.by) !== undefined) this.#noteDeleted(before as QueuedJob);
    this.#longErrorBytes += (after?.longErrorBytes ?? 0) - (before?.longErrorBytes ?? 0);
    this.#problems.note(kind, queue, before, after);
    this.#dispatchers.get(kind)?.onChange(key);
  }

  #noteDeleted({ id, plan }: QueuedJob): void {
    this.#deleted.delete(id);
    this.#deleted.set(id, plan);
    if (this.#deleted.size < 2 * deletedMax) return;
    // Forget many at once, because each search for the first key of a `Map` must skip the keys that were deleted before it.
    for (const oldest of [...this.#deleted.keys()].slice(0, deletedMax)) this.#deleted.delete(oldest);
  }

  #open(kind: string, now: number): JobQueue {
    const queue = new JobQueue(this.#context.clock.now() + noticeMs, now);
    this.#queues.set(kind, queue);
    this.#kinds.add(kind);
    return queue;
  }
}
