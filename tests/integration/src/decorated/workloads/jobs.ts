// Jobs: a job exists exactly from the entry that commits its change, in a transaction or a handler, until a run has succeeded, or a later change
// moves or cancels it. No run begins after that, or during a pause. A stop never passes for a crash. After the faults, each job runs.
import assert from 'node:assert/strict';
import type { ClusterMaps } from '@paxakos/coordination';
import type { JobRun, Schedules } from '@paxakos/schedules';
import { carryOut, type DecoratedState, jobKind, type Order, tablesOf } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { MapHistory } from './map-history.ts';
import { impatience, type Outcome, outcomeOf, pass, repeat } from './steps.ts';
import { wallClocks } from './wall-clocks.ts';

type Apis = { readonly schedules: Schedules };

const refusal = new Error('the function changes its mind');

interface StoredJob {
  readonly data: number;
  readonly run?: { readonly token: number };
  readonly last?: { readonly token: number; readonly durationMs: number | null; readonly isStopped?: true };
}

/** Returns the stored jobs by their keys. */
function recordsIn(state: DecoratedState): (readonly [string, StoredJob])[] {
  const items = tablesOf(state).maps.select({ map: 'paxakos/jobs', key: `${jobKind}\n`, isPrefix: true });
  return items.map(({ key, value }) => [key.slice(jobKind.length + 1), JSON.parse(new TextDecoder().decode(value))]);
}

/** Returns the id of the order of each stored job, by its key. */
const jobsIn = (state: DecoratedState): Map<string, number> =>
  new Map(recordsIn(state).map(([key, { data }]) => [key, data]));

class Jobs implements WorkloadRun<Apis> {
  readonly #history = new MapHistory<Order>('orders');
  /** The jobs that must exist, as `jobsIn` returns them. */
  readonly #open = new Map<string, number>();
  /** The orders for which a run has returned before any abort. */
  readonly #returned = new Set<number>();
  /** For each order whose job is gone, the last token of a lock at that entry. A paused process may still begin a run that it has claimed. */
  readonly #fences = new Map<number, number>();
  /** The token of the last claim of each key that the log has, and the key of each token with which a handler was called. */
  readonly #claimed = new Map<string, number>();
  readonly #called = new Map<number, string>();
  /** The keys whose last runs a stop has interrupted. */
  #stopped = new Set<string>();
  #isPaused = false;
  #handledRound = 0;
  #lastJobVersion = 0;

