import {
  type AnyLogEntry,
  type Commit,
  type DecorationHost,
  DisorientedError,
  type EventOfType,
  OutdatedError,
  type PaxakosEvent,
  type RoundNum,
  ShutDownError,
} from '@paxakos/core/contracts';
import { OutcomeSlot } from '@paxakos/core/plugin-kit';

/** An applied entry that an append was waiting for. */
export interface FoundEntry {
  readonly commit: Commit<unknown>;
  readonly entry: AnyLogEntry;
}

/**
 * Watches the entries that this node applies. If the entry of an append appears, the append succeeds, even if no answer arrives.
 * `applied()` resolves only when this node has applied the entry, so a later read on this node sees it. The class listens for events only
 * while it is waiting for an entry.
 */
export class Outcomes {
  readonly #host: DecorationHost;
  /** The callbacks for awaited entries, by entry id. */
  readonly #wanted = new Map<string, (found: FoundEntry) => void>();
  /** The commits of rounds that this node has not applied yet, by round. */
  readonly #commits = new Map<RoundNum, OutcomeSlot[]>();
  #unlisten: (() => void) | undefined;
  /** Set while this node is outdated. The node then applies nothing, so every outcome fails with this error. */
  #outdated: OutdatedError | undefined;

  constructor(host: DecorationHost) {
    this.#host = host;
    host.onEvent('eject', () => this.#failAll(new DisorientedError('unknown')));
    host.onEvent('install', ({ round }) => this.#failThrough(round));
    host.onEvent('outdated', ({ round, entryType }) => {
      this.#outdated = new OutdatedError('unknown', round, entryType);
      this.#failAll(this.#outdated);
    });
    host.onEvent('statusChange', ({ to }) => {
      if (to === 'stopped') this.#failAll(new ShutDownError('unknown'));
    });
  }

  /** Calls `found` for each entry with this id that is applied from now on. Returns a function that ends the watch. */
  watch(entryId: string, found: (found: FoundEntry) => void): () => void {
    // An id must be unique while its append is in progress. Otherwise, only the first append finds its entry.
    if (this.#wanted.has(entryId)) return () => {};
    this.#wanted.set(entryId, found);
    this.#listen();
    return () => {
      this.#wanted.delete(entryId);
      this.#unlistenIfIdle();
    };
  }

  /** Returns the commit of a round that a delegatee has reported. */
  commit(round: RoundNum): Commit<unknown> {
    const commit = new OutcomeSlot(round);
    const { node } = this.#host;
    if (node.status === 'stopped') commit.fail(new ShutDownError('unknown'));
    else if (node.status === 'disoriented') commit.fail(new DisorientedError('unknown'));
    else if (round <= node.round) commit.fail(new DisorientedError('unknown', true));
    else if (node.status === 'outdated' && this.#outdated !== undefined) commit.fail(this.#outdated);
    else {
      const commits = this.#commits.get(round);
      if (commits === undefined) this.#commits.set(round, [commit]);
      else commits.push(commit);
      this.#listen();
    }
    return commit;
  }

  #listen(): void {
    this.#unlisten ??= this.#host.node.on('apply', (event) => this.#onApply(event));
  }

  #unlistenIfIdle(): void {
    if (this.#wanted.size > 0 || this.#commits.size > 0) return;
    this.#unlisten?.();
    this.#unlisten = undefined;
  }

  #onApply({ entry, outcome, round }: EventOfType<PaxakosEvent<AnyLogEntry>, 'apply'>): void {
    const commits = this.#commits.get(round);
    if (commits !== undefined) {
      this.#commits.delete(round);
      for (const commit of commits) commit.fill(outcome);
      this.#unlistenIfIdle();
      // The entry belongs to the append that was waiting for this round, not to a later append with the same id.
      return;
    }
    if (entry === undefined) return;
    const found = this.#wanted.get(entry.id);
    if (found === undefined) return;
    const commit = new OutcomeSlot(round);
    commit.fill(outcome);
    found({ commit, entry });
  }

  #failThrough(round: RoundNum): void {
    for (const [at, commits] of this.#commits) {
      if (at > round) continue;
      this.#commits.delete(at);
      for (const commit of commits) commit.fail(new DisorientedError('unknown', true));
    }
    this.#unlistenIfIdle();
  }

  #failAll(error: Error): void {
    for (const commits of this.#commits.values()) for (const commit of commits) commit.fail(error);
    this.#commits.clear();
    this.#unlistenIfIdle();
  }
}
