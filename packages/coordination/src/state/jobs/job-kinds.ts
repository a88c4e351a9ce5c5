import type { KindPause } from '../entries/map-entry.ts';
import { type FrozenHold, GroupHolds } from './job-groups.ts';

/** The maximum number of paused kinds. A further pause is refused. */
const pausedMax = 1_000;

export interface FrozenKinds {
  readonly paused: readonly string[];
  readonly holds: readonly FrozenHold[];
}

/** The paused kinds of jobs, and the held groups. A pause is not stored as a key, so that it also succeeds while the quota of jobs is full. */
export class JobKinds {
  readonly paused: Set<string>;
  readonly holds: GroupHolds;

  constructor(frozen?: FrozenKinds) {
    this.paused = new Set(frozen?.paused);
    this.holds = new GroupHolds(frozen?.holds);
  }

  /** Returns false if too many kinds are paused. */
  change({ name, isPaused }: KindPause): boolean {
    if (!isPaused) this.paused.delete(name);
    else if (this.paused.size < pausedMax) this.paused.add(name);
    return this.paused.has(name) === isPaused;
  }

  freeze(): FrozenKinds {
    return { paused: [...this.paused], holds: this.holds.freeze() };
  }
}
