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
 * The time for which an old process is assumed to exist without evidence, in milliseconds. It spans hosts, so it also expires if each
 * host is short-lived. A real process would have contacted a host, or taken the directory, by then.
 */
const assumptionMsMax = 10_000;

/**
 * The host's list of the processes that share its directory. Any of them may become the next host, so the log must not begin to use a
 * format or an entry type that one of them cannot read (H106).
 *
 * Each process describes what it can read in a file, its "card". The census passes that to the node as `standbys`. A process that already
 * cannot read the log limits nothing: the census marks it as unfit in the file `census.note`. Releases up to 0.4 write no card, so their
 * presence is inferred.
 *
 * Call `begin` once the directory is locked, and `follow` once the member has started. Then call `scan` periodically, and `greet` for
 * each new caller. Finish with `end`.
 */
export class Census implements Standbys {
  all: readonly Standby[] = [];
  /** Reads the folder again. Never rejects: after an error, the previous result stays valid. */
  readonly scan: () => Promise<void> = coalesced(() => this.#scan().catch(() => {}));
  /** Called once if a process of release 0.3 waits for the directory, but cannot apply the log. */
  onOutgrown: (() => void) | undefined;
  readonly #directory: string;
  readonly #ending = new AbortController();
  readonly #watch: ProcessWatch;
  readonly #listeners = new Set<() => void>();
  #lock = { olderWaiters: 0 };
  #node: PaxakosNode | undefined;
  #used: LogUsage = { formats: {}, entryTypes: [] };
  #result: CensusResult = { unfit: {}, cardless: { pids: [] } };
  /** Used to detect changes, both as JSON: the inputs when the listeners were last called, and the result that was last written to the file. */
  #lastSituation = '';
  #published = '';
  /**
   * Set at the first evidence of a process without a card. Until then, a process that waits for the lock and has not identified itself is
   * assumed to be slow, not old.
   */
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

  /** Loads the census of the previous host. It must resolve before the member sends any message to its peers. */
  async begin(lock: { readonly olderWaiters: number } = this.#lock): Promise<void> {
    this.#lock = lock;
    const reads = Promise.all([noticeIn(this.#directory), readCensus(this.#directory)]);
    const [notice, former] = await reads.catch(() => []);
    // If the previous host was too old to have a card, it wrote no census. Assume the oldest release for the waiting processes.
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

  /** From now on, checks the processes against the log of this member, which has started. */
  follow(node: PaxakosNode): void {
    this.#node = node;
  }

  /** Resolves once a new caller is in the census, and the result is written. `cardlessPid` is the caller's pid if its release writes no card. */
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
    // Keep the inherited data until the member has started, because waiting processes cannot contact the host before that.
    const cardless = this.#node === undefined ? this.#result.cardless : await this.#cardless(names);
    // Do not await this read. A node without a state may wait for a snapshot, and that must not block the callers of `greet`.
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
      // Skip the host: the member declares its own abilities, and its thread may have loaded a newer module than the card describes.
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

/** Returns `paused` if any of these processes is paused, which only Linux reveals. Otherwise returns whether any of them exists. */
async function conditionOf(pids: readonly number[]): Promise<CardlessObservation['inherited']> {
  const states = await Promise.all(pids.map((pid) => files.readText(`/proc/${pid}/status`).catch(() => '')));
  if (states.some((text) => /^State:\s+[Tt]/m.test(text))) return 'paused';
  return pids.length > 0 ? 'running' : 'gone';
}
