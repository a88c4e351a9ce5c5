import type { QueryWait, RecipeContext } from '@paxakos/coordination';
import type { RecipeData } from '@paxakos/coordination/internal';
import type { Clock } from '@paxakos/core/contracts';

/** A worker has no query open for a moment after each answer. So its kind counts as handled for this many milliseconds after the last one. */
const lingerMs = 5_000;
/** A member tracks this many kinds, and ignores further ones. */
const kindsMax = 1_000;

interface Polls {
  openCount: number;
  /** The time at which the last poll ended, on the member's monotonic clock. */
  endedAt: number;
}

/** Tracks the kinds of jobs that have a worker on this member, or on its replicas and clients. An idle worker leaves no trace in the log. */
export class JobWorkers {
  static readonly #all = new WeakMap<RecipeData, JobWorkers>();
  readonly #clock: Clock;
  readonly #polls = new Map<string, Polls>();

  static of({ clock, data }: RecipeContext): JobWorkers {
    return JobWorkers.#all.getOrInsertComputed(data, () => new JobWorkers(clock));
  }

  private constructor(clock: Clock) {
    this.#clock = clock;
  }

  get kinds(): readonly string[] {
    this.#forgetEnded();
    return [...this.#polls.keys()];
  }

  /** Notes a query of a worker. */
  note(kind: string, wait: QueryWait): void {
    const polls = this.#polls.get(kind) ?? this.#add(kind);
    if (polls === undefined) return;
    polls.openCount += 1;
    wait.onEnd(() => {
      polls.openCount -= 1;
      polls.endedAt = this.#clock.now();
    });
  }

  #add(kind: string): Polls | undefined {
    if (this.#polls.size >= kindsMax) this.#forgetEnded();
    if (this.#polls.size >= kindsMax) return undefined;
    const polls = { openCount: 0, endedAt: 0 };
    this.#polls.set(kind, polls);
    return polls;
  }

  #forgetEnded(): void {
    const now = this.#clock.now();
    for (const [kind, { endedAt, openCount }] of this.#polls)
      if (openCount === 0 && now >= endedAt + lingerMs) this.#polls.delete(kind);
  }
}
