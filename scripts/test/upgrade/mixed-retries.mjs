// Processes of two releases plan and run the jobs of a few groups. A failed job waits for an hour, unless its handler names a wait, or
// `runNow` ends it.
import { TwoReleases } from './two-releases.mjs';

const kind = 'ordered';
const groups = ['red', 'green', 'blue'];
const hourMs = 3_600_000;
const epochMs = Date.parse('2027-01-01T00:00:00Z');
const never = Number.POSITIVE_INFINITY;

/** The data of a job has what a release could mistake for the end of a field, or for the head of the job. */
export const dataOf = (key) => ({ data: [key, '",}\n\\'], run: { token: -1 } });

export class MixedRetries extends TwoReleases {
  /**
   * Each job whose plan was called, by key. It has joined its group after `joinsFrom`, and before `joinedBy`. `hurriedUntil` is the end of the
   * last call of `runNow` that may have changed it.
   */
  jobs = new Map();
  /** Each call of a handler. */
  runs = [];
  /** How often each call had each result. */
  results = {};
  isHealed = false;
  #releases;

  constructor(releases, seed) {
    super(releases, seed);
    this.#releases = releases;
  }

  optionsOf(_release, clock) {
    clock.wallNow = () => epochMs + this.clock.now;
    return { schedules: true };
  }

  async start(id, release) {
    await super.start(id, release);
    const process = this.processes.get(id);
    const options = { failed: 'retry', backoffMs: hourMs, attemptsMax: 1_000, graceMs: 100, durationMs: 2_000 };
    const jitter = this.pick([0, 0.5]);
    void process.api.schedules.handle(kind, (run) => this.#serve(process, run), { ...options, jitter });
  }

  async #serve({ api, clock, release }, { key, group, data, attempt, token }) {
    const run = { key, group, data, attempt, token, startedAt: this.clock.now };
    this.runs.push(run);
    // A wait counts only if its failure was recorded before the process lost its lock.
    if (attempt > 1) run.last = (await api.schedules.job(kind, key))?.last;
    await new Promise((resolve) => clock.after(this.below(this.pick([10, 200])), resolve));
    run.endedAt = this.clock.now;
    run.hasSucceeded = this.isHealed || this.random() < 0.6;
    if (run.hasSucceeded) return;
    if (this.random() < 0.3) throw new Error('the job fails');
    run.namedMs = this.pick([0, 200, 1_000, hourMs]);
    throw new this.#releases[release].RetryAfterError(run.namedMs);
  }

  #count(call, result) {
    this.results[`${call}: ${result}`] = (this.results[`${call}: ${result}`] ?? 0) + 1;
  }

  plan() {
    const isDelayed = this.random() < 0.2;
    const job = { key: `${this.jobs.size}`, group: this.pick(groups), joinedBy: never, hurriedUntil: -1 };
    job.joinsFrom = isDelayed ? never : this.clock.now;
    this.jobs.set(job.key, job);
    const at = isDelayed ? new Date(epochMs + 2 * hourMs) : undefined;
    this.#anyProcess()
      .api.schedules.plan(kind, job.key, { group: job.group, at, data: dataOf(job.key) })
      .then(
        () => Object.assign(job, { isPlanned: true }, !isDelayed && { joinedBy: this.clock.now }),
        ({ code }) => this.#count('plan', code),
      );
  }

  #anyProcess() {
    return this.pick([...this.processes.values()]);
  }

  async runNow(key) {
    const [job, caller] = [this.jobs.get(key), this.#anyProcess()];
    job.joinsFrom = Math.min(job.joinsFrom, this.clock.now);
    job.openCalls = (job.openCalls ?? 0) + 1;
    const result = await caller.api.schedules.runNow(kind, key).catch(({ code }) => code);
    this.#count(this.isHealed ? 'healed runNow' : 'runNow', result);
    if (typeof result !== 'boolean') return;
    job.openCalls -= 1;
    if (result) Object.assign(job, { joinedBy: Math.min(job.joinedBy, this.clock.now), hurriedUntil: this.clock.now });
  }

  list() {
    return this.#anyProcess().api.schedules.jobs(kind, { limit: 1_000 });
  }

  /** Plans jobs, and calls `runNow` for any that has not succeeded, until the returned function is called. */
  startLoad() {
    const clock = this.clock.view();
    const next = () => {
      const done = new Set(this.runs.filter(({ hasSucceeded }) => hasSucceeded).map(({ key }) => key));
      const open = [...this.jobs.keys()].filter((key) => !done.has(key));
      const started = open.filter((key) => this.runs.some((run) => run.key === key));
      if (open.length < 4 || this.random() < 0.3) this.plan();
      else void this.runNow(this.pick(started.length > 0 && this.random() < 0.6 ? started : open));
      clock.after(this.below(this.pick([10, 300])), next);
    };
    next();
    return () => clock.kill();
  }
}
