import { lacksService } from '@paxakos/coordination';
import { AppendError } from '@paxakos/core/contracts';
import type { JobCall } from '../runs/job-call.ts';
import { WorkLoop } from '../runs/work-loop.ts';
import { ClaimWindow } from './claim-window.ts';
import { concurrencyMax, type Handling } from './handle-arguments.ts';
import { JobAttempt, type JobParts } from './job-attempt.ts';
import { JobHolds } from './job-holds.ts';
import type { StoredJob } from './job-record.ts';
import { answerJobsMax, type FetchRequest, type FetchResponse, type NextPoll } from './job-view.ts';
import { PrefetchBuffer } from './prefetch-buffer.ts';
import type { RunHold } from './run-hold.ts';

/** While other processes have due jobs, a process with a free place looks at this interval whether they have died, in milliseconds. */
const sharedMs = 500;
/** A far date needs no timer of its length. */
const sleepMsMax = 3_600_000;
/** Each query names the running keys. Beyond this length of them, no job starts, so that they fit into it even as JSON with escapes. */
const keysLengthMax = 128_000;

/** The end of a run waits at most this many milliseconds for the next claims, whose entry it shares. */
const batchMs = 10;
/** A process without a free place asks for news only after this many milliseconds. Short jobs have ended by then. */
const busyMs = 20;
/** While due jobs fill all places, a reading of the time serves for this many milliseconds. */
const timeMs = 100;
/** The offers by which a reserve exceeds `concurrency`, so that one query serves several entries. */
const prefetchExtra = 32;
/** While this many suspects of a kind wait in a process, it asks for no further ones. */
const quarantinedMax = 64;

async function afterMicrotasks(): Promise<void> {
  for (let hops = 0; hops < 8; hops += 1) await Promise.resolve();
}

/** Handles one kind of job with one timer and one open query. Each turn asks a member for as many due jobs as the process can start. */
export class HandleLoop extends WorkLoop {
  readonly handling: Handling;
  readonly isPlanned = true;
  isNearLimit = false;
  readonly #parts: JobParts;
  /** By key. */
  readonly #attempts = new Map<string, JobAttempt>();
  readonly #tasks = new Set<Promise<void>>();
  readonly #holds: JobHolds;
  readonly #prefetched: PrefetchBuffer;
  /** The attempts whose handlers have not ended. */
  readonly #active = new Set<JobAttempt>();
  /** The suspects that wait, without a place. */
  readonly #quarantined = new Set<JobAttempt>();
  readonly #window: ClaimWindow;
  #listening: AbortController | undefined;
  #cancelBusy: (() => void) | undefined;
  /** The ends that wait for the next claims. */
  #batch: { readonly begun: Promise<void>; begin(): void } | undefined;
  #time: { readonly now: number; readonly readAt: number } | undefined;
  #isFull = false;

