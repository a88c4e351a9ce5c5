// Groups of jobs: a run begins only for the first job of its group, in the order of the commits, and only if no other run of the group lives.
// A job that has started stays the first until it succeeds, is cancelled or is replaced. After the faults, each job runs.
import assert from 'node:assert/strict';
import type { ClusterMaps } from '@paxakos/coordination';
import type { JobRun, Schedules } from '@paxakos/schedules';
import { type DecoratedState, tablesOf } from '../decorated-state.ts';
import type { Participant, Workload, WorkloadRun } from '../workload.ts';
import { HolderWatch } from './holder-watch.ts';
import { MapHistory } from './map-history.ts';
import { impatience, outcomeOf, pass, repeat } from './steps.ts';
import { wallClocks } from './wall-clocks.ts';

type Apis = { readonly schedules: Schedules };

const kind = 'ordered';
const groups = ['red', 'green', 'blue'];

/** Plans a job, whose data is the id. Without a group, it cancels the job. */
interface Step {
  readonly id: number;
  readonly key: string;
  readonly group: string | null;
  readonly atMs: number | null;
}

interface Commit {
  readonly id: number;
  readonly steps: readonly Step[];
}

interface StoredJob {
  readonly data: number;
  readonly run?: { readonly token: number };
  readonly error?: string;
}

function recordsIn(state: DecoratedState): Map<string, StoredJob> {
  const items = tablesOf(state).maps.select({ map: 'paxakos/jobs', key: `${kind}\n`, isPrefix: true });
  return new Map(
    items.map(({ key, value }) => [key.slice(kind.length + 1), JSON.parse(new TextDecoder().decode(value))]),
  );
}

function isValid(run: JobRun): boolean {
  try {
    run.check();
    return true;
  } catch {
    return false;
  }
}

class JobGroups implements WorkloadRun<Apis> {
  /** A lock trusts the clock of its holder to within 1 %. */
  readonly #holders = new HolderWatch(0.99);
  readonly #history = new MapHistory<Commit>('commits');
  /** The jobs that must exist, by key, in the order of their commits. */
  readonly #open = new Map<string, Step>();
  /** The ids of the jobs that have started, and of those for which a run has returned before any abort. */
  readonly #started = new Set<number>();
  readonly #returned = new Set<number>();
  /** The last run that the log has begun in each group. */
  readonly #lastRuns = new Map<string, { readonly key: string; readonly token: number }>();
  /** The calls of the handler that have not ended. */
  readonly #calls = new Map<JobRun, Participant<Apis>>();
  #failed: readonly string[] = [];
  #isPaused = false;
  #lastJobVersion = 0;
  /** The branches that `checkState` has seen, until a participant counts them. */
  readonly #seen = new Set<string>();

