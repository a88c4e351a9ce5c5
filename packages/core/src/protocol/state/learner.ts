import type { CoordNum, Proposal, RoundNum, RoundRange } from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import { NumberMap } from '../collections/number-map.ts';
import { RoundSet } from '../collections/round-set.ts';
import { invariant } from '../terms/invariant.ts';
import { sameBytes } from '../terms/same-bytes.ts';
import type { EffectBuffer } from './effect-buffer.ts';
import { proposalBytes, RecentEntries } from './recent-entries.ts';

/** The maximum number of gaps in an event. */
const gapsMax = 1_024;

/** Keeps track of committed entries, and passes them on to be applied: each round once, in order and without gaps (rule P12). */
export class Learner {
  /** Every round up to this one is known to be committed. Never decreases. */
  committed: RoundNum = 0;
  /** All rounds that are known to be committed. */
  readonly known: RoundSet = new RoundSet();
  /** The committed proposals beyond the first gap. */
  readonly #ahead = new NumberMap<Proposal>();
  /** The committed entries in memory, which still have to be applied or may be sent to peers. */
  readonly #recent: RecentEntries;
  /** The next round to pass on to the state; `undefined` if there is no state. */
  #next: RoundNum | undefined = 1;
  /** True if the gaps may have changed since they were last reported. */
  #gapsChanged = false;
  /** The gaps that were last reported. */
  #gapsSeen: readonly RoundRange[] = [];
  readonly #recentBytesMax: number;

  constructor(recentBytesMax: number, read: (bytes: Uint8Array) => Entry) {
    this.#recent = new RecentEntries(read);
    this.#recentBytesMax = recentBytesMax;
  }

  get disoriented(): boolean {
    return this.#next === undefined;
  }

  /** The first round whose entry this node needs and does not have in memory. */
  get missing(): RoundNum {
    return this.#next !== undefined && this.#next <= this.committed ? this.#next : this.committed + 1;
  }

  /** True if a round is known to be committed although an earlier one is not. */
  get hasGap(): boolean {
    return this.#ahead.size > 0;
  }

  /** The first round from which every committed entry is in memory. */
  get inMemoryFrom(): RoundNum {
    return Math.min(this.#recent.first ?? Number.MAX_SAFE_INTEGER, this.committed + 1);
  }

  /** The greatest round that is known to be committed, even if there are gaps before it. */
  get greatest(): RoundNum {
    return this.known.last;
  }

  /** True if the entries that still have to be applied take too much memory. */
  get isFull(): boolean {
    return this.#recent.bytes > this.#recentBytesMax;
  }

  knows(round: RoundNum): boolean {
    return round <= this.committed || this.#ahead.has(round);
  }

  /** Returns the committed proposal of a round if it is in memory. */
  recall(round: RoundNum): Proposal | undefined {
    return round <= this.committed ? this.#recent.get(round) : this.#ahead.get(round);
  }

  /** Returns all committed proposals in memory for rounds after `round`, in order. */
  after(round: RoundNum): Proposal[] {
    const proposals = [...this.#recent.after(round), ...this.#ahead.values()];
    return proposals.filter((proposal) => proposal.round > round).sort((a, b) => a.round - b.round);
  }

  /** Returns whether a different entry is known to be committed in this round. */
  contradicts(round: RoundNum, entry: Entry): boolean {
    const known = this.recall(round);
    return known !== undefined && !sameBytes(known.entry.bytes, entry.bytes);
  }

  /** Records a committed entry. Returns true unless the round was already known to be committed. */
  learn(round: RoundNum, number: CoordNum, entry: Entry): boolean {
    const known = this.recall(round);
    if (known !== undefined) {
      invariant(!this.contradicts(round, entry), 'a committed entry never changes');
      return false;
    }
    if (round <= this.committed) {
      if (this.#next !== undefined && round >= this.#next) this.#recent.add({ round, number, entry });
      return false;
    }
    if (round !== this.known.last + 1) this.#gapsChanged = true;
    this.known.add(round);
    if (round === this.committed + 1) this.#advance({ round, number, entry });
    else this.#ahead.set(round, { round, number, entry });
    return true;
  }

  /** Advances `committed` to the round of `first`, and then through all consecutive rounds in `#ahead`, which were waiting behind the gap. */
  #advance(first: Proposal | undefined): void {
    for (let next = first; next !== undefined; next = this.#ahead.take(this.committed + 1)) {
      this.committed = next.round;
      this.#recent.add(next);
    }
  }

  /** Continues from a state that contains all rounds up to `round`, such as that of a snapshot. The next entry to apply is that of `round + 1`. */
  orient(round: RoundNum): void {
    this.#next = round + 1;
    if (round <= this.committed) return;
    this.committed = round;
    this.known.add(0, round);
    this.#recent.clear();
    for (const ahead of this.#ahead.values()) if (ahead.round <= round) this.#ahead.take(ahead.round);
    this.#gapsChanged = true;
    this.#advance(this.#ahead.take(round + 1));
  }

  /** Stops passing on entries, because there is no state to apply them to. */
  disorient(): void {
    this.#next = undefined;
  }

  /**
   * Emits an `apply` effect for the committed entries that are next in order, and returns them. For an outdated node, whose code cannot handle an
   * entry, it only returns them. That node keeps the entries on disk, and holds them in memory only to serve peers.
   */
  flush(effects: EffectBuffer, applied: RoundNum, isOutdated = false): readonly Proposal[] {
    const proposals: Proposal[] = [];
    if (this.#next !== undefined && this.#next <= this.committed) {
      for (let next = this.#recent.get(this.#next); next !== undefined;) {
        proposals.push(next);
        next = next.round < this.committed ? this.#recent.get(next.round + 1) : undefined;
      }
      this.#next += proposals.length;
      if (proposals.length > 0 && !isOutdated) effects.apply(proposals);
    }
    // `shrink` may drop or compact only the entries up to `done`, because later ones still have to be applied.
    const done =
      this.#next === undefined ? this.committed : Math.min(this.#next - 1, isOutdated ? this.committed : applied);
    this.#recent.shrink(this.#recentBytesMax, done);
    return proposals;
  }

  /** Emits the gaps if they have changed. */
  reportGaps(effects: EffectBuffer): void {
    if (!this.#gapsChanged) return;
    this.#gapsChanged = false;
    const gaps = this.known.gaps(gapsMax);
    const seen = this.#gapsSeen;
    const isSame = ({ from, to }: RoundRange, index: number): boolean =>
      seen[index]?.from === from && seen[index]?.to === to;
    if (gaps.length === seen.length && gaps.every(isSame)) return;
    this.#gapsSeen = gaps;
    effects.emit({ type: 'gaps', gaps });
  }

  /**
   * Returns consecutive committed entries in memory, from the round `from` up to `to`. They total at most `bytesMax` bytes, except that the
   * first entry is always returned if it is in memory.
   */
  slice(from: RoundNum, to: RoundNum, bytesMax: number): Proposal[] {
    const slice: Proposal[] = [];
    let bytes = 0;
    for (let round = from; round <= to; round += 1) {
      const proposal = this.recall(round);
      if (proposal === undefined) break;
      bytes += proposal.entry.bytes.length + proposalBytes;
      if (slice.length > 0 && bytes > bytesMax) break;
      slice.push(proposal);
    }
    return slice;
  }

  privateFields(): object {
    return [this.#ahead, this.#recent, this.#next, this.#gapsChanged, { gapsSeen: this.#gapsSeen }];
  }
}
