import type { NodeId, NodeInfo, RoundNum } from '@paxakos/core/contracts';
import { ByteReader, MalformedError } from '@paxakos/core/plugin-kit';
import { readEarlyFiles, unreadable } from './early-files.ts';

/** Maps nodes to the incarnations under which they vote. */
export type Incarnations = ReadonlyMap<NodeId, string>;

/** The voters of the rounds from `from` until the next epoch. */
export interface Epoch {
  readonly from: RoundNum;
  readonly members: readonly NodeInfo[];
  readonly incarnations: Incarnations;
}

export type Founding = Omit<Epoch, 'from'>;

/** The encoded state after `round`, and the facts of the log that decide who votes in later rounds. */
export interface EarlySnapshot {
  readonly round: RoundNum;
  readonly state: Uint8Array;
  readonly incarnations: Incarnations;
  /** The last round that a leader could propose after applying the log up to `round`. */
  readonly reach: RoundNum;
  readonly epochs: readonly Epoch[];
}

interface CoordNum {
  readonly counter: number;
  readonly node: NodeId;
  readonly incarnation: string;
}

export interface Vote {
  readonly number: CoordNum;
  readonly entry: Uint8Array;
}

const clusterBytesMax = 255;
const recordTypes = {
  identity: 1,
  founding: 2,
  promise: 3,
  accept: 4,
  commit: 5,
  entries: 6,
  bid: 7,
  bind: 8,
} as const;

/** Everything that is stored in one node's directory. */
export class EarlyNode {
  readonly directory: string;
  cluster = '';
  id: NodeId = '';
  incarnation = '';
  /** The members with which the cluster was founded; undefined if the node has never learned of the founding. */
  founding: Founding | undefined;
  snapshot: EarlySnapshot | undefined;
  /** The last vote in each round after the snapshot. */
  readonly accepted: Map<RoundNum, Vote> = new Map();
  /** The entries that the node has recorded as committed. */
  readonly committed: Map<RoundNum, Uint8Array> = new Map();
  readonly #reader = new ByteReader();

  private constructor(directory: string) {
    this.directory = directory;
  }

  /** Rejects with a `StorageError` if the directory is damaged, or has another format. */
  static async read(directory: string): Promise<EarlyNode> {
    const { snapshot, records } = await readEarlyFiles(directory);
    const node = new EarlyNode(directory);
    try {
      if (snapshot !== undefined) node.#restore(snapshot);
      for (const record of records) node.#replay(record);
    } catch (error) {
      throw error instanceof MalformedError
        ? unreadable(directory, 'a record or the snapshot is malformed', error)
        : error;
    }
    return node;
  }

  #restore(bytes: Uint8Array): void {
    const reader = this.#reader;
    reader.open(bytes, 0, bytes.length - 4);
    if (reader.u32() !== 0x97535850 || reader.u8() !== 1) throw new MalformedError('unknown snapshot');
    this.#readIdentity();
    const round = reader.varint();
    reader.boolean();
    this.founding = this.#founding();
    const incarnations = this.#incarnations();
    const reach = reader.varint();
    const epochs = this.#list(() => ({ from: reader.round(), ...this.#founding() }));
    // Skip the node's participation, its promise and its greatest coordination number. They no longer matter, because the old cluster never runs
    // again.
    if (reader.u8() === 2) reader.round();
    for (let left = 2; left > 0; left -= 1) if (reader.boolean()) this.#number();
    this.#list(() =>
      this.#accept(
        this.#number(),
        reader.round(),
        this.#list(() => reader.block()),
      ),
    );
    this.snapshot = { round, state: reader.block(), incarnations, reach, epochs };
    reader.end();
  }

  #replay(record: Uint8Array): void {
    const reader = this.#reader;
    reader.open(record);
    if (reader.u8() !== 1) throw new MalformedError('unknown version');
    const type = reader.u8();
    if (type === recordTypes.identity) this.#readIdentity();
    else if (type === recordTypes.founding) this.founding = this.#founding();
    else if (type === recordTypes.promise || type === recordTypes.bid) this.#number();
    else if (type === recordTypes.accept)
      this.#accept(
        this.#number(),
        reader.round(),
        this.#lengths().map((length) => reader.raw(length)),
      );
    else if (type === recordTypes.commit) this.#commit(this.#number(), reader.round(), reader.round());
    else if (type === recordTypes.entries) this.#readEntries();
    else if (type === recordTypes.bind) this.#incarnations();
    else throw new MalformedError('unknown type');
    reader.end();
  }

  #readIdentity(): void {
    this.cluster = this.#reader.text(clusterBytesMax);
    this.id = this.#reader.nodeId();
    this.incarnation = this.#reader.longId();
  }

  #accept(number: CoordNum, from: RoundNum, entries: readonly Uint8Array[]): void {
    for (const [index, entry] of entries.entries()) this.accepted.set(from + index, { number, entry });
  }

  /** A commit record contains only a coordination number, so it commits the entries that were accepted under this number. */
  #commit(number: CoordNum, from: RoundNum, to: RoundNum): void {
    for (let round = from; round <= to; round += 1) {
      const vote = this.accepted.get(round);
      if (vote !== undefined && compareNumbers(vote.number, number) === 0) this.committed.set(round, vote.entry);
    }
  }

  #readEntries(): void {
    const reader = this.#reader;
    const runs = this.#list(() => ({ number: this.#number(), from: reader.round(), lengths: this.#lengths() }));
    for (const { from, lengths } of runs)
      for (const [index, length] of lengths.entries()) this.committed.set(from + index, reader.raw(length));
  }

  #number(): CoordNum {
    return { counter: this.#reader.varint(), node: this.#reader.nodeId(), incarnation: this.#reader.longId() };
  }

  #founding(): Founding {
    return { members: this.#list(() => this.#reader.nodeInfo()), incarnations: this.#incarnations() };
  }

  #incarnations(): Incarnations {
    return new Map(this.#list(() => [this.#reader.nodeId(), this.#reader.longId()] as const));
  }

  #lengths(): readonly number[] {
    return this.#list(() => this.#reader.varint());
  }

  #list<Item>(read: () => Item): Item[] {
    return Array.from({ length: this.#reader.count(1) }, read);
  }
}

/** Returns a negative number if `a` is lower than `b`, 0 if both are equal, and otherwise a positive number. */
export function compareNumbers(a: CoordNum, b: CoordNum): number {
  if (a.counter !== b.counter) return a.counter - b.counter;
  if (a.node !== b.node) return a.node < b.node ? -1 : 1;
  if (a.incarnation !== b.incarnation) return a.incarnation < b.incarnation ? -1 : 1;
  return 0;
}
