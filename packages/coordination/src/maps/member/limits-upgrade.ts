import { type AnyLogEntry, type Format, isPaxakosError, type RetryPolicy } from '@paxakos/core/contracts';
import { type InternalHost, withEffect } from '@paxakos/core/internal';
import { randomId } from '@paxakos/core/plugin-kit';
import { untilReady } from '@paxakos/link/internal';
import { currentState } from '../../state/combined/coordinated.ts';
import { type BatchCall, emptyBatchOf } from '../../state/entries/map-batch.ts';
import { mapsVersion, wideLimitsVersion } from '../../state/entries/map-entry.ts';
import { lowestLimits } from '../../state/table/map-quotas.ts';
import type { MapTable } from '../../state/table/map-table.ts';

/** The maps get the wide limits from this many keys on. That is long before the narrow ones refuse a key, even with many batches under way. */
const keysMin = lowestLimits.keysMax / 8;

const setsLimits = (call: BatchCall): boolean => call !== 'refused' && call.step?.kind === 'limits';

/**
 * Moves the maps to the format with the wide limits, by an entry of the log, so that all members refuse the same changes. A member of 0.10 cannot
 * read that entry. So it is appended only once a limit may matter, and a cluster that stays below the narrow limits can still roll back.
 */
export class LimitsUpgrade {
  readonly #host: InternalHost;
  readonly #format: Format;
  #upgrading: Promise<void> | undefined;
  #isDone = false;

  constructor(host: InternalHost) {
    this.#host = host;
    this.#format = host.format('maps', mapsVersion);
  }

  /** Returns true if the table still has the narrow limits, although all members know the wide ones. */
  isPossible(table: MapTable | undefined = this.#table): boolean {
    if (table === undefined) return false;
    return table.format < wideLimitsVersion && this.#format.readByAll >= wideLimitsVersion;
  }

  /** True if this member reads the wide limits, but cannot know yet whether the others do, because the cluster is not founded. */
  get isUndecided(): boolean {
    const { node } = this.#host;
    if (node.clusterId !== undefined) return false;
    return this.#format.readByAll < wideLimitsVersion && this.#format.readBy(node.id) >= wideLimitsVersion;
  }

  /** Returns a promise if these calls must wait for the upgrade. A limit that they set then stays, because the upgrade has come first. */
  before(calls: readonly BatchCall[], known: MapTable | undefined): Promise<void> | undefined {
    if (this.isUndecided && calls.some(setsLimits)) return this.run();
    const table = known ?? this.#table;
    const isNeeded = table !== undefined && (table.room.keyCount >= keysMin || calls.some(setsLimits));
    return isNeeded && this.isPossible(table) ? this.run() : this.#upgrading;
  }

  /**
   * Rejects with the effect `'none'` if no majority answers. The waiting calls must fail then: otherwise, they would wait for a majority a second
   * time, and could commit under the narrow limits. After any other failure, the narrow limits stay until the next call.
   */
  run(retry?: RetryPolicy): Promise<void> {
    if (this.#upgrading !== undefined) return this.#upgrading;
    this.#upgrading = this.#append(retry)
      .catch((error: unknown) => {
        if (isPaxakosError(error, 'PAXAKOS_NO_QUORUM') || isPaxakosError(error, 'PAXAKOS_UNFOUNDED'))
          throw withEffect(error, 'none');
      })
      .finally(() => {
        this.#upgrading = undefined;
      });
    // All callers may have been aborted.
    this.#upgrading.catch(() => {});
    return this.#upgrading;
  }

  get #table(): MapTable | undefined {
    if (this.#isDone) return undefined;
    const table = currentState(this.#host)?.maps;
    this.#isDone = table !== undefined && table.format >= wideLimitsVersion;
    return table;
  }

  async #append(retry: RetryPolicy | undefined): Promise<void> {
    const { node, random } = this.#host;
    if (this.isUndecided) await untilReady(this.#host, () => node.read(() => {}, { consistency: 'linearizable' }));
    if (!this.isPossible()) return;
    const entry = { id: randomId(random), type: 'map/batch', bytes: emptyBatchOf(wideLimitsVersion) };
    const commit = await node.append(entry as AnyLogEntry, retry && { retry });
    await commit.applied();
  }
}
