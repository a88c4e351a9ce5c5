import type { NodeId, NodeInfo, RoundNum } from '@paxakos/core/contracts';
import { majorityOf } from '@paxakos/core/plugin-kit';
import type { EarlySnapshot, Epoch } from './early-node.ts';

/** Derives from the applied log who votes in which round, exactly as a node with the early format did. */
export class EarlyWindow {
  readonly #epochs: Epoch[];
  readonly #incarnations: Map<NodeId, string>;
  #reach: RoundNum;

  constructor({ epochs, incarnations, reach }: Omit<EarlySnapshot, 'round' | 'state'>) {
    this.#epochs = [...epochs];
    this.#incarnations = new Map(incarnations);
    this.#reach = reach;
  }

  /** The sets of voters for all rounds that may have been proposed after the last applied one. The first set votes in the next round. */
  get epochs(): readonly Epoch[] {
    return this.#epochs;
  }

  rejoin(node: NodeId, incarnation: string, replaces: string | undefined): void {
    if (this.#incarnations.get(node) === replaces) this.#incarnations.set(node, incarnation);
  }

  /** Called after each round, with the members and the concurrency that the state names. */
  advance(round: RoundNum, members: readonly NodeInfo[], concurrency: number): void {
    if (round + concurrency > this.#reach) {
      const voters = this.votersAmong(members);
      const last = this.#epochs.at(-1) as Epoch;
      const isSame = ({ id }: NodeInfo): boolean => last.incarnations.get(id) === this.#incarnations.get(id);
      if (voters.length !== last.members.length || !voters.every(isSame)) {
        const incarnations = new Map(voters.map(({ id }) => [id, this.#incarnations.get(id) as string]));
        this.#epochs.push({ from: this.#reach + 1, members: voters, incarnations });
      }
      this.#reach = round + concurrency;
    }
    while ((this.#epochs[1]?.from ?? Number.POSITIVE_INFINITY) <= round + 1) this.#epochs.shift();
  }

  /** Returns the voters: those of `members` that have ever started. If they are no majority of `members`, returns the previous voters instead. */
  votersAmong(members: readonly NodeInfo[]): readonly NodeInfo[] {
    const met = members.filter(({ id }) => this.#incarnations.has(id));
    return met.length >= majorityOf(members.length) ? met : (this.#epochs.at(-1) as Epoch).members;
  }
}
