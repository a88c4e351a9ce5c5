import type { ProbeReading } from '@paxakos/coordination';
import type { Clock } from '@paxakos/core/contracts';
import type { JobIndex } from '../jobs/job-index.ts';
import type { JobKindStatus } from '../jobs-api.ts';
import type { RunEnd } from '../record/schedule-record.ts';

type Reading = NonNullable<ProbeReading['jobKinds']>[number];

/** At most this many kinds of job have metric series of their own. All further kinds are added up under the label `otherKinds`. */
const kindsMax = 100;
const otherKinds = '(other)';
/** If `kindsMax` is reached, a kind loses its series after this many milliseconds without a job. */
const idleMs = 300_000;
const states = ['due', 'delayed', 'blocked', 'running', 'failed'] as const;

/** Returns the label with which a process sends the outcome of a run to its member. */
export const labelOfRun = (kind: string, outcome: RunEnd['outcome']): string => `${outcome}\n${kind}`;

interface Series {
  readonly runs: Record<RunEnd['outcome'], number>;
  /** The last time at which the kind had a job or a worker, on the member's monotonic clock. */
  activeAt: number;
}

/**
 * The metrics of each kind of job on one member. A kind keeps its series when its last job is gone, so that an autoscaler reads 0.
 * Only a stored job, or a worker that may handle the kind, creates a series. So a client cannot invent one by sending outcomes.
 */
export class JobKindMetrics {
  readonly #clock: Clock;
  readonly #index: JobIndex;
  readonly #series = new Map<string, Series>();
  #others: Series | undefined;

  constructor(clock: Clock, index: JobIndex) {
    this.#clock = clock;
    this.#index = index;
  }

  /** Notes that a kind has jobs or a worker. */
  note(kind: string): void {
    const series = this.#series.get(kind);
    if (series !== undefined) series.activeAt = this.#clock.now();
    else if (this.#series.size < kindsMax && kind !== otherKinds) this.#series.set(kind, this.#newSeries());
    else this.#others ??= this.#newSeries();
  }

  countRuns(label: string, count: number): void {
    const [outcome = '', kind = ''] = label.split('\n');
    if (!this.#series.has(kind)) this.#others ??= this.#newSeries();
    const { runs } = (this.#series.get(kind) ?? this.#others) as Series;
    if (Object.hasOwn(runs, outcome)) runs[outcome as RunEnd['outcome']] += count;
  }

  /** Resolves to the metrics of each kind of job, or to `undefined` while the node has no state. It needs no majority. */
  async read(): Promise<readonly Reading[] | undefined> {
    const active = await this.#index.allKinds();
    return active && this.#index.read(({ now }) => this.#readFrom(active, now), []);
  }

  #readFrom(active: readonly JobKindStatus[], now: number): readonly Reading[] {
    for (const { kind } of active) if (this.#series.has(kind)) this.note(kind);
    if (this.#series.size >= kindsMax)
      for (const [kind, { activeAt }] of this.#series)
        if (this.#clock.now() >= activeAt + idleMs) this.#series.delete(kind);
    for (const { kind } of active) this.note(kind);
    const own = active.filter(({ kind }) => this.#series.has(kind));
    const readings = Array.from(this.#series, ([kind, series]) =>
      readingOf(
        kind,
        series,
        own.filter((status) => status.kind === kind),
        now,
      ),
    );
    const others = active.filter(({ kind }) => !this.#series.has(kind));
    return this.#others === undefined ? readings : [...readings, readingOf(otherKinds, this.#others, others, now)];
  }

  #newSeries(): Series {
    return { runs: { succeeded: 0, failed: 0, interrupted: 0 }, activeAt: this.#clock.now() };
  }
}

function readingOf(kind: string, { runs }: Series, statuses: readonly JobKindStatus[], now: number): Reading {
  const sumOf = (field: (typeof states)[number] | 'isPaused'): number =>
    statuses.reduce((sum, status) => sum + Number(status[field] ?? 0), 0);
  const ages = statuses.map(({ oldestDueAt }) => (oldestDueAt ? now - Date.parse(oldestDueAt) : 0));
  return {
    kind,
    jobs: Object.fromEntries(states.map((state) => [state, sumOf(state)])),
    oldestDueMs: ages.reduce((oldest, age) => Math.max(oldest, age), 0),
    isPaused: sumOf('isPaused') > 0,
    runs: { ...runs },
  };
}
