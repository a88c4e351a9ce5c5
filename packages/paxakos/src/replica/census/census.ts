import { type LogUsage, usedBy } from '@paxakos/coordination';
import type { PaxakosNode, Standby, Standbys } from '@paxakos/core';
import { realTime } from '@paxakos/core/plugin-kit';
import { files, processExists, unlessShortage } from '@paxakos/storage-fs/shared';
import { coalesced } from '../coalesced.ts';
import { type Card, type Cardless, type CensusResult, censusName, readCensus } from '../folder/census-files.ts';
import { hasNote, writeNote } from '../folder/folder-notes.ts';
import { ProcessWatch } from '../folder/process-watch.ts';
import { folderOf, noticeIn } from '../folder/replicas-folder.ts';
import { cardlessStandby, isBeyondOldest, lackOf, standbyOf } from './abilities.ts';
import { type CardlessObservation, OldestRelease } from './oldest-release.ts';
import { processList } from './process-list.ts';

/**
 * For this many milliseconds, a host assumes without evidence that a process of an old release exists. A real process would have contacted a host,
 * or taken the directory, by then. The time continues across a change of host, so it also runs out if each host is short-lived.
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
  /**
   * Reads the processes' files in the folder `replicas` again, and updates the census. Never rejects: after an
   * error, the previous result stays valid.
   */
  readonly scan: () => Promise<void> = coalesced(() => this.#scan().catch(() => {}));
  /** Called once if a process of release 0.3 waits to take over the directory, although the log has outgrown what that release can apply. */
  onOutgrown: (() => void) | undefined;
  readonly #directory: string;
  readonly #ending = new AbortController();
  readonly #watch: ProcessWatch;
  readonly #listeners = new Set<() => void>();
  #lock = { olderWaiters: 0 };
  #node: PaxakosNode | undefined;
  #used: LogUsage = { formats: {}, entryTypes: [] };
  #result: CensusResult = { unfit: {}, cardless: { pids: [] } };
  /**
   * Two JSON texts that detect changes. `#lastSituation` has the inputs of the census when the listeners were last called. `#published` has the
   * result that was last written to the census file.
   */
  #lastSituation = '';
  #published = '';
  /**
   * Tracks the releases up to 0.4, whose processes write no card file. It is set at the first evidence of such a process. Until then, a process that
   * waits for the lock and has not identified itself is assumed to be slow, not old.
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

  /**
   * Loads the census of the previous host. It must resolve before the member sends any message to its peers. Rejects for a shortage of descriptors
   * or memory, because a process that the census has missed would hold no format back.
   */
  async begin(lock: { readonly olderWaiters: number } = this.#lock): Promise<void> {
    this.#lock = lock;
    const reads = Promise.all([noticeIn(this.#directory), readCensus(this.#directory)]);
    const [notice, former] = await reads.catch(unlessShortage([]));
    // A notice without `release` comes from a host of release 0.4 or older, which wrote no census. Nothing is then known about the processes that
    // wait for the directory, so assume the oldest release, 0.3.
    const isAfterCardless = notice !== undefined && notice.release === undefined;
    const { assumedSince = Date.now() } = (!isAfterCardless && former?.cardless) || {};
    const oldest = isAfterCardless ? '0.3' : former?.cardless.oldest;
    if (oldest !== undefined && Date.now() - assumedSince < assumptionMsMax) {
      this.#inherited = former?.cardless.pids ?? [];
      for (const pid of this.#inherited) this.#pids.add(pid);
      this.#oldest = new OldestRelease(oldest);
      this.#result = { unfit: {}, cardless: { pids: this.#inherited, oldest, assumedSince } };
    }
    await this.#scan().catch(unlessShortage(undefined));
  }

  /** Called once the member has started. From then on, each scan checks which processes can read this member's log. */
  follow(node: PaxakosNode): void {
    this.#node = node;
  }

  /**
   * Adds a process that has called the member for the first time to the census, and resolves once the census file is written. `cardlessPid` is the
   * pid of that process if its release is too old to write a card file.
   */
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
    // Until the member has started, keep what the previous host knew about processes of old releases, because they cannot contact this host yet.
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
      // Skip the host's own card. The member itself declares what it can read, and its thread may have loaded a newer module than the card describes.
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
    // Forget the pid of an old process if a card has the same pid: after the restart of a container, a new process may reuse that pid.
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
