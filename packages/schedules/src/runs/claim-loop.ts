import { MapFullError } from '@paxakos/coordination';
import type { Lock } from '@paxakos/coordination/internal';
import { InvalidError, isPaxakosError, type NodeId } from '@paxakos/core/contracts';
import { abortable } from '@paxakos/core/internal';
import { endWithin } from '@paxakos/core/plugin-kit';
import { dated, isOver, withStoredDate } from '../record/date-transitions.ts';
import { claimed } from '../record/run-transitions.ts';
import { type ClaimedRun, dateOf, hasEnded, type ScheduleRecord, type Span } from '../record/schedule-record.ts';
import { type Change, type Changed, lockOf, type Stored } from '../record/schedule-store.ts';
import {
  adapted,
  created,
  following,
  hasTimetable,
  nextTickOf,
  type Offer,
  offerOf,
  redefined,
  waitMsOf,
} from '../record/tick-transitions.ts';
import { overdueAtOf } from '../reports/schedule-status.ts';
import type { TimeReport } from './cluster-clock.ts';
import type { JobCall } from './job-call.ts';
import { LineJoiner, rankOf } from './process-line.ts';
import type { Schedule } from './run-arguments.ts';
import { type RunParts, RunSupervisor } from './run-supervisor.ts';
import { WorkLoop, type WorkParts } from './work-loop.ts';

/** The parts of a member or a client that its schedules use. */
export interface LoopParts extends RunParts, WorkParts {
  readonly id: NodeId;
}

type Write = (name: string, change: (stored: Stored) => Change) => Promise<Changed>;

/**
 * The record's `line` ranks the processes of a schedule. All but the first wait up to this many milliseconds before they try to claim a run. By
 * then, they usually see the claim of the first process, and append nothing.
 */
const headStartMs = 250;
/** After a write, the loop waits up to this many milliseconds for the watch to deliver the change. */
const watchDelayMs = 100;
/**
 * A semaphore limits the concurrent claims of a process. A claim that waits for its lock returns its permit after this many milliseconds, so that
 * the locks of a dead process do not delay other schedules.
 */
const permitMsMax = 5_000;
/**
 * If another process writes a different cron expression into the record, this loop waits, and then writes its own expression again. The wait begins
 * at `rivalMsMin` milliseconds, and doubles each time, up to `rivalMsMax`.
 */
const rivalMsMin = 250;
const rivalMsMax = 4_000;
/**
 * The wait before the loop writes its own expression again is at least this many milliseconds times the number of schedules in the cluster.
 * That limits the rate of log entries.
 */
const rivalMsEach = 10;

function otherKind(name: string, hasDate: boolean): InvalidError {
  const problem = `a schedule of this name ${hasDate ? 'repeats' : 'has a date'}`;
  return new InvalidError('run: the name', name, `${problem}; choose another name, or call remove() first`);
}

/**
 * Runs one schedule in one process. Each `step` compares the stored record with the cluster time, and then sleeps, updates the record, or claims
 * a run. To claim a run, the loop takes the lock of a lane, and writes the claim with that lock's token. `RunSupervisor` then calls the function.
 *
 * The watch may lag, so it only tells the loop when to act. Each write reads the record again, and repeats the decision.
 */
export class ClaimLoop extends WorkLoop {
  /** Resolves once the cluster knows the schedule, or when the loop has ended. */
  readonly registered: Promise<void>;
  readonly hasDate: boolean;
  readonly #parts: LoopParts;
  readonly #schedule: Schedule;
  readonly #runs: RunSupervisor;
  #onRegistered: (() => void) | undefined;
  #isWatching = false;
  #seen: Stored | undefined;
  /**
   * The stored state of the schedule for which this process has already let the processes ahead of it try first.
   * It does not wait twice for one state.
   */
  #deferred: Stored | undefined;
  /**
   * A copy of the record's `spans`, the ranges of ticks that have started. If the record is removed and created again, the copy
   * keeps those ticks from running twice.
   */
  #spans: readonly Span[] = [];
  /** Aborts the wait for a lock. */
  #lockWait: AbortController | undefined;
  readonly #joiner: LineJoiner;
  /**
   * While the record has the expression of another process: the time on this process's clock at which the loop
   * overwrites it with its own expression.
   */
  #assertsAt = Number.POSITIVE_INFINITY;
  #rivalMs = rivalMsMin;

