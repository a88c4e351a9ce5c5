import type { LeaseTable } from '@paxakos/leaser';
import type { RunEnd, RunOwner } from '../entries/map-entry.ts';
import { jobLockOf } from '../entries/reserved-names.ts';

/** The maximum number of runs. A further start is refused. */
const runsMax = 262_144;
/** Each start checks this many of the recorded runs, and removes those whose processes are gone. */
const sweptMax = 2;

/**
 * A run as a snapshot stores it: the job's key, the lock of its process with that lock's token (`holder`), and the run's token. Only format 9 has
 * `group`.
 */
export type FrozenRun = readonly [key: string, lock: string, holder: number, token: number, group?: string];

/**
 * The runs of jobs, by the stored key of the job (H121). A run lives until it ends, or its process loses its lock. A run is stored apart from its
 * job, because a new plan or a cancellation replaces the job at once, while the next run must wait until the present run has ended.
 */
export class JobRuns {
  readonly #leases: LeaseTable;
  readonly #runs = new Map<string, FrozenRun>();
  /** The latest run of each group. The earlier ones are dead. */
  readonly #byGroup = new Map<string, FrozenRun>();

  constructor(leases: LeaseTable, frozen: readonly FrozenRun[] = []) {
    this.#leases = leases;
    for (const run of frozen) this.#add(run);
  }

  /** Returns the token of the job's living run. The holder of a revoked lock may not have noticed yet, so its runs live on. */
  tokenOf(key: string): number | undefined {
    return this.#livingTokenOf(this.#runs.get(key));
  }

  /** Returns true if a run of the group lives, even if its job is cancelled or replaced. */
  hasRunIn(group: string): boolean {
    return this.#livingTokenOf(this.#byGroup.get(group)) !== undefined;
  }

  #livingTokenOf(run: FrozenRun | undefined): number | undefined {
    return run !== undefined && this.#leases.holderOf(run[1])?.token === run[2] ? run[3] : undefined;
  }

  /**
   * Returns a token from the counter of the locks. So the tokens of a job keep rising even if older processes, which take a lock for each run, also
   * run it.
   */
  nextToken(): number {
    return this.#leases.nextToken();
  }

  admits({ key, lock, holder }: RunOwner): boolean {
    const claim = this.#leases.holderOf(lock);
    if (claim?.token !== holder || claim.revocation !== undefined) return false;
    return this.tokenOf(key) === undefined && this.#leases.holderOf(jobLockOf(key)) === undefined;
  }

  /** Removes a few dead runs. Returns false if the limit of runs is still reached. */
  makeRoom(): boolean {
    for (let left = Math.min(sweptMax, this.#runs.size); left > 0; left -= 1) {
      const [key, run] = this.#runs.entries().next().value as [string, FrozenRun];
      const isAlive = this.tokenOf(key) !== undefined;
      this.#forget(run);
      if (isAlive) this.#add(run);
    }
    return this.#runs.size < runsMax;
  }

  start({ key, lock, holder }: RunOwner, token: number, group: string | undefined): void {
    this.#leaveGroup(this.#runs.get(key));
    this.#add(group === undefined ? [key, lock, holder, token] : [key, lock, holder, token, group]);
  }

  end({ key, holder, token }: RunEnd): void {
    const run = this.#runs.get(key);
    if (run?.[2] === holder && (token === 0 || run[3] === token)) this.#forget(run);
  }

  #add(run: FrozenRun): void {
    const [key, , , token, group] = run;
    this.#runs.set(key, run);
    if (group !== undefined && token > (this.#byGroup.get(group)?.[3] ?? 0)) this.#byGroup.set(group, run);
  }

  #forget(run: FrozenRun): void {
    this.#runs.delete(run[0]);
    this.#leaveGroup(run);
  }

  #leaveGroup(run: FrozenRun | undefined): void {
    if (run?.[4] !== undefined && this.#byGroup.get(run[4]) === run) this.#byGroup.delete(run[4]);
  }

  freeze(): readonly FrozenRun[] {
    return [...this.#runs.values()];
  }
}
