import { AbortedError, AppendError } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { pause, unlessAborted } from '@paxakos/core/plugin-kit';
import type { ClientService } from '@paxakos/link';
import { untilReady } from '@paxakos/link/internal';
import type { TimeBounds } from '../../shared/member-clocks.ts';
import { combinedState } from '../../state/combined/coordinated.ts';
import type { KeyAddress } from '../../state/entries/key-selection.ts';
import type { BatchCall } from '../../state/entries/map-batch.ts';
import { jobsMap, type MapCall } from '../../state/entries/map-entry.ts';
import type { MapTable } from '../../state/table/map-table.ts';
import type { ExpiryTime } from './expiry-time.ts';
import type { KeyExpirer } from './key-expirer.ts';

/** A running cluster deletes a key within this many milliseconds of its expiry, so a call waits only for keys that are later. */
const lateMsMax = 500;
/** Deletions that are at most this many milliseconds apart count as a flow. Between distant members, each takes a round trip. */
const flowMs = 1_000;
/** A call does not wait for the keys that expire during its wait, unless they are this many milliseconds late, as after a further outage. */
const sparedMsMax = 5_000;
/** The interval at which a waiting call looks at the keys, and the limit of its wait, in milliseconds. */
const lookMs = 20;
const waitMsMax = 30_000;

const isJob = ({ map }: KeyAddress): boolean => map === jobsMap;

const isOfJobs = ({ conditions, operations, step }: MapCall): boolean =>
  step?.kind !== 'increment' && step?.kind !== 'prefix' && operations.every(isJob) && conditions.every(isJob);

const hasTtl = ({ operations, step }: MapCall): boolean =>
  (step?.kind === 'increment' && step.ttlMs !== undefined) || operations.some(({ ttlMs }) => ttlMs !== undefined);

/** Returns true for a call that starts a time to live, or whose result depends on a key that may have expired. */
const mayMeetExpiry = (call: BatchCall): boolean =>
  call !== 'refused' &&
  (call.conditions.length > 0 ||
    call.step?.kind === 'increment' ||
    call.operations.some(({ ttlMs, keepTtl }) => ttlMs !== undefined || keepTtl));

/**
 * Holds linearizable reads and changes back while the maps contain keys that should have been deleted, as after a downtime. Only an entry of the log
 * deletes a key, so all members and watches agree on that moment.
 *
 * A read calls `admits` with the table that it sees. If that returns false, it awaits `catchUp`, and then answers. A change awaits `before`, and
 * then takes its time from `timeOf`. While deletions flow without a break, as when very many keys expire at once, no call waits for them.
 */
export class ExpiryBarrier {
  readonly #host: InternalHost;
  readonly #expirer: KeyExpirer;
  readonly #time: ExpiryTime;
  /**
   * Until this moment, calls pass without a look at the keys. The moment is kept by both clocks, because the monotonic one stands
   * still while the machine is suspended.
   */
  #openUntil: { readonly at: number; readonly date: number | undefined } | undefined;
  #catchingUp: Promise<void> | undefined;

  constructor(host: InternalHost, expirer: KeyExpirer, time: ExpiryTime) {
    this.#host = host;
    this.#expirer = expirer;
    this.#time = time;
    host.onEvent('apply', ({ entry }) => {
      if (entry?.type === 'map/expire' && this.#isOpen) this.#open(flowMs);
    });
  }

  get #isOpen(): boolean {
    if (this.#openUntil === undefined) return false;
    const { at, date } = this.#openUntil;
    const now = this.#time.now()?.reached;
    const isSameMoment = now === undefined || date === undefined ? now === date : now < date;
    return isSameMoment && this.#time.monotonicNow() < at;
  }

  #open(ms: number): void {
    const date = this.#time.now()?.reached;
    this.#openUntil = { at: this.#time.monotonicNow() + ms, date: date === undefined ? undefined : date + ms };
  }

  /** Returns true if a linearizable read may answer from this table. Keys that have expired in the last `sparedMs` do not count. */
  admits(table: MapTable, sparedMs = 0): boolean {
    this.#expirer.noteMajority(table);
    return this.#admits(table, sparedMs);
  }

