import { StoppedError } from '@paxakos/core/contracts';
import { OpenCalls } from '@paxakos/core/internal';
import { whenAborted } from '@paxakos/core/plugin-kit';
import {
  checkedSignal,
  endOfCall,
  followRemote,
  outsideTransactions,
  type RecipeContext,
  type SignalOptions,
} from '../recipe/index.ts';
import { KeptEntry } from './kept-entry.ts';
import { nextReport } from './next-report.ts';
import type { OwnPresence, Presence, PresenceEntry } from './presence-api.ts';
import { checkedValue, claimValueOf, lockOf, randomKey } from './presence-claim.ts';
import { Roster } from './roster.ts';

/** The presence of a member or a client. */
export class LockPresence implements Presence {
  readonly #parts: RecipeContext;
  readonly #entries = new Set<KeptEntry>();

  constructor(parts: RecipeContext) {
    this.#parts = parts;
    new OpenCalls().limit<LockPresence>('presence', this, ['join', 'list']);
    outsideTransactions<LockPresence>('presence', this, ['join']);
    whenAborted(parts.stopping, () => void this.leaveAll());
  }

  async join<Value>(group: string, value?: Value, options: SignalOptions = {}): Promise<OwnPresence<Value>> {
    const { link, locks, random, stopping } = this.#parts;
    const name = lockOf('join', group);
    const published = claimValueOf(randomKey(random), 0, checkedValue('join', value));
    const signal = checkedSignal('join', options);
    const end = endOfCall(link, stopping);
    if (end.aborted) throw new StoppedError('join');
    const lock = await locks.take(name, { shared: true, value: published, ...(signal && { signal }) });
    if (end.aborted) {
      void lock.release();
      throw new StoppedError('join');
    }
    const entry = new KeptEntry(this.#parts, lock, published);
    this.#entries.add(entry);
    void entry.ended.then(() => this.#entries.delete(entry));
    return entry;
  }

  async list<Value>(group: string, options: SignalOptions = {}): Promise<readonly PresenceEntry<Value>[]> {
    checkedSignal('list', options);
    const roster = new Roster();
    roster.apply({ claims: await this.#parts.locks.holdersOf(lockOf('list', group), options) });
    return roster.entries as readonly PresenceEntry<Value>[];
  }

  watch<Value>(group: string, options: SignalOptions = {}): AsyncIterableIterator<readonly PresenceEntry<Value>[]> {
    const lock = lockOf('watch', group);
    const signal = checkedSignal('watch', options);
    const roster = new Roster();
    let cursor = '';
    const fetch = async (end: AbortSignal): Promise<readonly (readonly PresenceEntry<Value>[])[]> => {
      const report = await nextReport(this.#parts.link, lock, cursor, end);
      const isNews = roster.apply(report) || cursor === '';
      cursor = report.cursor;
      return isNews ? [roster.entries as readonly PresenceEntry<Value>[]] : [];
    };
    return followRemote(fetch, [signal, endOfCall(this.#parts.link, this.#parts.stopping)]);
  }

  /** Resolves once all entries of this process have left. */
  async leaveAll(): Promise<void> {
    await Promise.all(Array.from(this.#entries, (entry) => entry.leave()));
  }
}
