import {
  type Clock,
  type Commit,
  type CommunicatorTrouble,
  isPaxakosError,
  type NodeId,
  type RoundNum,
} from '@paxakos/core/contracts';
import type { Lease } from '../lease.ts';
import type { TakeLeaseOptions } from '../leaser-options.ts';
import type { LeaseCaller } from '../session/lease-handle.ts';
import { ownEntryOf } from '../session/own-entry.ts';
import { SessionKeeper, type SessionKeeperParts } from '../session/session-keeper.ts';
import { type BatchOutcome, decodeLeaseBatch, type LeaseBatchEntry } from '../table/lease-batch.ts';
import type { ClaimRequest, LeaseEntry } from '../table/lease-entry.ts';
import { SessionMirror } from './session-mirror.ts';
import type { SessionReport, SessionRequest } from './session-report.ts';

/** A cluster's lease table, as a process that is not a member reaches it. */
export interface RemoteTable {
  /** The id of this process. */
  readonly id: NodeId;
  readonly clock: Clock;
  /** Appends an entry, and retries until `signal` is aborted or a retry is pointless. A batch follows only a report with `allowsBatches`. */
  append(entry: LeaseEntry | LeaseBatchEntry, signal: AbortSignal): Promise<Commit<unknown>>;
  /**
   * Asks a member for the current claims of a session. Resolves to that report and its round. The report must reflect every entry whose `append` has
   * resolved before this call.
   */
  report(
    request: SessionRequest,
    signal: AbortSignal,
  ): Promise<{ readonly round: RoundNum; readonly value: SessionReport }>;
  /**
   * Resolves to true if a majority of the members answers within `waitMs`. Without this function, a call with `waitMs: 0` notices an outage
   * only after the duration of its lease.
   */
  hasMajority?(waitMs: number, signal: AbortSignal): Promise<boolean>;
  /** Returns the measured time of a round trip to a member, in milliseconds. The wait for a majority grows with it. */
  roundTripMs?(): number;
  /** Receives the report of each lost lease. */
  reportTrouble?(trouble: CommunicatorTrouble): void;
}

/**
 * Records whether the members can apply `lease/batch` entries. All sessions of a process share this object, so the value survives the end of a
 * session.
 */
export interface RemoteFormat {
  allowsBatches: boolean;
}

/** While no claim waits, a session asks for changes only after this many milliseconds. So a lock that is held briefly costs no query. */
const quietMs = 100;

/** Connects a session keeper to a table in another process. The keeper reads a mirror of its claims instead of the table. */
export class RemoteSession {
  readonly keeper: SessionKeeper;
  readonly #table: RemoteTable;
  readonly #format: RemoteFormat;
  readonly #mirror = new SessionMirror();
  /** The `onPlace` functions of the waiting calls, by claim. */
  readonly #onPlaces = new Map<string, (place: number) => void>();
  /** Ends the pending long poll for the next report. */
  #following: AbortController | undefined;
  #cancelQuiet: (() => void) | undefined;
  #isOver = false;

  constructor(
    table: RemoteTable,
    format: RemoteFormat,
    durationMs: number,
    parts: Pick<SessionKeeperParts, 'driftMax' | 'majority' | 'lag' | 'isStopping' | 'nextId' | 'onEnd'>,
    session: string,
  ) {
    this.#table = table;
    this.#format = format;
    const all: SessionKeeperParts = {
      ...parts,
      clock: table.clock,
      holder: table.id,
      table: () => this.#mirror,
      append: (entry, { signal }) => this.#append(entry, signal),
      isBatching: () => format.allowsBatches,
      reportTrouble: (trouble) => table.reportTrouble?.(trouble),
      onEnd: (keeper) => {
        this.#isOver = true;
        this.#following?.abort();
        this.#cancelQuiet?.();
        parts.onEnd(keeper);
      },
    };
    this.keeper = new SessionKeeper(all, durationMs, session);
  }

  async take(request: ClaimRequest, options: TakeLeaseOptions, caller?: LeaseCaller): Promise<Lease> {
    const { onPlace } = options;
    if (onPlace !== undefined) this.#onPlaces.set(request.claim, onPlace);
    try {
      return await this.keeper.take(request, options, caller);
    } finally {
      this.#onPlaces.delete(request.claim);
    }
  }

  async #append(entry: LeaseEntry | LeaseBatchEntry, signal: AbortSignal): Promise<Commit<unknown>> {
    const isBatch = entry.type === 'lease/batch';
    const commit = await (isBatch ? this.#appendBatch(entry, signal) : this.#table.append(entry, signal));
    if (entry.type === 'lease/release' || entry.type === 'lease/end') return commit;
    const outcome = await commit.applied();
    const batch = isBatch ? decodeLeaseBatch(entry.bytes) : undefined;
    const isMirrored = batch !== undefined && this.#mirror.advance(commit.round, batch, outcome as BatchOutcome);
    const own = ownEntryOf(entry, outcome, batch);
    if (own === undefined) return commit;
    // Bring `#mirror`, the local copy of the session's claims, up to the round of this renewal before the renewal counts. An older copy may list a
    // claim that was cleared before the renewal.
    if (!isMirrored) await this.#fetch({}, signal);
    if (!this.#isOver) this.keeper.onOwnEntry(own, this.#mirror);
    this.#followSoon();
    return commit;
  }

  async #appendBatch(entry: LeaseBatchEntry, signal: AbortSignal): Promise<Commit<unknown>> {
    try {
      return await this.#table.append(entry, signal);
    } catch (error) {
      if (isPaxakosError(error, 'PAXAKOS_UPGRADE') || isPaxakosError(error, 'PAXAKOS_UNKNOWN_ENTRY'))
        this.#format.allowsBatches = false;
      throw error;
    }
  }

  #followSoon(): void {
    if (this.#mirror.isWaiting) void this.#follow();
    else if (!this.#isOver && this.#following === undefined)
      this.#cancelQuiet ??= this.#table.clock.after(quietMs, () => {
        this.#cancelQuiet = undefined;
        void this.#follow();
      });
  }

  /** Long-polls for a report with a change. */
  async #follow(): Promise<void> {
    if (this.#isOver || this.#following !== undefined || this.#mirror.session() === undefined) return;
    this.#following = new AbortController();
    const hasReport = await this.#fetch({ seen: '' }, this.#following.signal).then(
      () => true,
      () => false,
    );
    this.#following = undefined;
    // After an error, the next renewal fetches a report and tries again. If the error lasts, that renewal reports it.
    if (hasReport) this.#followSoon();
  }

  async #fetch(wait: Pick<SessionRequest, 'seen'>, signal: AbortSignal): Promise<void> {
    const request = { session: this.keeper.session, since: this.#mirror.cursor, ...wait };
    const { round, value } = await this.#table.report(request, signal);
    this.#format.allowsBatches = value.allowsBatches;
    for (const claim of this.#mirror.update(round, value)) {
      this.keeper.onChange(claim, this.#mirror);
      const place = this.#mirror.find(claim)?.place ?? 0;
      try {
        if (place > 0) this.#onPlaces.get(claim)?.(place);
      } catch {
        // The other claims must still learn of their changes.
      }
    }
  }
}
