import { AbortedError, type AnyLogEntry, type Commit, type Random, StoppedError } from '@paxakos/core/contracts';
import { checkedMs, endWithin, randomId } from '@paxakos/core/plugin-kit';
import type { Lease } from '../lease.ts';
import { checkedLeaseNames, driftMaxDefault, durationMsDefault, type TakeLeaseOptions } from '../leaser-options.ts';
import { claimRequest } from '../session/claim-request.ts';
import { leaseEnds } from '../session/lease-end.ts';
import type { LeaseCaller } from '../session/lease-handle.ts';
import { MajorityWatch } from '../session/majority-watch.ts';
import type { SessionKeeper } from '../session/session-keeper.ts';
import type { Lag } from '../session/session-stall.ts';
import { StopGrace } from '../session/stop-grace.ts';
import { checkedLabel, labelNote, lifeNote, sessionNote } from '../table/claim-notes.ts';
import { type RemoteFormat, RemoteSession, type RemoteTable } from './remote-session.ts';
import { placeMark } from './session-report.ts';

/** The longest time that `close` waits until the leases are handed over, in milliseconds. */
const closeMsMax = 5_000;

/** Takes leases for a process that is not a member and has no lease table. The members must use the default `driftMax`. */
export class RemoteLeaser {
  readonly #table: RemoteTable;
  readonly #durationMs: number;
  readonly #life: string;
  readonly #note: string;
  readonly #grace: StopGrace;
  readonly #majority: MajorityWatch;
  readonly #lag: Lag = {};
  readonly #format: RemoteFormat = { allowsBatches: false };
  /** The `lease/end` appends that are in flight. */
  readonly #ending = new Set<Promise<unknown>>();
  readonly #lifeNote: string;
  /** The sessions, keyed by duration and id suffix. */
  readonly #sessions = new Map<string, RemoteSession>();
  #ids = 0;

  /**
   * `lifeMark` identifies this process in the ids of its sessions, and must contain no slash. A member that can prove that this process is dead uses
   * the mark to free its leases.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) if `durationMs` or `label` is invalid.
   */
  constructor(
    table: RemoteTable,
    random: Random,
    durationMs: number = durationMsDefault,
    label?: string,
    lifeMark?: string,
  ) {
    this.#lifeNote = lifeMark === undefined ? '' : lifeNote(lifeMark);
    this.#table = { ...table, append: (entry, signal) => this.#noted(entry, table.append(entry, signal)) };
    this.#durationMs = checkedMs('locks.durationMs', durationMs);
    this.#grace = new StopGrace(table.clock);
    this.#life = randomId(random);
    this.#note = label === undefined ? '' : labelNote(checkedLabel('locks.label', label));
    this.#majority = new MajorityWatch(
      table.clock,
      async (waitMs, signal) => table.hasMajority?.(waitMs, signal) ?? true,
      () => table.roundTripMs?.() ?? 0,
    );
  }

  /** Takes a lease as `node.leaser.takeLease` does. */
  async takeLease(
    name: string | readonly string[],
    options: TakeLeaseOptions = {},
    caller?: LeaseCaller,
  ): Promise<Lease> {
    const names = checkedLeaseNames(name, options, caller?.call);
    if (!this.#grace.admits(caller)) throw new StoppedError(caller?.call ?? 'takeLease');
    if (options.signal?.aborted) throw new AbortedError('none', options.signal.reason);
    const { durationMs = this.#durationMs } = options;
    const suffix = options.outlivesProcess ? '' : this.#lifeNote;
    const session = this.#sessions.get(durationMs + suffix) ?? this.#begin(durationMs, suffix);
    const claim = this.#nextId() + labelNote(options.label) + (options.onPlace === undefined ? '' : placeMark);
    return session.take(claimRequest(names, claim, options), options, caller);
  }

  #begin(durationMs: number, suffix: string): RemoteSession {
    const parts = {
      driftMax: driftMaxDefault,
      majority: this.#majority,
      lag: this.#lag,
      isStopping: () => this.#grace.isOver,
      nextId: () => this.#nextId(),
      onEnd: () => void this.#sessions.delete(durationMs + suffix),
    };
    const id = this.#nextId() + sessionNote(this.#note, this.#table.clock) + suffix;
    const session = new RemoteSession(this.#table, this.#format, durationMs, parts, id);
    this.#sessions.set(durationMs + suffix, session);
    return session;
  }

  get #keepers(): readonly SessionKeeper[] {
    return Array.from(this.#sessions.values(), ({ keeper }) => keeper);
  }

  /**
   * Ends all leases and waiting calls. Waits for the holders, and then for up to 5 s until the claims of those that have finished are removed.
   * Resolves to false if a claim may still be in the table.
   */
  async close(): Promise<boolean> {
    await this.#grace.run(() => this.#keepers, leaseEnds.clientStops);
    const limit = new AbortController();
    const isUnfinished = this.#keepers.some(({ holding }) => holding.length > 0);
    for (const keeper of this.#keepers) {
      const entry = { id: this.#nextId(), type: 'lease/end', version: 1, session: keeper.session } as const;
      keeper.close(
        leaseEnds.clientStops,
        new StoppedError('takeLease'),
        () => void this.#table.append(entry, limit.signal),
      );
    }
    const ends = Promise.allSettled(this.#ending);
    const isInTime = await endWithin(this.#table.clock, closeMsMax, ends);
    limit.abort();
    return !isUnfinished && isInTime && (await ends).every(({ status }) => status === 'fulfilled');
  }

  /** Ends all leases, and rejects the waiting calls with `error`, because the table can no longer be used. Later calls begin anew. */
  abandon(error: unknown): void {
    this.#format.allowsBatches = false;
    const end = { why: 'the client has lost its cluster', remedy: 'Take it again', isPassing: true, cause: error };
    for (const keeper of this.#keepers) keeper.close({ reason: 'lost', ...end }, error);
  }

  #noted(entry: AnyLogEntry, commit: Promise<Commit<unknown>>): Promise<Commit<unknown>> {
    if (entry.type !== 'lease/end') return commit;
    const forget = (): void => void this.#ending.delete(commit);
    this.#ending.add(commit);
    commit.then(forget, forget);
    return commit;
  }

  #nextId(): string {
    this.#ids += 1;
    // Members accept a session or a claim only from the process that its id names.
    return `${this.#table.id}/${this.#life}/${this.#ids}`;
  }
}
