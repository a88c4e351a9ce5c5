import {
  type AnyLogEntry,
  type Decoration,
  type DecorationHost,
  defineDecoration,
  InvalidError,
} from '@paxakos/core/contracts';
import { never } from '@paxakos/core/plugin-kit';
import type { ClearEntry, LeaseSession, LeaseTable } from '@paxakos/leaser';
import {
  type CheckedReleaserOptions,
  checkedReleaser,
  checkedSetting,
  type ReleaserOptions,
  type SettingName,
  settingDefaults,
} from './releaser-options.ts';
import { SessionTimer } from './session-timer.ts';

/** The API of this decoration: `node.releaser`. */
export interface ReleaserApi {
  /** The number of lease sessions that this node has cleared since it started. Attempts that had no effect are not included. */
  readonly cleared: number;
}

/**
 * Creates a decoration that clears leases that were not extended in time. Add it to every node. All of a node's leases with the same
 * duration belong to one lease session, and are cleared together with one entry. The leader clears the sessions, and the other nodes clear
 * only those that the leader has missed.
 *
 * Each node measures the time with its own clock. It clears a session only if the duration of its leases has passed since the node
 * applied the last renewal. The session survives if another renewal is committed before the clearing entry.
 *
 * @returns The decoration. Its API is `node.releaser`.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 * @example
 * ```ts
 * const table = (state: Locks) => state.leases; // a LeaseTable
 * const node = await createNode(options).with(leaser({ table })).with(releaser({ table })).start();
 * ```
 */
export function releaser<S>(
  options: ReleaserOptions<S>,
  // biome-ignore lint/complexity/noBannedTypes: this decoration has no needs
): Decoration<'releaser', ReleaserApi, {}, ClearEntry> {
  const checked = checkedReleaser(options);
  return defineDecoration<ClearEntry>()({
    name: 'releaser',
    inert: { cleared: 0 },
    install: (host): ReleaserApi => new Releaser(host, checked),
  });
}

class Releaser implements ReleaserApi {
  readonly #host: DecorationHost<AnyLogEntry>;
  readonly #options: CheckedReleaserOptions;
  readonly #timer: SessionTimer;
  readonly #life: string;
  readonly #settings: Readonly<Record<SettingName, () => number>>;
  #plannedMs: number = settingDefaults.checkMs;
  #ids = 0;
  /** True from when an error in the `table` function is reported until the function next succeeds. */
  #isTableWrong = false;
  cleared = 0;

  constructor(host: DecorationHost<AnyLogEntry>, options: CheckedReleaserOptions) {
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
      this.#read((state) => this.#look(state, isInTime));
      return this.#plannedMs;
    });
  }

  /** If there is a state, calls `fn` immediately and reports its errors. */
  #read(fn: (state: unknown) => void): void {
    const guarded = (state: unknown): void => {
      try {
        fn(state);
        this.#isTableWrong = false;
      } catch (error) {
        // Reports only the first of several errors in a row.
        if (!this.#isTableWrong) this.#host.reportError('table', error);
        this.#isTableWrong = true;
      }
    };
    this.#host.node.read(guarded, { consistency: 'stale' }).catch(() => {});
  }

  #look(state: unknown, isInTime: boolean): void {
    const { node } = this.#host;
    this.#plannedMs = this.#settings.checkMs();
    const marginMs = this.#settings.marginMs();
    const staggerMs = this.#settings.staggerMs();
    const table: LeaseTable | undefined = this.#options.table(state);
    if (typeof table?.sessions !== 'function')
      throw new InvalidError('releaser.table()', table, 'it must return the LeaseTable of the state');
    const isLeading = node.status === 'leading';
    const behindMs = marginMs + (isLeading ? 0 : staggerMs * this.#turn());
    this.#timer.watch(table.sessions());
    // If this check is late or the node lags, the node may not have applied the latest renewals yet.
    if (!isInTime || node.status === 'lagging') return;
    for (const session of this.#timer.takeOverdue(behindMs, staggerMs)) void this.#clear(session, isLeading);
  }

  /** Returns the position of this node among the members, counted from 1. The nodes that do not lead take turns in this order. */
  #turn(): number {
    const { id, members } = this.#host.node;
    const place = members.all.findIndex((member) => member.id === id);
    return 1 + (place < 0 ? members.all.length : place);
  }

  async #clear({ session, renewal }: LeaseSession, isLeading: boolean): Promise<void> {
    this.#ids += 1;
    const id = `${this.#host.node.id}/${this.#life}/clear/${this.#ids}`;
    const entry: ClearEntry = { id, type: 'lease/clear', session, renewal };
    try {
      const commit = await this.#host.node.append(entry as AnyLogEntry, {
        leadership: isLeading ? 'require' : 'acquire',
        retry: never,
      });
      if ((await commit.applied()) === true) this.cleared += 1;
    } catch {
      // If the session is still there, a later check tries again.
    }
  }
}