  constructor(parts: LoopParts, schedule: Schedule) {
    super(parts, schedule);
    this.#parts = parts;
    this.#schedule = schedule;
    this.hasDate = dateOf(schedule.timetable) !== undefined;
    this.#joiner = new LineJoiner(parts);
    this.#runs = new RunSupervisor(parts, schedule, async (error) =>
      error === undefined ? this.wake() : this.onError(error),
    );
    this.registered = new Promise((resolve) => {
      this.#onRegistered = resolve;
    });
  }

  get wakeAt(): number | undefined {
    return this.#runs.isRecording ? undefined : this.idleUntil;
  }

  get jobs(): Iterable<JobCall> {
    return this.#runs.calls;
  }

  protected get isNew(): boolean {
    return this.#onRegistered !== undefined;
  }

  protected close(): Promise<void> {
    this.#noteRegistered();
    return this.#runs.close();
  }

  /** Ends the loop, and aborts the signals of its runs, because its schedule is removed or over. */
  cancel(): void {
    this.end(undefined);
    for (const call of this.jobs) call.cancel();
  }

  protected override end(reason: unknown): void {
    super.end(reason);
    this.#onChange();
  }

  #onChange(): void {
    this.#lockWait?.abort(null);
    this.wake();
  }

  #noteRegistered(): void {
    const { refusal } = this.#schedule;
    if (refusal !== undefined && this.isNew && !this.isEnding) this.#parts.reports.tolerated(this.#schedule, refusal);
    this.#onRegistered?.();
    this.#onRegistered = undefined;
  }

  protected async step(): Promise<number> {
    if (!this.#isWatching) await this.#watch();
    const seen = this.#seen;
    if (seen === undefined) return Number.POSITIVE_INFINITY;
    this.#runs.follow(seen);
    if (this.#needsRead(seen)) return this.#reread(seen);
    const estimate = this.#parts.clusterClock.estimate();
    const expected = this.#offerOf(seen, estimate);
    if (expected.lane === undefined && expected.record === seen.record) return this.#idle(expected.record, estimate);
    if (expected.lane !== undefined && this.#defers(seen, expected.record)) return this.#headStart(expected.record);
    // A trigger is due at any time, so it need not wait for a reading. The claim reads the time anyway.
    const time = seen.hasTrigger && expected.lane !== undefined ? estimate : await this.readTime();
    if (this.#seen !== seen) return 0;
    const { lane, record } = this.#offerOf(seen, time);
    if (lane !== undefined) await this.#lockAndClaim(lane);
    else if (record === seen.record) return this.#idle(record, time);
    else await this.#update();
    return watchDelayMs;
  }

  /**
   * Returns true if the loop must read the record from the cluster, because the watch may lag. That is so before the loop stores the date of a
   * schedule that runs once, and before it concludes that it has to end.
   */
  #needsRead({ record, hasTrigger }: Stored): boolean {
    return this.#isOtherKind(record) || (this.hasDate && (this.isNew || isOver(record, hasTrigger)));
  }

  /** Throws the refusal of the schedule's timetable, unless the record already has that timetable. In a deployment, it may be the `rival`. */
  #checkExpression(record: ScheduleRecord | undefined): void {
    const { refusal, timetable } = this.#schedule;
    if (refusal === undefined || !this.isNew) return;
    if (![record, record?.rival].some((stored) => stored !== undefined && hasTimetable(stored, timetable)))
      throw refusal;
  }

  #isOtherKind(record: ScheduleRecord | undefined): boolean {
    return record !== undefined && (dateOf(record) !== undefined) !== this.hasDate;
  }

  async #reread({ hasTrigger }: Stored): Promise<number> {
    const wasNew = this.isNew;
    const record = await this.#update();
    if (!this.hasDate) return watchDelayMs;
    if (wasNew && record?.expression !== this.#schedule.timetable.expression)
      this.#parts.reports.dateIgnored(this.#schedule, record);
    if (this.#isOtherKind(record) || isOver(record, hasTrigger)) this.cancel();
    return watchDelayMs;
  }

  /** Brings the stored record up to date, without claiming a run. Resolves to the record after that write. */
  #update(): Promise<ScheduleRecord | undefined> {
    const signal = this.ending;
    const choose = (offer: Offer): Change | undefined => (offer.lane === undefined ? offer : undefined);
    const { semaphores, store } = this.#parts;
    const write: Write = (name, change) => store.update(name, change, signal);
    return semaphores.updates.withPermit(async () => this.#change(write, await this.readTime(), choose), signal);
  }

  async #watch(): Promise<void> {
    // Read the cluster time first, because each step estimates the time from an earlier reading.
    await this.readTime();
    this.#isWatching = true;
    const onChange = (stored: Stored): void => {
      this.#seen = stored;
      this.#spans = stored.record?.spans ?? this.#spans;
      this.#noteExpression(stored.record);
      this.#joiner.follow(stored.record);
      this.#onChange();
    };
    this.#parts.store.follow(this.#schedule.name, this.ending, onChange).catch(async (error: unknown) => {
      this.#seen = undefined;
      await this.onError(error);
      this.#isWatching = false;
      this.#onChange();
    });
  }

  /**
   * Sets the time at which this loop writes its own expression again, if the record has another one. Processes with different expressions, as in a
   * rolling deploy, thus keep overwriting each other. An old expression disappears soon after its last process stops, and a process that starts
   * later does not count the ticks of the old expression as missed.
   */
  #noteExpression(record: ScheduleRecord | undefined): void {
    const { clock, scheduleCount } = this.#parts;
    if (record === undefined || this.hasDate || hasTimetable(record, this.#schedule.timetable))
      this.#assertsAt = Number.POSITIVE_INFINITY;
    else if (!Number.isFinite(this.#assertsAt)) {
      this.#assertsAt = clock.now() + Math.max(this.#rivalMs, scheduleCount() * rivalMsEach);
      this.#rivalMs = Math.min(this.#rivalMs * 2, rivalMsMax);
    }
  }

  /**
   * Decides the next step of the schedule. If the record needs an update, the result has that update and no `lane` to claim. So an update never
   * has to wait for the lock of a lane.
   */
  #offerOf({ record: stored, hasTrigger }: Stored, time: TimeReport): Offer {
    const record = this.#updated(stored ?? created(this.#schedule, time, this.#spans), time);
    if (record !== stored) return { record };
    if (!this.hasDate) this.#noteRegistered();
    return offerOf(record, this.#scheduleIn(record), time, { hasTrigger, busy: this.#runs.own });
  }

  #scheduleIn(record: ScheduleRecord): Schedule {
    return this.hasDate ? withStoredDate(this.#schedule, record) : this.#schedule;
  }

  #updated(stored: ScheduleRecord, time: TimeReport): ScheduleRecord {
    if (hasEnded(stored)) return stored;
    const { clock, scheduleCount } = this.#parts;
    const schedule = this.#scheduleIn(stored);
    let record = adapted(stored, schedule, time);
    if (this.isNew) record = redefined(record, schedule, time, 2 * rivalMsMax + scheduleCount() * rivalMsEach);
    else if (clock.now() >= this.#assertsAt && !hasTimetable(record, schedule.timetable))
      record = following(record, schedule.timetable, time);
    record = this.#joiner.appliedTo(record);
    return record.rollCall === undefined ? record : { ...record, rollCall: undefined };
  }

  #idle(record: ScheduleRecord, time: TimeReport): number {
    const times = [
      nextTickOf(record, this.#scheduleIn(record).timetable, time) - time.reached,
      Math.max(1, Math.min(this.#assertsAt, this.#joiner.joinsAt) - this.#parts.clock.now()),
      ...record.waiting.map((run) => waitMsOf(run, record, this.#schedule, time)),
    ];
    // Ignore times that have passed. A tick that is due, but could not start, waits for the end of a run, and that end wakes the loop.
    const sleepMs = Math.min(...times.filter((ms) => ms > 0));
    this.idleUntil = time.reached + sleepMs;
    return sleepMs;
  }

  #defers(seen: Stored, record: ScheduleRecord): boolean {
    if (this.#deferred === seen || rankOf(record, this.#parts.id) === 0) return false;
    this.#deferred = seen;
    return true;
  }

  #headStart(record: ScheduleRecord): number {
    const { id, random } = this.#parts;
    const { expression } = this.#schedule.timetable;
    const msMax = typeof expression === 'number' ? Math.min(expression / 4, headStartMs) : headStartMs;
    return msMax * (0.4 + 0.6 * (rankOf(record, id) ?? random()));
  }

  /** Waits for the lock of a lane (a slot for one concurrent run), unless the record changes first. Then claims a run, if one is still due. */
  async #lockAndClaim(lane: number): Promise<void> {
    const { clock, semaphores, locks } = this.#parts;
    const { name } = this.#schedule;
    this.#lockWait = new AbortController();
    const { signal } = this.#lockWait;
    const options = { ...this.lockOptions, signal };
    let starting: Promise<void> | undefined;
    await semaphores.claims.withPermit(async () => {
      starting = locks.take(lockOf(name, lane), options).then((lock) => this.#start(lane, lock));
      await endWithin(clock, permitMsMax, starting);
    }, signal);
    await starting;
  }

  async #start(lane: number, lock: Lock): Promise<void> {
    let run: ClaimedRun | undefined;
    try {
      run = await this.#claim(lane, lock);
    } catch (error) {
      if (isPaxakosError(error) && 'effect' in error && error.effect === 'unknown') this.#runs.abandon(lock.token);
      throw error;
    } finally {
      if (run === undefined) await lock.release();
      else this.#runs.start(run, lock, this.ending);
    }
  }

  async #claim(lane: number, lock: Lock): Promise<ClaimedRun | undefined> {
    const { token } = lock;
    // Read the time again, because the wait for the lock may have been long.
    const time = await abortable(this.readTime(), lock.signal);
    const write: Write = (name, change) => this.#parts.store.change(name, change);
    const record = await this.#change(write, time, (offer) => {
      if (offer.lane !== lane || !lock.isHeld || this.isEnding) return undefined;
      const overdueAt = overdueAtOf(offer.record, this.#schedule, time.reached);
      const record = claimed(offer.record, { startedAt: time.reached, node: this.#parts.id, token, lane, overdueAt });
      return record && { ...offer, record };
    });
    return record?.running.find((run) => run.token === token);
  }

  /**
   * Decides the next step from the stored record, passes that step to `choose`, and writes the change that `choose` returns, if any.
   * Resolves to the record after the write.
   */
  async #change(
    write: Write,
    time: TimeReport,
    choose: (offer: Offer) => Change | undefined,
  ): Promise<ScheduleRecord | undefined> {
    const { clock, reports } = this.#parts;
    const readAt = clock.now();
    const change = (stored: Stored): Change => {
      // Read the trigger before any early return, so that a client fetches both keys in one round trip.
      const { hasTrigger } = stored;
      if (this.#isOtherKind(stored.record)) {
        // This loop's schedule, which runs once, was removed, and a repeating schedule has taken its name before this process noticed. Change nothing.
        if (this.hasDate && !this.isNew) return { record: stored.record };
        throw otherKind(this.#schedule.name, this.hasDate);
      }
      this.#checkExpression(stored.record);
      const record = this.hasDate && this.isNew ? dated(stored.record, this.#schedule, time) : stored.record;
      // Do not create the record of a schedule that runs once a second time. This process may have missed both its run and the removal of its record.
      if (this.hasDate && record === undefined) return { record };
      // Once a schedule with a date has ended, its record counts towards the quota of jobs, even if that quota is full. So that quota can be
      // enforced only here, when the schedule is created.
      if (this.hasDate && stored.record === undefined && time.isFull) throw new MapFullError(true);
      // Add the time that has passed since `time` was read. Otherwise, a slow transaction would find that other processes have moved the record past
      // that time, and would conclude that the clocks have stepped back.
      const ceiling = time.ceiling + Math.ceil(clock.now() - readAt);
      const offer = this.#offerOf({ record, hasTrigger }, { ...time, ceiling });
      this.#joiner.noteAttempt();
      return choose(offer) ?? { record };
    };
    const { before, record } = await write(this.#schedule.name, change);
    this.#noteRegistered();
    if (before !== undefined && record !== undefined) reports.changed(this.#schedule, before, record);
    return record;
  }
}
