import type { CoordNum, Proposal, RoundNum } from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import { Fifo } from '../collections/fifo.ts';
import { NumberMap } from '../collections/number-map.ts';
import { sameCoordNum } from '../terms/coord-num.ts';

/** The estimated overhead of a proposal in memory, in bytes. */
export const proposalBytes = 64;

/**
 * The limits of a pack, which is a byte array that holds several entries: their number, and their total size in bytes. A
 * larger entry gets its own pack.
 */
const packEntriesMax = 256;
const packBytesMax = 64 * 1_024;

/** The entries of consecutive rounds, concatenated in one byte array. */
interface Pack {
  readonly from: RoundNum;
  readonly number: CoordNum;
  readonly bytes: Uint8Array;
  /** The offset at which each entry ends. */
  readonly ends: readonly number[];
}

/**
 * The committed entries in memory, in the order in which they were added. Applied entries are packed into shared byte arrays. Otherwise, each
 * entry would keep four objects alive, which the garbage collector would copy twice, and then visit in each full collection.
 */
export class RecentEntries {
  /** The memory that the entries take. */
  bytes = 0;
  readonly #read: (bytes: Uint8Array) => Entry;
  readonly #packs: Pack[] = [];
  /** The pack that was read last. `get` tries it first, because a peer that catches up reads one round after another. */
  #lastRead: Pack | undefined;
  readonly #loose = new Fifo<Proposal>();
  readonly #byRound = new NumberMap<Proposal>();

  /** `read` turns the bytes of an entry back into the entry. */
  constructor(read: (bytes: Uint8Array) => Entry) {
    this.#read = read;
  }

  /** The round of the oldest entry. */
  get first(): RoundNum | undefined {
    return this.#packs[0]?.from ?? this.#loose.first?.round;
  }

  get(round: RoundNum): Proposal | undefined {
    const loose = this.#byRound.get(round);
    if (loose !== undefined) return loose;
    const holds = (pack: Pack): boolean => round >= pack.from && round < pack.from + pack.ends.length;
    const pack = this.#lastRead !== undefined && holds(this.#lastRead) ? this.#lastRead : this.#packs.find(holds);
    if (pack === undefined) return undefined;
    this.#lastRead = pack;
    return this.#unpack(pack, round - pack.from);
  }

  /** Returns the proposals of all rounds after `round`. */
  after(round: RoundNum): Proposal[] {
    const packs = this.#packs.filter(({ from, ends }) => from + ends.length > round + 1);
    const unpacked = packs.flatMap((pack) => pack.ends.map((_, at) => this.#unpack(pack, at)));
    return [...unpacked, ...this.#loose.items].filter((proposal) => proposal.round > round);
  }

  add(proposal: Proposal): void {
    this.#loose.push(proposal);
    this.#byRound.set(proposal.round, proposal);
    this.bytes += proposal.entry.bytes.length + proposalBytes;
  }

  /**
   * Removes the oldest entries until the rest take at most `bytesMax`, and concatenates the remaining ones into packs. Entries of rounds after
   * `through` are neither removed nor packed.
   */
  shrink(bytesMax: number, through: RoundNum): void {
    while (this.bytes > bytesMax && this.#dropOldest(through));
    while ((this.#loose.at(packEntriesMax - 1)?.round ?? Number.POSITIVE_INFINITY) <= through) this.#pack();
  }

  clear(): void {
    this.#packs.length = 0;
    this.#lastRead = undefined;
    this.#loose.clear();
    this.#byRound.clear();
    this.bytes = 0;
  }

  #dropOldest(through: RoundNum): boolean {
    const [pack] = this.#packs;
    if (pack === undefined) {
      if ((this.#loose.first as Proposal).round > through) return false;
      this.bytes -= this.#takeLoose().length + proposalBytes;
      return true;
    }
    if (pack.from + pack.ends.length - 1 > through) return false;
    this.#packs.shift();
    this.#lastRead = undefined;
    this.bytes -= pack.bytes.length + pack.ends.length * proposalBytes;
    return true;
  }

  #takeLoose(): Uint8Array {
    const { round, entry } = this.#loose.first as Proposal;
    this.#loose.shift();
    this.#byRound.take(round);
    return entry.bytes;
  }

  #pack(): void {
    const { round: from, number, entry } = this.#loose.first as Proposal;
    const ends = [entry.bytes.length];
    let size = entry.bytes.length;
    while (ends.length < packEntriesMax) {
      const next = this.#loose.at(ends.length) as Proposal;
      const isInRun = next.round === from + ends.length && sameCoordNum(next.number, number);
      if (!isInRun || size + next.entry.bytes.length > packBytesMax) break;
      size += next.entry.bytes.length;
      ends.push(size);
    }
    const bytes = ends.length === 1 ? this.#takeLoose() : new Uint8Array(size);
    if (ends.length > 1) for (let at = 0; at < ends.length; at += 1) bytes.set(this.#takeLoose(), ends[at - 1] ?? 0);
    this.#packs.push({ from, number, bytes, ends });
  }

  #unpack({ from, number, bytes, ends }: Pack, at: number): Proposal {
    return { round: from + at, number, entry: this.#read(bytes.subarray(ends[at - 1] ?? 0, ends[at])) };
  }

  privateFields(): object {
    return { '#packs': this.#packs, '#loose': this.#loose };
  }
}
