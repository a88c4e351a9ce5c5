import type { CoordNum, NodeId, RoundNum } from '@paxakos/core/contracts';
import type { GoverningCluster } from '@paxakos/core/internal';
import type { LeaderRange } from './leadership-view.ts';

/** The rounds that one node leads under one coordination number. The node that leads them is called the number's owner. */
interface Range {
  readonly number: CoordNum;
  from: RoundNum;
  /** The greatest round that the owner of the number was seen to lead; less than `from` if there was no such round. */
  through: RoundNum;
  /** True if the owner of the number leads no round after `through`. */
  isOver: boolean;
  at: number | undefined;
}

/**
 * The rounds that the owner of each coordination number leads. A range begins with the first round for which the number was seen,
 * and ends where the range of a greater number begins. Both the rounds and the numbers are therefore in ascending order.
 */
export class LeadershipRanges {
  readonly #rangesMax: number;
  #ranges: Range[] = [];

  constructor(rangesMax: number) {
    this.#rangesMax = rangesMax;
  }

  /** The first round of the last range; 0 if there is no range. */
  get lastFrom(): RoundNum {
    return this.#ranges.at(-1)?.from ?? 0;
  }

  /**
   * Records that the owner of a number leads from round `from` onwards, and was seen to lead up to `through`. Returns true if that changes
   * the leader of any round.
   */
  note(number: CoordNum, from: RoundNum, through: RoundNum, at: number | undefined): boolean {
    const known = this.#find(number);
    if (known === undefined) return this.#insert({ number, from, through, isOver: false, at });
    if (at !== undefined) known.at = at;
    const isLonger = known.isOver && through > known.through;
    known.through = Math.max(known.through, through);
    if (from >= known.from) return isLonger;
    known.from = from;
    this.#cut(this.#ranges.indexOf(known));
    return true;
  }

  /** Records that the owner of the number leads no round after `through`, unless the owner is later seen to lead one. */
  end(number: CoordNum, through: RoundNum): boolean {
    const known = this.#find(number);
    if (known === undefined || known.isOver) return false;
    known.isOver = true;
    known.through = Math.max(known.through, through);
    return true;
  }

  /** Forgets the leaders of all rounds up to `round`. A leader is kept only if it was seen to lead a later round. */
  forgetThrough(round: RoundNum): void {
    this.#ranges = this.#ranges.filter((range) => range.through > round);
    for (const range of this.#ranges) range.from = Math.max(range.from, round + 1);
  }

  /** Forgets candidates that were never seen to lead a round and are no longer members. Returns true if there were any. */
  forgetVoid(clusters: readonly GoverningCluster[]): boolean {
    if (!this.#ranges.some((range) => isVoid(range, clusters))) return false;
    this.#ranges = this.#ranges.filter((range) => !isVoid(range, clusters));
    return true;
  }

  /**
   * Returns the ranges in ascending order. `clusters` are the sets of voters of the open rounds: a range ends where its leader is no longer a member.
   */
  list(clusters: readonly GoverningCluster[]): LeaderRange[] {
    const list: LeaderRange[] = [];
    for (let index = 0; index < this.#ranges.length; index += 1) {
      const range = this.#ranges[index] as Range;
      const { number, from, at } = range;
      const to = this.#endOf(index, clusters);
      if (to >= from)
        list.push({
          leader: number.node,
          number,
          from,
          to: to === Number.POSITIVE_INFINITY ? undefined : to,
          lastDirectiveAt: at,
        });
    }
    return list;
  }

  leaderOf(round: RoundNum, clusters: readonly GoverningCluster[]): NodeId | undefined {
    for (let index = this.#ranges.length - 1; index >= 0; index -= 1) {
      const range = this.#ranges[index] as Range;
      if (range.from > round) continue;
      return round <= this.#endOf(index, clusters) ? range.number.node : undefined;
    }
    return undefined;
  }

  /** Returns the last round of the last range; infinite if no end is known, 0 if there is no range. */
  lastEnd(clusters: readonly GoverningCluster[]): RoundNum {
    return this.#ranges.length === 0 ? 0 : this.#endOf(this.#ranges.length - 1, clusters);
  }

  #endOf(index: number, clusters: readonly GoverningCluster[]): RoundNum {
    const { through, isOver, number } = this.#ranges[index] as Range;
    const limit = isOver ? through : Math.max(through, lastRoundOfMember(number.node, clusters));
    const next = this.#ranges[index + 1];
    return next === undefined ? limit : Math.min(limit, next.from - 1);
  }

  #find(number: CoordNum): Range | undefined {
    for (let index = this.#ranges.length - 1; index >= 0; index -= 1) {
      const range = this.#ranges[index] as Range;
      if (compareNumbers(range.number, number) === 0) return range;
    }
    return undefined;
  }

  #insert(range: Range): boolean {
    const above = this.#ranges.findIndex(({ number }) => compareNumbers(number, range.number) > 0);
    if (above >= 0 && (this.#ranges[above] as Range).from <= range.from) return false;
    const index = above < 0 ? this.#ranges.length : above;
    this.#ranges.splice(index, 0, range);
    this.#cut(index);
    return this.#ranges.length <= this.#rangesMax || this.#ranges.shift() !== range;
  }

  /** Removes the ranges of lower numbers that begin at or after the start of this range. `#endOf` shortens the remaining ones. */
  #cut(index: number): void {
    const { from } = this.#ranges[index] as Range;
    let first = index;
    while (first > 0 && (this.#ranges[first - 1] as Range).from >= from) first -= 1;
    this.#ranges.splice(first, index - first);
  }
}

/** Returns true if the owner of the number was never seen to lead, and is not a member for any round of the range. */
function isVoid({ number, from, through, isOver }: Range, clusters: readonly GoverningCluster[]): boolean {
  return !isOver && through < from && lastRoundOfMember(number.node, clusters) < from;
}

/** Returns the last round for which a node is a member; infinite if no end is known, 0 if the node is not a member. */
export function lastRoundOfMember(node: NodeId, clusters: readonly GoverningCluster[]): RoundNum {
  let end = Number.POSITIVE_INFINITY;
  for (let index = clusters.length - 1; index >= 0; index -= 1) {
    const { from, members } = clusters[index] as GoverningCluster;
    if (members.some(({ id }) => id === node)) return end;
    end = from - 1;
  }
  return clusters.length === 0 ? end : 0;
}

/** Compares two coordination numbers by counter, then by node, then by life. */
export function compareNumbers(a: CoordNum, b: CoordNum): number {
  if (a === b) return 0;
  if (a.counter !== b.counter) return a.counter - b.counter;
  if (a.node !== b.node) return a.node < b.node ? -1 : 1;
  if (a.life !== b.life) return a.life < b.life ? -1 : 1;
  return 0;
}
