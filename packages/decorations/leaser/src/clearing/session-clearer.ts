import type { AnyLogEntry } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { never } from '@paxakos/core/plugin-kit';
import { checkedTable, checkState, withState } from '../table/checked-table.ts';
import type { ClearEntry, LeaseSession } from '../table/lease-entry.ts';
import type { LeaseTable } from '../table/lease-table.ts';
import {
  type CheckedClearerOptions,
  type ClearerOptions,
  checkedClearer,
  checkedSetting,
  type SettingName,
  settingDefaults,
} from './clearer-options.ts';
import { SessionTimer } from './session-timer.ts';

/**
 * The lease tables that a `releaser` decoration watches. The `leaser` decoration clears no sessions in these tables, so that a node with both
 * decorations clears each session only once.
 */
const releasersTables: WeakSet<LeaseTable> = new WeakSet();

/**
 * Returns the `install` function of a decoration that only clears expired sessions. `@paxakos/releaser` is built on it.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 */
export function sessionClearer<S>(options: ClearerOptions<S>): (host: InternalHost) => { readonly cleared: number } {
  const checked = checkedClearer(options);
  return (host) => {
    checkState('releaser', checked.table, host);
    return new SessionClearer('releaser', host, checked);
  };
}

/** Clears the lease sessions that were not renewed in time, and the revoked claims that were not released in time. */
export class SessionClearer {
  readonly #decoration: 'leaser' | 'releaser';
  readonly #host: InternalHost;
  readonly #options: CheckedClearerOptions;
  readonly #timer: SessionTimer;
  readonly #life: string;
  readonly #settings: Readonly<Record<SettingName, () => number>>;
  #plannedMs: number = settingDefaults.checkMs;
  #ids = 0;
  /** True from when an error in the `table` function is reported until the function next succeeds. */
  #isTableWrong = false;
  /** The number of this clearer's appends that are in progress. */
  #inFlight = 0;
  #hasLastAppendFailed = false;
  #isAsking = false;
  cleared = 0;

  constructor(decoration: 'leaser' | 'releaser', host: InternalHost, options: CheckedClearerOptions) {
    this.#decoration = decoration;
    this.#host = host;
    this.#options = options;
    this.#timer = new SessionTimer(options.driftMax);
    const setting = (name: SettingName): (() => number) =>
      host.setting(name, options.settings[name], settingDefaults[name], (value) => checkedSetting(name, value));
    this.#settings = {
      checkMs: setting('checkMs'),
      marginMs: setting('marginMs'),
      staggerMs: setting('staggerMs'),
    };
    // A random id for each start of the node, so that the ids of entries are unique even after a restart.
    this.#life = [host.random(), host.random()].map((part) => Math.floor(part * 2 ** 32).toString(36)).join('');
    host.onEvent('install', () => this.#timer.reset());
    host.onEvent('eject', () => this.#timer.reset());
    host.poll(() => {
      const isInTime = this.#timer.step(host.clock.now(), this.#plannedMs);
      this.#check(isInTime);
      return this.#plannedMs;
    });
  }

  /** Checks the table for expired sessions, and clears them. If several checks in a row throw, only the first error is reported. */
  #check(isInTime: boolean): void {
    try {
      withState(this.#host, (state) => {
        this.#look(state, isInTime);
        this.#isTableWrong = false;
      });
    } catch (error) {
      if (!this.#isTableWrong) this.#host.reportError('table', error);
      this.#isTableWrong = true;
    }
  }

  #look(state: unknown, isInTime: boolean): void {
    const { node } = this.#host;
    this.#plannedMs = this.#settings.checkMs();
    const marginMs = this.#settings.marginMs();
    const staggerMs = this.#settings.staggerMs();
    const table = checkedTable(this.#decoration, this.#options.table, state);
    if (this.#decoration === 'releaser') releasersTables.add(table);
    else if (releasersTables.has(table)) return;
    const isLeading = node.status === 'leading';
    const behindMs = marginMs + (isLeading ? 0 : staggerMs * this.#rank());
    this.#timer.watch(table.expiring());
    if (this.#timer.needsMajority(marginMs, this.#plannedMs, 2 * this.#host.pace.roundTripMs)) this.#askMajority();
    // If this check is late or the node lags, the node may not have applied the latest renewals yet.
    if (!isInTime || node.status === 'lagging') return;
    // Wait until the earlier `lease/clear` entries have ended. While the log commits nothing, no renewal arrives, so all sessions become overdue.
    // Further entries would only add to the backlog.
    if (this.#inFlight > 0) return;
    const countMax = this.#hasLastAppendFailed ? 1 : Number.POSITIVE_INFINITY;
    for (const session of this.#timer.takeOverdue(behindMs, staggerMs, countMax)) void this.#clear(session, isLeading);
  }

  /**
   * Asks for a majority with a linearizable read, which adds nothing to the log. An entry would not do: a `lease/clear` that is appended during an
   * outage cannot be withdrawn, and commits before the renewals. After a failure, the next check asks again.
   */
  #askMajority(): void {
    if (this.#isAsking) return;
    this.#isAsking = true;
    const onEnd = (): void => {
      this.#isAsking = false;
    };
    this.#host.node.read(() => this.#timer.onMajority(), { consistency: 'linearizable' }).then(onEnd, onEnd);
  }

  /** Returns the position of this node among the members, counted from 1. The nodes that do not lead try to clear a session in this order. */
  #rank(): number {
    const { id, members } = this.#host.node;
    const index = members.all.findIndex((member) => member.id === id);
    return 1 + (index < 0 ? members.all.length : index);
  }

  async #clear({ session, renewal }: LeaseSession, isLeading: boolean): Promise<void> {
    this.#ids += 1;
    const id = `${this.#host.node.id}/${this.#life}/clear/${this.#ids}`;
    const entry: ClearEntry = { id, type: 'lease/clear', version: 1, session, renewal };
    this.#inFlight += 1;
    try {
      const commit = await this.#host.node.append(entry as AnyLogEntry, {
        leadership: isLeading ? 'require' : 'acquire',
        retry: never,
      });
      if ((await commit.applied()) === true) this.cleared += 1;
      this.#hasLastAppendFailed = false;
    } catch {
      // If the session is still there, a later check tries again.
      this.#hasLastAppendFailed = true;
    }
    this.#inFlight -= 1;
  }
}
