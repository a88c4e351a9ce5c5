import { AppendError, type Consistency } from '@paxakos/core/contracts';
import { abortable, type InternalHost } from '@paxakos/core/internal';
import { pause } from '@paxakos/core/plugin-kit';
import type { ClientService } from '@paxakos/link';
import { untilReady } from '@paxakos/link/internal';
import type { TimeBounds } from '../../shared/member-clocks.ts';
import { combinedState } from '../../state/combined/coordinated.ts';
import { entryChangesMax } from '../../state/entries/change-history.ts';
import type { BatchCall } from '../../state/entries/map-batch.ts';
import type { MapCall } from '../../state/entries/map-entry.ts';
import type { MapTable } from '../../state/table/map-table.ts';
import type { StoreReadOptions } from '../map-store.ts';
import type { ExpiryTime } from './expiry-time.ts';
import type { KeyExpirer } from './key-expirer.ts';
import { graceMs, OverdueKeys } from './overdue-keys.ts';
import { hasTtl, isOfJobs, mayMeetExpiry, shortageOf, touchKeys } from './touched-keys.ts';

/** A call does not wait for the keys that expire during its wait, unless they are this many milliseconds late, as after a further outage. */
const sparedMsMax = 5_000;
/** The delay after a failed deletion, and the time after which a call gives up, in milliseconds. */
const retryMs = 100;
const waitMsMax = 30_000;

const linearizable = (signal?: AbortSignal): StoreReadOptions => ({
  consistency: 'linearizable',
  ...(signal && { signal }),
});

/**
 * Keeps linearizable reads and conditions from seeing overdue keys. Only an entry of the log deletes a key, so all members and watches agree on that
 * moment. A call that meets such keys has them deleted first, and then looks again. No call waits for other keys, unless it needs their space.
 */
export class ExpiryBarrier {
  readonly #host: InternalHost;
  readonly #expirer: KeyExpirer;
  readonly #time: ExpiryTime;

  constructor(host: InternalHost, expirer: KeyExpirer, time: ExpiryTime) {
    this.#host = host;
    this.#expirer = expirer;
    this.#time = time;
  }

  /**
   * Returns the result of `fn`, or else the overdue keys that `fn` has met. `since` is the time of the call's first look. Keys that have expired since
   * then do not count, because in a busy cluster some key always has.
   */
  #look<Result>(table: MapTable, fn: (table: MapTable) => Result, since?: number): Result | OverdueKeys {
    const { lifetimes } = table;
    if (lifetimes.size === 0) return fn(table);
    const sparedMs = since === undefined ? 0 : Math.min(this.#time.monotonicNow() - since, sparedMsMax);
    const overdue = this.#expirer.overdueIn(table, graceMs + sparedMs);
    const outer = lifetimes.screen;
    lifetimes.screen = overdue;
    try {
      const result = fn(table);
      return overdue.isEmpty ? result : overdue;
    } catch (error) {
      if (overdue.isEmpty) throw error;
      return overdue;
    } finally {
      lifetimes.screen = outer;
    }
  }

