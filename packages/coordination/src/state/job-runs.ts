import type { LeaseTable } from '@paxakos/leaser';
import type { RunEnd, RunOwner } from './map-entry.ts';
import { jobLockOf } from './reserved-names.ts';

/** A further run is refused. */
const runsMax = 262_144;
/** Each start looks at this many runs, and forgets them if their processes are gone. */
const sweptMax = 2;

export type FrozenRun = readonly [key: string, lock: string, holder: number, token: number];

/**
 * The runs of jobs, by the stored key of the job (H121). A run lives until it ends, or its process loses its lock. It is not a part of the
 * job, because a new plan or a cancellation replaces the job at once, while the next run must wait for its end.
 */
export class JobRuns {
  readonly #leases: LeaseTable;
  readonly #runs: Map<string, FrozenRun>;

  constructor(leases: LeaseTable, frozen: readonly FrozenRun[] = []) {
    this.#leases = leases;
    this.#runs = new Map(frozen.map((run) => [run[0], run]));
  }

  /** Returns the token of the job's living run. The holder of a revoked lock may not have noticed yet, so its runs live on. */
  tokenOf(key: string): number | undefined {
    const run = this.#runs.get(key);
    return run !== undefined && this.#leases.holderOf(run[1])?.token === run[2] ? run[3] : undefined;
  }

  /** Returns a token from the counter of the locks, so that the tokens of a job also rise beside processes that take a lock for each run. */
  nextToken(): number {
    return this.#leases.nextToken();
  }

  admits({ key, lock, holder }: RunOwner): boolean {
    const claim = this.#leases.holderOf(lock);
    if (claim?.token !== holder || claim.revocation !== undefined) return false;
    return this.tokenOf(key) === undefined && this.#leases.holderOf(jobLockOf(key)) === undefined;
  }

  /** Returns false if there is no room for a further run. */
  makeRoom(): boolean {
    for (let left = Math.min(sweptMax, this.#runs.size); left > 0; left -= 1) {
      const [key, run] = this.#runs.entries().next().value as [string, FrozenRun];
      const isAlive = this.tokenOf(key) !== undefined;
      this.#runs.delete(key);
      if (isAlive) this.#runs.set(key, run);
    }
    return this.#runs.size < runsMax;
  }

  start({ key, lock, holder }: RunOwner, token: number): void {
    this.#runs.set(key, [key, lock, holder, token]);
  }

  end({ key, holder, token }: RunEnd): void {
    const run = this.#runs.get(key);
    if (run?.[2] === holder && (token === 0 || run[3] === token)) this.#runs.delete(key);
  }

  freeze(): readonly FrozenRun[] {
    return [...this.#runs.values()];
  }
}
