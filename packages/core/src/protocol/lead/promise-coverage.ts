import type { NodeId, RoundNum } from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import { countVotes, spareVotes } from '../terms/quorum.ts';
import type { Epoch } from '../terms/snapshot-image.ts';

interface CoveredRange {
  readonly node: NodeId;
  readonly incarnation: IncarnationId;
  readonly from: RoundNum;
  readonly through: RoundNum;
}

/**
 * The rounds that the promises of each voter cover, for one coordination number. In these rounds, the voter has reported every
 * proposal that it had accepted.
 */
export class PromiseCoverage {
  /** The ranges of a single voter neither overlap nor touch. */
  #ranges: CoveredRange[] = [];

  /** Records a promise for the rounds from `from` to `through`. */
  add(node: NodeId, incarnation: IncarnationId, from: RoundNum, through: RoundNum): void {
    const others: CoveredRange[] = [];
    let first = from;
    let last = through;
    for (const range of this.#ranges) {
      const isOwn = range.node === node && range.incarnation === incarnation;
      if (isOwn && range.from <= through + 1 && range.through >= from - 1) {
        first = Math.min(first, range.from);
        last = Math.max(last, range.through);
      } else {
        others.push(range);
      }
    }
    this.#ranges = [...others, { node, incarnation, from: first, through: last }];
  }

  /** Returns true if this voter has promised the number for any round. */
  has(node: NodeId, incarnation: IncarnationId): boolean {
    return this.#ranges.some((range) => range.node === node && range.incarnation === incarnation);
  }

  /** Returns true if a promise of this voter covers the round. */
  covers(node: NodeId, incarnation: IncarnationId, round: RoundNum): boolean {
    return this.firstUncovered(node, incarnation, round) > round;
  }

  /** Returns true if a majority of this specific epoch's voters has promised the number for the round (rule P5). */
  holds(epoch: Epoch, round: RoundNum): boolean {
    return spareVotes(epoch, (node, voter) => this.covers(node, voter, round)) >= 0;
  }

  /** Counts the voters of the epoch whose promises cover the round, except those in `except`. */
  votes(epoch: Epoch, round: RoundNum, except?: ReadonlySet<IncarnationId>): number {
    return countVotes(epoch, (node, voter) => except?.has(voter) !== true && this.covers(node, voter, round));
  }

  /** Returns the last round up to `to` for which a majority of `epoch` covers all rounds from `round` on. */
  heldThrough(epoch: Epoch, round: RoundNum, to: RoundNum): RoundNum {
    let held = round - 1;
    while (held < to && this.holds(epoch, held + 1)) {
      let next = to;
      for (const { from, through } of this.#ranges) {
        if (from > held + 1) next = Math.min(next, from - 1);
        if (through >= held + 1) next = Math.min(next, through);
      }
      held = next;
    }
    return held;
  }

  /** Returns the first round from `round` on that this voter does not cover. */
  firstUncovered(node: NodeId, incarnation: IncarnationId, round: RoundNum): RoundNum {
    for (const range of this.#ranges)
      if (range.node === node && range.incarnation === incarnation && range.from <= round && round <= range.through)
        return range.through + 1;
    return round;
  }

  privateFields(): object {
    return { ranges: this.#ranges };
  }
}