  constructor(parts: JobParts, handling: Handling) {
    super(parts, handling);
    this.#parts = parts;
    this.handling = handling;
    this.#prefetched = new PrefetchBuffer(parts.clock);
    this.#window = new ClaimWindow(handling.concurrency);
    const sharing = {
      nextBatch: () => this.#nextBatch(),
      persist: (write: () => Promise<unknown>) => this.persist(write),
    };
    this.#holds = new JobHolds({ ...parts, ...sharing }, handling, {
      ...this.lockOptions,
      waitMs: 0,
      signal: this.ending,
    });
  }

  get wakeAt(): number | undefined {
    const isBusy = this.jobs.length + this.#quarantined.size < this.#attempts.size || this.#window.available === 0;
    return isBusy ? undefined : this.idleUntil;
  }

  get jobs(): readonly JobCall[] {
    return [...this.#attempts.values()].flatMap(({ call }) => call ?? []);
  }

  protected get isNew(): boolean {
    return this.#time === undefined;
  }

  hold(id: string): RunHold | Promise<RunHold | undefined> {
    return this.#holds.take(id);
  }

  quarantine(attempt: JobAttempt): void {
    this.#quarantined.add(attempt);
    this.#active.delete(attempt);
    this.#window.leave(attempt);
    this.wake();
  }

  readmit(attempt: JobAttempt): boolean {
    if (this.#active.size >= this.handling.concurrency) return false;
    this.#quarantined.delete(attempt);
    this.#active.add(attempt);
    // The open query may leave out suspects.
    this.wake();
    return true;
  }

  onRunBegun(attempt: JobAttempt, blockedMs: number): void {
    if (this.#window.leave(attempt, blockedMs)) this.wake();
  }

  onRunEnd(attempt: JobAttempt, durationMs: number): void {
    this.#active.delete(attempt);
    this.#prefetched.noteRun(durationMs);
  }

  async persist(write: () => Promise<unknown>): Promise<void> {
    do {
      try {
        return void (await write());
      } catch (error) {
        await this.onError(error);
      }
    } while (!this.isEnding);
  }

  protected async step(): Promise<number> {
    this.#stopListening();
    const now = await this.#now();
    const request = this.#requestAt(now);
    // The answer says nothing about a later attempt with the same key, which may start from the reserve meanwhile.
    const asked = new Map(this.#attempts);
    const { offers, changed, nextAt, isShared, sharesLocks = false, isNearLimit = false } = await this.#ask(request);
    if (this.isEnding) return 0;
    this.#holds.isSharing = sharesLocks;
    this.isNearLimit = isNearLimit;
    this.#isFull = offers.length === request.count;
    for (const [key, plan, by] of changed) asked.get(key)?.replace(plan, by);
    this.#prefetched.add(offers);
    if (!this.#isFull) this.#window.shrinkTo(this.#prefetched.size);
    await this.#fill();
    if (this.alarm.hasRung || offers.length === answerJobsMax) return 0;
    const listen = (): void => this.#listen({ nextAt, isShared, isNearLimit, ...this.#requestAt(now) });
    if (this.#isFull) this.#whenBusy(listen);
    else listen();
    this.idleUntil = nextAt ?? Number.POSITIVE_INFINITY;
    const leftMs = this.idleUntil - this.#parts.clusterClock.estimate().reached;
    return Math.max(1, Math.min(leftMs, isShared ? sharedMs : sleepMsMax));
  }

  protected async close(): Promise<void> {
    this.#stopListening();
    this.#batch?.begin();
    await Promise.all(this.#tasks);
    await this.#holds.close();
  }

  /** Sends the ends that wait, and claims a job for each free place. The ends come first, and in the same entry. */
  async #fill(): Promise<void> {
    this.#batch?.begin();
    await Promise.resolve();
    const count = this.isEnding ? 0 : Math.min(this.#freeSlots, this.#window.available);
    for (const offer of this.#prefetched.take(Math.max(0, count)))
      if (!this.#attempts.has(offer.key)) this.#start(offer);
  }

  async #fillFromBuffer(): Promise<void> {
    await this.#fill();
    if (this.isEnding) return;
    if (this.#prefetched.size <= this.handling.concurrency) this.wake();
    // The open query does not name the new runs, so they would not hear of a cancellation.
    else this.#whenBusy(this.wake);
  }

  #whenBusy(ask: () => void): void {
    this.#stopListening();
    this.#cancelBusy = this.#parts.clock.after(busyMs, ask);
  }

  /** A member takes only so many keys, with those whose ends are not recorded yet. */
  get #freeSlots(): number {
    const { concurrency } = this.handling;
    const keysMax = Math.min(2 * concurrency + this.#quarantined.size, concurrencyMax);
    return Math.min(concurrency - this.#active.size, keysMax - this.#attempts.size);
  }

  #stopListening(): void {
    this.#cancelBusy?.();
    this.#listening?.abort(null);
  }

  /** An older reading is safe, because it only makes fewer jobs due. */
  async #now(): Promise<number> {
    const readAt = this.#parts.clock.now();
    if (this.#time === undefined || !this.#isFull || readAt >= this.#time.readAt + timeMs)
      this.#time = { now: (await this.readTime()).reached, readAt };
    return this.#time.now;
  }

  #nextBatch(): Promise<void> {
    if (this.isEnding) return Promise.resolve();
    if (this.#batch !== undefined) return this.#batch.begun;
    // The other runs of this turn end within the next microtasks.
    if (this.#prefetched.size > 0) void afterMicrotasks().then(() => this.#fillFromBuffer());
    else this.wake();
    let begin = (): void => {};
    const begun = new Promise<void>((resolve) => {
      const cancel = this.#parts.clock.after(batchMs, () => begin());
      begin = () => {
        cancel();
        this.#batch = undefined;
        resolve();
      };
    });
    this.#batch = { begun, begin };
    return begun;
  }

  #requestAt(now: number): FetchRequest {
    const { name: kind, concurrency } = this.handling;
    const own = Array.from(this.#attempts, ([key, { seen }]) => [key, seen] as const);
    const wanted = this.#freeSlots + (this.#prefetched.isWanted ? concurrency + prefetchExtra : 0);
    const free = Math.max(0, Math.min(wanted, this.#window.available) - this.#prefetched.size);
    const isFull = own.reduce((sum, [key]) => sum + key.length, 0) > keysLengthMax;
    const count = isFull ? 0 : Math.min(free, answerJobsMax);
    return {
      kind,
      now,
      count,
      own,
      takesGroups: true,
      ...(this.#quarantined.size >= quarantinedMax && { skipsSuspects: true }),
    };
  }

  async #ask(request: FetchRequest): Promise<FetchResponse> {
    const options = { mode: 'linearizable', signal: this.ending } as const;
    try {
      return (await this.#parts.link.query<FetchResponse>('schedules/offers', request, options)).value;
    } catch (error) {
      // The member tells the time, so it has schedules, but it lacks this service.
      if (!lacksService(error)) throw error;
      throw new AppendError('PAXAKOS_UPGRADE', 'none', 'a member is too old for jobs: upgrade paxakos on all members');
    }
  }

  #listen(known: FetchRequest & NextPoll): void {
    this.#listening = new AbortController();
    const { signal } = this.#listening;
    void this.#parts.link
      .query('schedules/news', known, { mode: 'waiting', isVital: true, signal })
      .catch((error: unknown) => this.onError(error))
      .then(() => signal.aborted || this.wake());
  }

  #start(offer: StoredJob): void {
    const attempt = new JobAttempt(this.#parts, this, offer);
    this.#attempts.set(offer.key, attempt);
    this.#active.add(attempt);
    this.#window.enter(attempt);
    const task = attempt
      .run()
      .catch((error: unknown) => this.onError(error))
      .then(() => {
        this.#attempts.delete(offer.key);
        this.#tasks.delete(task);
        // While all places are taken, the end of the next run wakes the loop.
        this.#active.delete(attempt);
        this.#quarantined.delete(attempt);
        if (this.#window.leave(attempt) || (this.#freeSlots > 0 && this.#batch === undefined)) this.wake();
      });
    this.#tasks.add(task);
  }
}
