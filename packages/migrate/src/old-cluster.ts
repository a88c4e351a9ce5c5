import { InvalidError, type RoundNum, StorageError } from '@paxakos/core/contracts';
import { showText } from '@paxakos/settings';
import {
  compareNumbers,
  type EarlyNode,
  type EarlySnapshot,
  type Epoch,
  type Founding,
  type Vote,
} from './early-node.ts';

/**
 * The entry that the migration applies in a round. `entry` is undefined if no directory has one. `isRecorded` is true if a directory records its
 * commit.
 */
export interface Choice {
  readonly entry: Uint8Array | undefined;
  readonly isRecorded: boolean;
}

/**
 * The directories of the old cluster. The migration reads the votes in them as a new Paxos leader reads the promises of the voters, to find every
 * entry that may be committed (rule P5).
 */
export class OldCluster {
  readonly name: string;
  readonly founding: Founding;
  /**
   * The latest snapshot in any directory. No directory has compacted a later round, so each still has all its votes for the rounds after this
   * snapshot.
   */
  readonly snapshot: EarlySnapshot | undefined;
  /** The last round of which any directory has an entry, or 0. */
  readonly lastRound: RoundNum = 0;
  readonly #nodes: readonly EarlyNode[];
  /**
   * All nodes, including those that never learned of the cluster's founding. Such a node has never voted, so it counts as a voter that has accepted
   * nothing.
   */
  readonly #witnesses: readonly EarlyNode[];
  readonly #covered = new Set<Epoch>();

  /** Throws if the directories belong to several clusters, or to none. */
  constructor(nodes: readonly EarlyNode[]) {
    const first = nodes.find(({ founding }) => founding !== undefined);
    if (first?.founding === undefined)
      throw new InvalidError(
        'from',
        nodes,
        'pass the directories of all nodes',
        'has no directory of an existing cluster',
      );
    this.name = first.cluster;
    this.founding = first.founding;
    this.#witnesses = nodes;
    this.#nodes = nodes.filter(({ founding }) => founding !== undefined);
    for (const node of this.#nodes) {
      if (identityOf(node) !== identityOf(first))
        throw new StorageError(
          'PAXAKOS_STORAGE_FOREIGN',
          `${first.directory} and ${node.directory} belong to different clusters: migrate one cluster at a time`,
        );
      if ((node.snapshot?.round ?? -1) > (this.snapshot?.round ?? -1)) this.snapshot = node.snapshot;
      for (const rounds of [node.accepted, node.committed])
        for (const round of rounds.keys()) this.lastRound = Math.max(this.lastRound, round);
    }
  }

  /**
   * Returns the entry of a round: the one whose commit a directory records, or else the accepted entry with the highest number. If the old cluster
   * committed any entry in this round, the result is that entry.
   */
  choose(round: RoundNum, epoch: Epoch): Choice {
    let committed: Uint8Array | undefined;
    let highest: Vote | undefined;
    for (const node of this.#nodes) {
      const [entry, vote] = [node.committed.get(round), node.accepted.get(round)];
      if (entry !== undefined && committed !== undefined && Buffer.compare(entry, committed) !== 0) {
        const message = `${node.directory} and another directory have committed different entries in round ${round}: pass only the directories with which the cluster ran last`;
        throw new StorageError('PAXAKOS_STORAGE_CORRUPT', message);
      }
      committed ??= entry;
      if (vote !== undefined && (highest === undefined || compareNumbers(vote.number, highest.number) > 0))
        highest = vote;
    }
    if (committed !== undefined) return { entry: committed, isRecorded: true };
    this.checkCovered(round, epoch);
    return { entry: highest?.entry, isRecorded: false };
  }

  /**
   * Throws if the voters of `epoch` whose directories are missing form a majority. They could have committed entries that none of the given
   * directories contains.
   */
  checkCovered(round: RoundNum, epoch: Epoch): void {
    if (this.#covered.has(epoch)) return;
    const voters = epoch.members.map(({ id }) => id);
    const given = (id: string): readonly EarlyNode[] => this.#witnesses.filter((node) => node.id === id);
    const missing = voters.filter(
      (id) => !given(id).some(({ incarnation }) => incarnation === epoch.incarnations.get(id)),
    );
    const needed = missing.length - Math.floor(voters.length / 2);
    if (needed <= 0) return void this.#covered.add(epoch);
    const list = (ids: readonly string[]): string => ids.map((id) => showText(id)).join(', ');
    const stale = missing
      .flatMap(given)
      .map(({ directory }) => `; ${directory} does not count, because its node voted with another disk`);
    const problem = `is not enough: ${list(missing)} are a majority of the voters ${list(voters)}, and may have committed entries from round ${round} on`;
    throw new InvalidError(
      'from',
      undefined,
      `add the directories of at least ${needed} of them${stale.join('')}`,
      problem,
    );
  }
}

/** Returns a text that identifies a node's cluster: its name, and the incarnations of its founders, which are random ids. */
function identityOf({ cluster, founding }: EarlyNode): string {
  return JSON.stringify([cluster, [...(founding?.incarnations.values() ?? [])].sort()]);
}