  run(participant: Participant<Apis>): Promise<void> {
    const { random, reportViolation } = participant.context;
    for (const work of [this.#handle(participant), this.#control(participant)])
      work.catch((error: unknown) => reportViolation(`jobs: ${String(error)}`));
    return repeat(participant, 2_500, async () => {
      const results = await Promise.all(Array.from({ length: 1 + random.below(2) }, () => this.#order(participant)));
      return results.every(Boolean);
    });
  }

  checkState(state: DecoratedState): void {
    const { leases, maps } = tablesOf(state);
    const { lastOrder } = state.own;
    const isHandled = lastOrder !== null && lastOrder.round > this.#handledRound;
    // The states that lag are compared with the first one that has applied their round.
    if (!isHandled && maps.version <= this.#history.version && maps.lastJobVersion <= this.#lastJobVersion) return;
    this.#lastJobVersion = maps.lastJobVersion;
    if (isHandled) this.#handledRound = lastOrder.round;
    const close = (key: string): void => {
      const id = this.#open.get(key);
      if (id !== undefined) this.#fences.set(id, leases.freeze().last);
      this.#open.delete(key);
    };
    const transacted = this.#history.update(state).map(({ value }) => value as Order);
    for (const { id, key, cancels } of isHandled ? [lastOrder] : transacted) {
      close(key);
      if (!cancels) this.#open.set(key, id);
    }
    this.#checkRuns(state);
    const stored = jobsIn(state);
    for (const [key, id] of this.#open) if (!stored.has(key) && this.#returned.has(id)) close(key);
    const [found, expected] = [stored, this.#open].map((jobs) => Array.from(jobs, String).sort().join('; '));
    assert(found === expected, `jobs: the state has [${found}], but the committed changes leave [${expected}]`);
  }

  #checkRuns(state: DecoratedState): void {
    const wasPaused = this.#isPaused;
    this.#isPaused = tablesOf(state).maps.jobs.kinds?.paused.has(jobKind) ?? false;
    this.#stopped = new Set();
    for (const [key, { run, last: ended }] of recordsIn(state)) {
      const last = this.#claimed.get(key) ?? 0;
      const token = run?.token ?? last;
      assert(token >= last, `jobs: ${key} is claimed with the token ${token} after ${last}`);
      assert(token === last || !(wasPaused && this.#isPaused), `jobs: ${key} is claimed during a pause`);
      this.#claimed.set(key, token);
      if (ended?.isStopped !== true) continue;
      assert(ended.durationMs !== null, `jobs: the stop of ${key} passes for a crash`);
      this.#stopped.add(key);
    }
  }

  unmetCondition(): string | undefined {
    return this.#open.size > 0 ? `the jobs ${[...this.#open.keys()].join(', ')} have not ended` : undefined;
  }

  /** Plans a job, and sometimes moves or cancels it. */
  async #order(participant: Participant<Apis>): Promise<boolean> {
    const { random } = participant.context;
    const key = `key ${this.#history.nextId()}`;
    let outcome = await this.#change(participant, key, false);
    if ('value' in outcome && random.chance(0.4)) {
      await pass(participant, random.between(0, 600));
      outcome = await this.#change(participant, key, random.chance(0.5));
    }
    return 'value' in outcome;
  }

  async #change(participant: Participant<Apis>, key: string, cancels: boolean): Promise<Outcome<unknown>> {
    const { apis, client, node, context } = participant;
    const { count, random, worldMs } = context;
    const id = this.#history.nextId();
    const order: Order = {
      id,
      key,
      cancels,
      atMs: random.chance(0.5) ? null : Math.ceil(worldMs()) + random.below(1_500),
    };
    const options = impatience(participant, 1_000);
    if (random.chance(0.4)) {
      const entry = { id: `order ${id}`, type: 'order', order } as never;
      const outcome = await outcomeOf<unknown>(
        client?.append(entry, options) ?? (node?.append(entry, options) as never),
      );
      if ('value' in outcome) count('a handler changes a job');
      return outcome;
    }
    const throws = random.chance(0.15);
    const maps = apis.maps as unknown as ClusterMaps<{ orders: Order; tally: number }>;
    const changing = maps.transaction(({ orders, tally }, jobs) => {
      // The tally makes the transactions conflict, and each failed attempt must leave no job.
      tally.set('all', (tally.get('all') ?? 0) + 1);
      orders.set(key, order);
      carryOut(order, jobs);
      if (throws) throw refusal;
    }, options);
    if (throws) return await outcomeOf(changing.catch((error: unknown) => error === refusal || Promise.reject(error)));
    const outcome = await this.#history.write(id, changing);
    if ('value' in outcome) count('a transaction changes a job');
    return outcome;
  }

  /** During the faults, a process sometimes pauses the kind. Any process resumes it. */
  async #control(participant: Participant<Apis>): Promise<void> {
    const { apis, context } = participant;
    const { count, isHealed, random, signal } = context;
    for (await pass(participant, 1_000); !signal.aborted; await pass(participant, random.between(500, 3_000))) {
      const pauses = !this.#isPaused;
      if (pauses && (isHealed() || random.chance(0.75))) continue;
      if (!pauses && this.#open.size > 0) count('a pause holds a job back');
      const call = pauses ? 'pauseKind' : 'resumeKind';
      await outcomeOf(apis.schedules[call](jobKind, impatience(participant, 1_000)));
    }
  }

  /** During the faults, a process sometimes withdraws. */
  async #handle(participant: Participant<Apis>): Promise<void> {
    const { apis, context } = participant;
    const options = { failed: 'retry', attemptsMax: 1_000, backoffMs: 100, graceMs: 300, concurrency: 3 } as const;
    while (!context.signal.aborted) {
      const serve = (run: JobRun): Promise<void> => this.#serve(participant, run);
      await outcomeOf(apis.schedules.handle(jobKind, serve, { ...options, ...impatience(participant, 6_000) }));
      await pass(participant, 500);
    }
  }

  async #serve(participant: Participant<Apis>, { attempt, data, key, signal, token }: JobRun): Promise<void> {
    const { count, isHealed, random, reportViolation } = participant.context;
    const id = data as number;
    if (this.#open.get(key) !== id && token > (this.#fences.get(id) ?? 0))
      reportViolation(`jobs: order ${id} runs, although it has ${this.#fences.has(id) ? 'ended' : 'not committed'}`);
    if (this.#called.has(token)) reportViolation(`jobs: ${key} runs with the token of ${this.#called.get(token)}`);
    this.#called.set(token, key);
    count(attempt > 1 ? 'a job runs again' : 'a job runs');
    if (this.#stopped.has(key)) count('a job runs again after a stop');
    // Some runs outlast the grace.
    await pass(participant, random.between(0, !isHealed() && random.chance(0.3) ? 2_000 : 500));
    if (!isHealed() && random.chance(0.2)) throw new Error('the job fails');
    if (!signal.aborted) this.#returned.add(id);
  }
}

/** Lets members and clients plan, move, cancel and run jobs. */
export const jobs: Workload<Apis> = {
  name: 'jobs',
  maps: ['orders', 'tally'],
  branches: ['a transaction changes a job', 'a handler changes a job', 'a job runs'],
  create() {
    wallClocks.hasRetries = true;
    return new Jobs();
  },
};
