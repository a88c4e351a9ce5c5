import { type LogUsage, usedBy } from '@paxakos/coordination';
import type { PaxakosNode, Standby, Standbys } from '@paxakos/core';
import { realTime } from '@paxakos/core/plugin-kit';
import { files, processExists } from '@paxakos/storage-fs/shared';
import { coalesced } from '../coalesced.ts';
import { type Card, type Cardless, type CensusResult, censusName, readCensus } from '../folder/census-files.ts';
import { hasNote, writeNote } from '../folder/folder-notes.ts';
import { ProcessWatch } from '../folder/process-watch.ts';
import { folderOf, noticeIn } from '../folder/replicas-folder.ts';
import { cardlessStandby, isBeyondOldest, lackOf, standbyOf } from './abilities.ts';
import { type CardlessObservation, OldestRelease } from './oldest-release.ts';
import { processList } from './process-list.ts';

/**
 * A process that is only assumed stops counting after this many milliseconds, also if no host lives for long enough to miss it. By then, it
 * would have met a host, or taken the directory.
 */
const assumptionMsMax = 10_000;

/** A host's knowledge of the processes of its machine. It tells the member what they can read, and tells those that are unfit (H106). */
export class Census implements Standbys {
  all: readonly Standby[] = [];
  /** Looks at the folder again. Never rejects: after an error, the last findings hold. */
  readonly scan: () => Promise<void> = coalesced(() => this.#scan().catch(() => {}));
  /** Called once if 0.3 stands by for a log that it cannot apply. */
  onOutgrown: (() => void) | undefined;
  readonly #directory: string;
  readonly #ending = new AbortController();
  readonly #watch: ProcessWatch;
  readonly #listeners = new Set<() => void>();
  #lock = { olderWaiters: 0 };
  #node: PaxakosNode | undefined;
  #used: LogUsage = { formats: {}, entryTypes: [] };
  #result: CensusResult = { unfit: {}, cardless: { pids: [] } };
  /** The last situation of which the listeners know, and the last findings in the file, as JSON. */
  #lastSituation = '';
  #published = '';
  /** Exists once there is any sign of a process without a card. Until then, a waiter that has not spoken yet is merely slow. */
  #oldest: OldestRelease | undefined;
  readonly #pids = new Set<number>();
  #inherited: readonly number[] = [];

  constructor(directory: string) {
    this.#directory = directory;
    this.#watch = new ProcessWatch(directory, this.#ending.signal);
  }

  onChange(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Takes over what the former host knew. It must resolve before the member speaks to its peers. */
  async begin(lock: { readonly olderWaiters: number } = this.#lock): Promise<void> {
    this.#lock = lock;
    const reads = Promise.all([noticeIn(this.#directory), readCensus(this.#directory)]);
    const [notice, former] = await reads.catch(() => []);
    // A host without a card has kept no findings, so any release may have stood by.
    const isAfterCardless = notice !== undefined && notice.release === undefined;
    const { assumedSince = Date.now() } = (!isAfterCardless && former?.cardless) || {};
    const oldest = isAfterCardless ? '0.3' : former?.cardless.oldest;
    if (oldest !== undefined && Date.now() - assumedSince < assumptionMsMax) {
      this.#inherited = former?.cardless.pids ?? [];
      for (const pid of this.#inherited) this.#pids.add(pid);
      this.#oldest = new OldestRelease(oldest);
      this.#result = { unfit: {}, cardless: { pids: this.#inherited, oldest, assumedSince } };
    }
    await this.scan();
  }

  /** Begins to judge the processes by the log of a member that has started. */
  follow(node: PaxakosNode): void {
    this.#node = node;
  }

  /** Resolves once a new caller is counted, and its verdict is written. `cardlessPid` is its id if its release has no cards. */
  greet(cardlessPid: number | undefined): Promise<void> {
    if (cardlessPid !== undefined) {
      this.#pids.add(cardlessPid);
      this.#oldest ??= new OldestRelease(undefined);
    }
    return this.scan();
  }

  get cards(): readonly Card[] {
    return [...this.#watch.cards.values()];
  }

  /** True while a process of release 0.5 or an earlier one is known to run. */
  get hasOlder(): boolean {
    return this.#watch.hasOlder || this.#oldest?.seen !== undefined || [...this.#pids].some(processExists);
  }

  get processes(): readonly object[] {
    return processList(this.#watch.cards, this.#result);
  }

  end(): void {
    this.#ending.abort();
  }

  async #scan(): Promise<void> {
    if (this.#ending.signal.aborted) return;
    const names = await files.readdir(folderOf(this.#directory));
    await this.#watch.scan(names);
    // The waiters can reach a host only once it has read its log.
    const cardless = this.#node === undefined ? this.#result.cardless : await this.#cardless(names);
    // A node without a state may wait for one, and its callers must not wait with it.
    const note = (state: unknown): void => {
      this.#used = usedBy(state);
    };
    this.#node?.read(note, { consistency: 'stale' }).catch(() => {});
    if (this.#ending.signal.aborted) return;
    this.#classify(cardless);
    if (this.#oldest?.seen === '0.3' && isBeyondOldest(this.#used)) {
      this.onOutgrown?.();
      this.onOutgrown = undefined;
    }
    const copy = this.hasOlder ? this.#result : undefined;
    const text = JSON.stringify([this.#result, copy]);
    if (this.#node === undefined || (text === this.#published && hasNote(names, censusName, copy !== undefined)))
      return;
    await writeNote(folderOf(this.#directory), censusName, this.#result, copy);
    this.#published = text;
    for (const name of Object.keys(this.#result.unfit)) this.#watch.prompt(name);
  }

  #classify(cardless: Cardless): void {
    const situation = JSON.stringify([[...this.#watch.cards], cardless, this.#used]);
    if (situation === this.#lastSituation) return;
    this.#lastSituation = situation;
    const unfit: Record<string, string> = {};
    const all = [cardlessStandby(cardless, this.#used) ?? []].flat();
    for (const [name, card] of this.#watch.cards) {
      // The member speaks for its host, whose thread may have loaded a later module than the card describes.
      if (card.role === 'host') continue;
      const lack = lackOf(card, this.#used);
      if (lack !== undefined) unfit[name] = lack;
      else if (card.role !== 'unfit' && card.role !== 'failed') all.push(standbyOf(`process ${card.pid}`, card));
    }
    [this.all, this.#result] = [all, { unfit, cardless }];
    for (const listener of this.#listeners) listener();
  }

  async #cardless(names: readonly string[]): Promise<Cardless> {
    if (this.#oldest === undefined) return { pids: [] };
    const { cards } = this;
    // After the restart of a container, a new process may have the id of an old one.
    for (const { pid } of cards) this.#pids.delete(pid);
    for (const pid of this.#pids) if (!processExists(pid)) this.#pids.delete(pid);
    const heirSockets = this.#lock.olderWaiters === 0 ? 0 : await this.#watch.countHeirs(names);
    const heirs = Math.max(0, heirSockets - cards.filter(({ hasPlace }) => hasPlace).length);
    const inherited = await conditionOf(this.#inherited.filter((pid) => this.#pids.has(pid)));
    const oldest = this.#oldest.step({ waiters: this.#lock.olderWaiters, heirs, inherited }, realTime.now());
    const isAssumed = oldest !== undefined && this.#oldest.seen === undefined && this.#pids.size === 0;
    const assumedSince = isAssumed ? (this.#result.cardless.assumedSince ?? Date.now()) : undefined;
    return { pids: [...this.#pids], oldest, assumedSince };
  }
}

/** Only Linux tells that a process is paused. */
async function conditionOf(pids: readonly number[]): Promise<CardlessObservation['inherited']> {
  const states = await Promise.all(pids.map((pid) => files.readText(`/proc/${pid}/status`).catch(() => '')));
  if (states.some((text) => /^State:\s+[Tt]/m.test(text))) return 'paused';
  return pids.length > 0 ? 'running' : 'gone';
}