  run(participant: Participant<Apis>): Promise<void> {
    for (const work of [this.#handle(participant), this.#operate(participant)])
      work.catch((error: unknown) => participant.context.reportViolation(`groups: ${String(error)}`));
    return repeat(participant, 4_000, () => this.#commit(participant));
  }

  look(member: Participant<Apis>, all: readonly Participant<Apis>[]): void {
    this.#holders.look(member, all);
  }

  checkState(state: DecoratedState): void {
    const { maps } = tablesOf(state);
    // The states that lag are compared with the first one that has applied their round.
    if (maps.version <= this.#history.version && maps.lastJobVersion <= this.#lastJobVersion) return;
    this.#lastJobVersion = maps.lastJobVersion;
    this.#isPaused = maps.jobs.kinds?.paused.has(kind) ?? false;
    for (const { value } of this.#history.update(state))
      for (const step of (value as Commit).steps) {
        if (maps.jobs.runs?.tokenOf(`${kind}\n${step.key}`) !== undefined)
          this.#seen.add('a running job leaves its group');
        this.#open.delete(step.key);
        if (step.group !== null) this.#open.set(step.key, step);
      }
    const stored = recordsIn(state);
    for (const [key, { id }] of this.#open) {
      if (!stored.has(key) && this.#returned.has(id)) this.#open.delete(key);
      else assert(stored.get(key)?.data === id, `groups: the job ${id} with the key ${key} is lost`);
    }
    assert(stored.size === this.#open.size, 'groups: the state has a job that no commit leaves');
    this.#failed = [...stored].filter(([, { error }]) => error !== undefined).map(([key]) => key);
    for (const [key, { run }] of stored) if (run !== undefined) this.#checkRun(state, key, run.token);
  }

  #checkRun(state: DecoratedState, key: string, token: number): void {
    const job = this.#open.get(key) as Step;
    const group = job.group as string;
    const last = this.#lastRuns.get(group);
    if (last?.token === token) return;
    this.#lastRuns.set(group, { key, token });
    assert(token > (last?.token ?? 0), `groups: ${key} has the token ${token} after ${last?.token} in ${group}`);
    const isBeside =
      last !== undefined && tablesOf(state).maps.jobs.runs?.tokenOf(`${kind}\n${last.key}`) === last.token;
    assert(!isBeside, `groups: ${key} starts beside ${last?.key} in ${group}`);
    const line = [...this.#open.values()].filter((each) => each.group === group);
    // A job with a date may join later than its commit, so it holds the others back only once it has started.
    const isAhead = (other: Step, at: number): boolean =>
      this.#started.has(other.id) || (other.atMs === null && at < line.indexOf(job));
    const overtaken = line.find((other, at) => other !== job && isAhead(other, at));
    assert(overtaken === undefined, `groups: ${key} overtakes ${overtaken?.key} in ${group}`);
    if (line.length > 1)
      this.#seen.add(this.#started.has(job.id) ? 'a retry holds its group' : 'a job waits in its group');
    this.#started.add(job.id);
  }

  unmetCondition(): string | undefined {
    return this.#open.size > 0 ? `the grouped jobs ${[...this.#open.keys()].join(', ')} have not ended` : undefined;
  }

  /** Plans up to three jobs in one transaction. Some steps replace or cancel a job instead, often one that has started. */
  async #commit(participant: Participant<Apis>): Promise<boolean> {
    const { random, worldMs } = participant.context;
    const steps = Array.from({ length: 1 + random.below(3) }, (): Step => {
      const id = this.#history.nextId();
      const known = [...this.#open.keys(), ...Array.from(this.#calls.keys(), ({ key }) => key)];
      const isKnown = known.length > 0 && random.chance(0.3);
      const group = isKnown && random.chance(0.5) ? null : random.pick(groups);
      const atMs = random.chance(0.8) ? null : Math.ceil(worldMs()) + random.below(1_500);
      return { id, key: isKnown ? random.pick(known) : `key ${id}`, group, atMs };
    });
    const commit = { id: this.#history.nextId(), steps };
    const maps = participant.apis.maps as unknown as ClusterMaps<{ commits: Commit }>;
    const changing = maps.transaction(
      ({ commits }, { plan, cancel }) => {
        commits.set('last', commit);
        for (const { id, key, group, atMs } of steps)
          if (group === null) cancel(kind, key);
          else plan(kind, key, { group, data: id, at: atMs === null ? undefined : new Date(atMs) });
      },
      impatience(participant, 1_000),
    );
    const outcome = await this.#history.write(commit.id, changing);
    return 'value' in outcome;
  }

  /** Retries the jobs that have failed for good. During the faults, it sometimes pauses the kind. */
  async #operate(participant: Participant<Apis>): Promise<void> {
    const { schedules } = participant.apis;
    const { count, isHealed, random, signal } = participant.context;
    for (await pass(participant, 1_000); !signal.aborted; await pass(participant, random.between(500, 3_000))) {
      for (const branch of this.#seen) count(branch);
      this.#seen.clear();
      for (const key of this.#failed) {
        const outcome = await outcomeOf(schedules.retry(kind, key, impatience(participant, 1_000)));
        if ('value' in outcome && outcome.value) count('retry frees a group');
      }
      if (!this.#isPaused && (isHealed() || this.#open.size === 0 || random.chance(0.9))) continue;
      if (this.#isPaused) count('a pause holds a group back');
      await outcomeOf(schedules[this.#isPaused ? 'resumeKind' : 'pauseKind'](kind, impatience(participant, 1_000)));
    }
  }

  /** During the faults, a process sometimes withdraws. */
  async #handle(participant: Participant<Apis>): Promise<void> {
    const { apis, context } = participant;
    const options = { failed: 'retry', attemptsMax: 2, backoffMs: 100, graceMs: 300, concurrency: 2 } as const;
    while (!context.signal.aborted) {
      const replaced = context.random.pick(['abort', 'finish'] as const);
      const serve = (run: JobRun): Promise<void> => this.#serve(participant, run);
      await outcomeOf(apis.schedules.handle(kind, serve, { ...options, replaced, ...impatience(participant, 6_000) }));
      await pass(participant, 500);
    }
  }

  async #serve(participant: Participant<Apis>, run: JobRun): Promise<void> {
    const { count, isHealed, random } = participant.context;
    for (const [other, { context }] of this.#calls)
      if (context.signal.aborted) this.#calls.delete(other);
      else if (other.group === run.group && isValid(other) && isValid(run))
        this.#holders.suspect(participant, `the jobs ${run.key} and ${other.key} run at once in ${run.group}`);
    count('a job of a group runs');
    this.#calls.set(run, participant);
    // Some runs outlast the grace.
    await pass(participant, random.between(0, isHealed() ? 50 : random.chance(0.2) ? 2_000 : 300));
    this.#calls.delete(run);
    if (!isHealed() && random.chance(0.3)) throw new Error('the job fails');
    if (!run.signal.aborted) this.#returned.add(run.data as number);
  }
}

/** Lets members and clients plan, move, cancel, retry and run the jobs of a few groups. */
export const jobGroups: Workload<Apis> = {
  name: 'job-groups',
  maps: ['commits'],
  branches: ['a job of a group runs', 'a job waits in its group', 'a retry holds its group'],
  create() {
    wallClocks.hasRetries = true;
    return new JobGroups();
  },
};
