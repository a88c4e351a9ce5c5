import type { CoordNum, Entry, Proposal, RoundNum, RoundRange } from '../contracts/index.ts';
import type { EffectBuffer } from './effect-buffer.ts';
import { Fifo } from './fifo.ts';
import { invariant } from './invariant.ts';
import { RoundSet } from './round-set.ts';
import { sameBytes } from './same-bytes.ts';

/** The estimated overhead of a proposal in memory, in bytes. */
const proposalBytes = 64;

/** The maximum number of gaps in an event. */
const gapsMax = 1_024;

/** Keeps track of committed entries, and passes them on to be applied: each round once, in order and without gaps (rule P12). */
export class Learner {
  /** Every round up to this one is known to be committed. Never decreases. */
  committed: RoundNum = 0;
  /** All rounds that are known to be committed. */
  readonly known: RoundSet = new RoundSet();
  /** The committed proposals beyond the first gap. */
  readonly #ahead = new Map<RoundNum, Proposal>();
  /** The committed entries in memory, which still have to be applied or may be sent to peers. */
  readonly #recent = new Map<RoundNum, Proposal>();
  /** The rounds of the entries in `#recent`, in the order in which the entries came into memory. */
  readonly #recentRounds = new Fifo<RoundNum>();
  #recentBytes = 0;
  /** The next round to pass on to the state; `undefined` if there is no state. */
  #next: RoundNum | undefined = 1;
  /** True if the gaps may have changed since they were last reported. */
  #gapsChanged = false;
  /** The gaps that were last reported. */
  #gapsSeen: readonly RoundRange[] = [];
  readonly #recentBytesMax: number;

  constructor(recentBytesMax: number) {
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
    return Math.min(this.#recentRounds.first ?? Number.MAX_SAFE_INTEGER, this.committed + 1);
  }

  /** The greatest round that is known to be committed, even if there are gaps before it. */
  get greatest(): RoundNum {
    return this.known.last;
  }

  /** True if the entries that still have to be applied take too much memory. */
  get isFull(): boolean {
    return this.#recentBytes > this.#recentBytesMax;
  }

  knows(round: RoundNum): boolean {
    return round <= this.committed || this.#ahead.has(round);
  }

  /** Returns the committed proposal of a round if it is in memory. */
  recall(round: RoundNum): Proposal | undefined {
    return this.#recent.get(round) ?? this.#ahead.get(round);
  }

  /** Returns all committed proposals in memory for rounds after `round`, in order. */
  after(round: RoundNum): Proposal[] {
    const proposals = [...this.#recent.values(), ...this.#ahead.values()];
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
      if (this.#next !== undefined && round >= this.#next) this.#keep({ round, number, entry });
      return false;
    }
    this.#ahead.set(round, { round, number, entry });
    if (round !== this.known.last + 1) this.#gapsChanged = true;
    this.known.add(round);
    this.#advance();
    return true;
  }

  #advance(): void {
    for (;;) {
      const next = this.#ahead.get(this.committed + 1);
      if (next === undefined) return;
      this.#ahead.delete(next.round);
      this.committed = next.round;
      this.#keep(next);
    }
  }

  #keep(proposal: Proposal): void {
    this.#recent.set(proposal.round, proposal);
    this.#recentRounds.push(proposal.round);
    this.#recentBytes += proposal.entry.bytes.length + proposalBytes;
  }

  /** Removes the oldest entries from memory. Keeps the entries after the round `applied`, because they still have to be applied. */
  #prune(applied: RoundNum): void {
    while (this.#recentBytes > this.#recentBytesMax) {
      const round = this.#recentRounds.first as RoundNum;
      if (this.#next !== undefined && (round >= this.#next || round > applied)) return;
      const { entry } = this.#recent.get(round) as Proposal;
      this.#recent.delete(round);
      this.#recentRounds.shift();
      this.#recentBytes -= entry.bytes.length + proposalBytes;
    }
  }

  /** Continues with a state that contains all rounds up to `round`. */
  orient(round: RoundNum): void {
    this.#next = round + 1;
    if (round <= this.committed) return;
    this.committed = round;
    this.known.addThrough(round);
    this.#recent.clear();
    this.#recentRounds.clear();
    this.#recentBytes = 0;
    for (const ahead of this.#ahead.keys()) if (ahead <= round) this.#ahead.delete(ahead);
    this.#gapsChanged = true;
    this.#advance();
  }

  /** Stops passing on entries, because there is no state to apply them to. */
  disorient(): void {
    this.#next = undefined;
  }

  /**
   * Passes on the entries that can be applied, and returns them. An outdated node applies nothing. It keeps the entries on disk, and holds
   * them in memory only to serve peers.
   */
  flush(effects: EffectBuffer, applied: RoundNum, isOutdated = false): readonly Proposal[] {
    const proposals: Proposal[] = [];
    if (this.#next !== undefined && this.#next <= this.committed) {
      for (let next = this.#recent.get(this.#next); next !== undefined && next.round <= this.committed; ) {
        proposals.push(next);
        next = this.#recent.get(next.round + 1);
      }
      this.#next += proposals.length;
      if (proposals.length > 0 && !isOutdated) effects.apply(proposals);
    }
    if (this.#recentBytes > this.#recentBytesMax) this.#prune(isOutdated ? this.committed : applied);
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
    return {
      '#ahead': this.#ahead,
      '#recent': this.#recent,
      '#recentRounds': this.#recentRounds,
      '#recentBytes': this.#recentBytes,
      '#next': this.#next,
      '#gapsChanged': this.#gapsChanged,
      '#gapsSeen': this.#gapsSeen,
    };
  }
}