  #admits(table: MapTable, sparedMs = 0): boolean {
    if (table.lifetimes.size === 0) return true;
    if (this.#lacksTime(table)) return false;
    if (this.#isOpen) return true;
    const lateMs = this.#openUntil === undefined ? 0 : lateMsMax;
    if (this.#expirer.hasExpired(table, lateMs + sparedMs)) return false;
    // After a wait, the next deletion may take as long as those of a flow.
    if (this.#expirer.isInTouch) this.#open(sparedMs > 0 ? flowMs : lateMsMax);
    return true;
  }

  #lacksTime({ lifetimes }: MapTable): boolean {
    return lifetimes.epochMs !== undefined && this.#time.isMissing;
  }

  /** Resolves once this member has all committed entries, and the expired keys are deleted. Rejects as a linearizable read does. */
  catchUp(signal: AbortSignal | undefined): Promise<void> {
    this.#catchingUp ??= this.#catchUp().finally(() => {
      this.#catchingUp = undefined;
    });
    return abortable(this.#catchingUp, signal);
  }

  async #catchUp(): Promise<void> {
    const host = this.#host;
    const { clock, node, signal } = host;
    let waitingSince: number | undefined;
    // In a busy cluster, some key has always just expired. So the wait ends once the keys are gone that had expired at its beginning.
    const look = (state: unknown): 'done' | 'time' | 'keys' => {
      const { maps } = combinedState(state);
      const waitedMs = waitingSince === undefined ? 0 : clock.now() - waitingSince;
      if (this.admits(maps, Math.min(waitedMs, sparedMsMax))) return 'done';
      if (this.#lacksTime(maps)) return 'time';
      waitingSince ??= clock.now();
      return 'keys';
    };
    for (const until = clock.now() + waitMsMax; clock.now() < until;) {
      const lack = await untilReady(host, () => node.read(look, { consistency: 'linearizable' }));
      if (lack === 'done') return;
      await (lack === 'time' ? this.#time.refresh() : pause(clock, lookMs, signal));
    }
    const text = 'expired keys could not be deleted within 30 s: check that the members can write, and try again';
    throw new AppendError('PAXAKOS_OVERLOADED', 'none', text);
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
        const wakeLater = (): void => void pause(this.#host.clock, lookMs, this.#host.signal).then(wake);
        let isHeld = false;
        let isAdmitted = false;
        const admit = (): void => {
          isAdmitted = true;
          wake();
        };
        return (state) => {
          // Only the first look follows a linearizable read.
          isAdmitted ||= !isHeld && this.admits(combinedState(state).maps);
          if (isAdmitted) return answer(state);
          isHeld = true;
          this.catchUp(undefined).then(admit, wakeLater);
          return undefined;
        };
      },
    };
  }

  /** Returns a promise if these calls must wait before they are appended. */
  before(batch: readonly BatchCall[], signal: AbortSignal | undefined): Promise<void> | undefined {
    const { table } = this.#expirer;
    if (table?.lifetimes.size === 0 && !batch.some(mayMeetExpiry)) return undefined;
    const calls = batch.filter((call): call is MapCall => call !== 'refused' && !isOfJobs(call));
    if (calls.length === 0) return undefined;
    // A member that has been out of touch may lack an expired key.
    const isUnsure = !this.#expirer.isInTouch && calls.some(mayMeetExpiry);
    const isBehind = isUnsure || (table !== undefined && !this.#admits(table));
    if (isBehind) return this.catchUp(signal).then(() => this.#awaitTime(calls, signal));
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
    if (!this.#expirer.isInTouch) await this.catchUp(signal);
    if (this.#time.isMissing) await abortable(this.#time.refresh(), signal);
    return this.#time.isUsed ? this.#time.now() : undefined;
  }
}

const abortable = (shared: Promise<void>, signal: AbortSignal | undefined): Promise<void> =>
  unlessAborted(shared, signal, (reason) => new AbortedError('none', reason));