  /** Resolves when the call may look again. Rejects as a linearizable read does. */
  async #remove({ keys, needsTime }: OverdueKeys, since: number): Promise<void> {
    const host = this.#host;
    if (needsTime) await untilReady(host, () => this.#time.refresh());
    while (keys.length > 0) {
      if (await this.#expirer.delete(keys.splice(0, entryChangesMax))) continue;
      await untilReady(host, () => host.node.read(() => {}, linearizable()));
      if (this.#time.monotonicNow() < since + waitMsMax) return await pause(host.clock, retryMs, host.signal);
      const text = 'expired keys could not be deleted within 30 s: check that the members can write, and try again';
      throw new AppendError('PAXAKOS_OVERLOADED', 'none', text);
    }
  }

  /** Reads the maps. `fn` may run several times, so it must have no effect. `use` gets the result that counts, in the same read. */
  async lookUp<Result>(
    fn: (table: MapTable) => Result,
    options: StoreReadOptions,
    use?: (result: Result, table: MapTable) => void,
  ): Promise<Result> {
    const { node } = this.#host;
    const { consistency, signal } = options;
    let minRound = 0;
    let since: number | undefined;
    const look = (state: unknown, round: number, served: Consistency): Result | OverdueKeys => {
      const { maps } = combinedState(state);
      // On a stopped member of several, the command line serves each read as stale. That member could never delete its expired keys.
      const isStale = consistency === 'stale' || (consistency === 'linearizable' && served === 'stale');
      if (!isStale) this.#expirer.noteMajority(maps);
      minRound = round;
      const result = isStale && since === undefined ? fn(maps) : this.#look(maps, fn, since);
      if (!(result instanceof OverdueKeys)) use?.(result, maps);
      return result;
    };
    let result = await untilReady(this.#host, () => node.read(look, options));
    while (result instanceof OverdueKeys) {
      since ??= result.moment.here;
      await abortable(this.#remove(result, since), signal);
      result = await untilReady(this.#host, () => node.read(look, { ...options, consistency: 'stale', minRound }));
    }
    return result;
  }

  /** Returns a service whose linearizable queries wait at this barrier. */
  guard(service: ClientService): ClientService {
    return {
      ...service,
      prepare: (request, wait) => {
        const answer = service.prepare(request, wait);
        if (wait?.isLinearizable !== true) return answer;
        const wake = (): void => wait.wake();
        // After a failure, the query tries again, until its client withdraws it.
        const wakeLater = (): void => void pause(this.#host.clock, retryMs, this.#host.signal).then(wake);
        let since: number | undefined;
        return (state) => {
          const { maps } = combinedState(state);
          // Only the first look follows a linearizable read.
          if (since === undefined) this.#expirer.noteMajority(maps);
          const result = this.#look(maps, () => answer(state), since);
          if (!(result instanceof OverdueKeys)) return result;
          since ??= result.moment.here;
          this.#remove(result, since).then(wake, wakeLater);
          return undefined;
        };
      },
    };
  }

  /** Returns a promise if these calls must wait before they are appended. They then take their time from `timeOf`. */
  before(batch: readonly BatchCall[], signal: AbortSignal | undefined): Promise<void> | undefined {
    const { table } = this.#expirer;
    if (!table?.lifetimes.size && !batch.some(mayMeetExpiry)) return undefined;
    const calls = batch.filter((call): call is MapCall => call !== 'refused' && !isOfJobs(call));
    if (calls.length === 0) return undefined;
    const touch = (maps: MapTable): void => {
      touchKeys(maps, calls);
      const { screen } = maps.lifetimes;
      if (!(screen instanceof OverdueKeys)) return;
      const shortage = shortageOf(maps, calls);
      if (shortage !== undefined) this.#expirer.findRoom(maps, screen, shortage.map);
    };
    // A member that has been out of touch may lack an expired key.
    const isBehind = table === undefined || !this.#expirer.isInTouch || this.#look(table, touch) !== undefined;
    if (isBehind) return this.lookUp(touch, linearizable(signal)).then(() => this.#awaitTime(calls, signal));
    return this.#awaitTime(calls, signal);
  }

  #awaitTime(calls: readonly MapCall[], signal: AbortSignal | undefined): Promise<void> | undefined {
    return calls.some(hasTtl) && this.#time.isMissing ? abortable(this.#time.refresh(), signal) : undefined;
  }

  /** Returns the time from which the keys of these calls age, or 0 if they need none, or if the cluster has none. */
  timeOf(batch: readonly BatchCall[]): number {
    if (!batch.some(mayMeetExpiry)) return 0;
    // An increment without a `ttlMs` restarts the time to live that its key has.
    const mayRestart = this.#expirer.table?.lifetimes.epochMs !== undefined;
    const needsTime = (call: BatchCall): boolean =>
      call !== 'refused' && (hasTtl(call) || (mayRestart && call.step?.kind === 'increment'));
    if (!batch.some(needsTime) || !this.#time.isUsed) return 0;
    return Math.max(0, this.#time.now()?.ceiling ?? 0);
  }

  /** Resolves to the cluster's time, or to `undefined` if the maps do not use it. */
  async clusterTime(signal: AbortSignal | undefined): Promise<TimeBounds | undefined> {
    if (!this.#expirer.isInTouch) await this.lookUp(() => {}, linearizable(signal));
    if (this.#time.isMissing) await abortable(this.#time.refresh(), signal);
    return this.#time.isUsed ? this.#time.now() : undefined;
  }
}
