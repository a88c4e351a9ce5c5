import type { DecorationHost } from '@paxakos/core/contracts';
import { thrownText } from '@paxakos/core/internal';
import { type MigrationDigests, migrationDigestsOf } from '../../state/combined/migration.ts';
import type { VersionedState } from '../../state/combined/versioned-state.ts';
import { WorkTimes } from '../work-times.ts';

/** A failed migration is tried again after this many milliseconds, because a later entry may have repaired the state. */
const retryMs = 5_000;
/** After a failed trial, wait at least this many times its duration before the next one. */
const restFactor = 20;

/** Tries the next migration on a copy of the state, and logs its failure. */
export class MigrationTrial {
  readonly #host: DecorationHost;
  #last:
    | { readonly from: number; readonly failure?: string; readonly digests?: MigrationDigests | undefined }
    | undefined;
  readonly #workTimes = new WorkTimes();
  #restsUntil = Number.NEGATIVE_INFINITY;

  constructor(host: DecorationHost) {
    this.#host = host;
  }

  /** Returns true if the last trial for the version in force has failed. Runs no trial. */
  hasFailed({ inForce }: VersionedState): boolean {
    return this.#last?.from === inForce.version && this.#last.failure !== undefined;
  }

  /** Returns the digests of the last trial, if that has succeeded. */
  digestsOf({ inForce }: VersionedState): MigrationDigests | undefined {
    return this.#last?.from === inForce.version ? this.#last.digests : undefined;
  }

  /** Runs a trial unless a recent or a successful one exists. */
  runIfDue(state: VersionedState): void {
    const isRetry = this.hasFailed(state) && this.#host.clock.now() >= this.#restsUntil;
    if (state.pending.length > 0 && (isRetry || this.#last?.from !== state.inForce.version)) this.run(state);
  }

  /** Returns true if the state, as it is now, can be migrated. */
  run(state: VersionedState): boolean {
    const { clock } = this.#host;
    const [from, begunAt] = [state.inForce.version, clock.now()];
    try {
      this.#last = { from, digests: migrationDigestsOf(state.successor(1)) };
      return true;
    } catch (error) {
      const failure = thrownText(error);
      if (failure !== this.#last?.failure)
        this.#host.reportError(
          `migrate to version ${state.pending[0]?.version} (version ${from} stays in force)`,
          error,
        );
      this.#last = { from, failure };
      this.#restsUntil = clock.now() + Math.max(retryMs, this.#workTimes.counted(clock.now() - begunAt) * restFactor);
      return false;
    }
  }
}
