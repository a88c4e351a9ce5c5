import type { CoordNum, Proposal, RoundNum } from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import { NumberMap } from '../collections/number-map.ts';
import { compareCoordNums, greaterCoordNum, sameCoordNum } from '../terms/coord-num.ts';
import type { AcceptRecord, DurableRecord, PromiseRecord } from '../terms/durable-record.ts';
import { invariant } from '../terms/invariant.ts';
import { sameBytes } from '../terms/same-bytes.ts';

/** A slice of the accepted proposals, with none missing up to round `through`. */
export interface AcceptedSlice {
  readonly accepted: readonly Proposal[];
  readonly through: RoundNum;
}

/**
 * The promises and accepted proposals of this node (Paxos Made Simple, section 2.2). A promise holds for all rounds, so a message
 * with a lower coordination number is refused in every round.
 */
export class Acceptor {
  #promised: CoordNum | undefined;
  #greatest: CoordNum | undefined;
  readonly #accepted = new NumberMap<Proposal>();
  #bytes = 0;
  #last: RoundNum = 0;

  get promised(): CoordNum | undefined {
    return this.#promised;
  }

  /** The greatest coordination number that this node has seen, whether or not it has promised the number. */
  get greatest(): CoordNum | undefined {
    return this.#greatest;
  }

  /** Accepted proposals in round order. */
  get accepted(): readonly Proposal[] {
    return this.#accepted.values();
  }

  /** The total size of the accepted entries that are still kept, in bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  /** The greatest round in which this node has accepted a proposal, even if it no longer keeps the proposal; 0 before the first one. */
  get last(): RoundNum {
    return this.#last;
  }

  #keep(proposal: Proposal): void {
    this.#drop(proposal.round);
    this.#last = Math.max(this.#last, proposal.round);
    this.#accepted.set(proposal.round, proposal);
    this.#bytes += proposal.entry.bytes.length;
  }

  #drop(round: RoundNum): void {
    this.#bytes -= this.#accepted.take(round)?.entry.bytes.length ?? 0;
  }

  acceptedIn(round: RoundNum): Proposal | undefined {
    return this.#accepted.get(round);
  }

  observe(number: CoordNum): void {
    this.#greatest = greaterCoordNum(this.#greatest, number);
  }

  /** Returns whether a message under this number must be refused (rule P2). */
  refuses(number: CoordNum): boolean {
    return this.#promised !== undefined && compareCoordNums(number, this.#promised) < 0;
  }

  /** Promises a coordination number. Returns the record to persist, or `undefined` if the number was already promised. */
  promise(number: CoordNum): PromiseRecord | undefined {
    if (sameCoordNum(number, this.#promised)) return undefined;
    this.#raise(number);
    return { type: 'promise', number };
  }

  #raise(number: CoordNum): void {
    invariant(!this.refuses(number), 'P2: a promised number never decreases');
    this.#promised = number;
    this.observe(number);
  }

  /**
   * Returns whether a different entry was accepted in this round under the same number. If so, the proposer is at fault (rule P4).
   */
  contradicts(round: RoundNum, number: CoordNum, entry: Entry): boolean {
    const held = this.#accepted.get(round);
    return held !== undefined && sameCoordNum(held.number, number) && !sameBytes(held.entry.bytes, entry.bytes);
  }

  holds(round: RoundNum, number: CoordNum): boolean {
    return sameCoordNum(this.#accepted.get(round)?.number, number);
  }

  /** Accepts entries for consecutive rounds, starting at `from`. Returns the record to persist. */
  accept(number: CoordNum, from: RoundNum, entries: readonly Entry[]): AcceptRecord {
    this.#raise(number);
    for (let index = 0; index < entries.length; index += 1) {
      const round = from + index;
      this.#keep({ round, number, entry: entries[index] as Entry });
    }
    return { type: 'accept', number, from, entries };
  }

  /**
   * Returns the accepted proposals from the round `from` on, with at most `bytesMax` bytes of entries, but at least one proposal.
   */
  report(from: RoundNum, bytesMax: number): AcceptedSlice {
    const accepted: Proposal[] = [];
    let bytes = 0;
    for (const proposal of this.accepted) {
      if (proposal.round < from) continue;
      bytes += proposal.entry.bytes.length;
      if (accepted.length > 0 && bytes > bytesMax) return { accepted, through: proposal.round - 1 };
      accepted.push(proposal);
    }
    return { accepted, through: Number.MAX_SAFE_INTEGER };
  }

  /**
   * Drops the accepted proposals for the rounds after `after`, up to and including `through`. These rounds are committed, so the
   * proposals are no longer needed.
   */
  forgetThrough(after: RoundNum, through: RoundNum): void {
    if (through - after > this.#accepted.size) {
      for (const { round } of this.#accepted.values()) if (round <= through) this.#drop(round);
      return;
    }
    for (let round = after + 1; round <= through; round += 1) this.#drop(round);
  }

  /** Replays a durable record. Skips accepted entries up to round `committed`. */
  replay(record: DurableRecord, committed: RoundNum): void {
    if (record.type === 'promise' && !this.refuses(record.number)) this.#raise(record.number);
    if (record.type !== 'accept') return;
    const { number, from, entries } = record;
    this.#raise(number);
    for (let index = Math.max(0, committed + 1 - from); index < entries.length; index += 1) {
      this.#keep({ round: from + index, number, entry: entries[index] as Entry });
    }
  }

  /** Restores the acceptor from a snapshot of the same incarnation. */
  restore(promised: CoordNum | undefined, greatest: CoordNum | undefined, accepted: readonly Proposal[]): void {
    if (promised !== undefined) this.#raise(promised);
    if (greatest !== undefined) this.observe(greatest);
    for (const proposal of accepted) this.#keep(proposal);
  }

  privateFields(): object {
    return [this.#promised, this.#greatest, this.#accepted, this.#bytes, this.#last];
  }
}
