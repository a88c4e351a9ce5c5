import { lacksService } from '@paxakos/coordination';
import { AppendError } from '@paxakos/core/contracts';
import { WorkLoop } from '../runs/work-loop.ts';
import type { Handling } from './handle-arguments.ts';
import { JobAttempt, type JobParts } from './job-attempt.ts';
import type { StoredJob } from './job-record.ts';
import { answerJobsMax, type Demand, type Outlook, type Supply } from './job-view.ts';

/** While other processes have due jobs, a process with a free place looks at this interval whether they have died, in milliseconds. */
const sharedMs = 500;
/** A far date needs no timer of its length. */
const sleepMsMax = 3_600_000;
/** Each query names the running keys. Beyond this length of them, no job starts, so that they fit into it even as JSON with escapes. */
const keysLengthMax = 128_000;

/** Handles one kind of job with one timer and one open query. Each turn asks a member for as many due jobs as the process can start. */
export class HandleLoop extends WorkLoop {
  readonly handling: Handling;
  readonly isPlanned = true;
  readonly #parts: JobParts;
  /** By key. */
  readonly #attempts = new Map<string, JobAttempt>();
  readonly #tasks = new Set<Promise<void>>();
  #listening: AbortController | undefined;
  #hasTime = false;

  constructor(parts: JobParts, handling: Handling) {
    super(parts, handling);
    this.#parts = parts;
    this.handling = handling;
  }

  get wakeAt(): number | undefined {
    return this.jobs.length < this.#attempts.size ? undefined : this.idleUntil;
  }

  get jobs(): readonly object[] {
    return [...this.#attempts.values()].flatMap(({ call }) => call ?? []);
  }

  protected get isNew(): boolean {
    return !this.#hasTime;
  }

  protected async turn(): Promise<number> {
    this.#listening?.abort(null);
    const { reached: now } = await this.readTime();
    this.#hasTime = true;
    const { offers, changed, nextAt, isShared } = await this.#ask(now);
    if (this.isEnding) return 0;
    for (const [key, plan, by] of changed) this.#attempts.get(key)?.replace(plan, by);
    for (const offer of offers) this.#start(offer);
    if (this.alarm.hasRung || offers.length === answerJobsMax) return 0;
    this.#listen({ nextAt, isShared, ...this.#demandAt(now) });
    this.idleUntil = nextAt ?? Number.POSITIVE_INFINITY;
    const leftMs = this.idleUntil - this.#parts.clusterClock.estimate().reached;
    return Math.max(1, Math.min(leftMs, isShared ? sharedMs : sleepMsMax));
  }

  protected async close(): Promise<void> {
    this.#listening?.abort(null);
    await Promise.all(this.#tasks);
  }

  #demandAt(now: number): Demand {
    const { name: kind, concurrency } = this.handling;
    const own = Array.from(this.#attempts, ([key, { seen }]) => [key, seen] as const);
    const isFull = own.reduce((sum, [key]) => sum + key.length, 0) > keysLengthMax;
    return { kind, now, count: isFull ? 0 : Math.min(concurrency - own.length, answerJobsMax), own };
  }

  async #ask(now: number): Promise<Supply> {
    const options = { mode: 'linearizable', signal: this.ending } as const;
    try {
      return (await this.#parts.link.query<Supply>('schedules/offers', this.#demandAt(now), options)).value;
    } catch (error) {
      // The member tells the time, so it has schedules, but it lacks this service.
      if (!lacksService(error)) throw error;
      throw new AppendError('PAXAKOS_UPGRADE', 'none', 'a member is too old for jobs: upgrade paxakos on all members');
    }
  }

  #listen(known: Demand & Outlook): void {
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
    const task = attempt
      .run()
      .catch((error: unknown) => this.onError(error))
      .then(() => {
        this.#attempts.delete(offer.key);
        this.#tasks.delete(task);
        this.wake();
      });
    this.#tasks.add(task);
  }
}
