import type { NodeId, RoundNum } from '@paxakos/core/contracts';
import { majorityOf } from '@paxakos/core/plugin-kit';
import type { Digest } from './digest.ts';

/** The maximum number of checkpoints whose digests are kept for each node. */
const keptMax = 64;
/** The maximum number of other nodes whose digests are kept. */
const nodesMax = 256;

/** A placeholder digest for a node that has no state to report. */
const blank: Digest = '';

/**
 * The result of comparing the states at a checkpoint. A *copy* is a state that came from a peer's snapshot, and has not been confirmed since.
 * `'equal'`: a majority has this node's state. Copies count only if all voters have answered and none differs. `'diverged'`: a majority has a
 * different state, not counting copies. `'undecided'`: no state has such a majority. `'open'`: answers are missing.
 */
export type CheckpointResult = 'equal' | 'diverged' | 'undecided' | 'open';

interface Vote {
  readonly digest: Digest;
  /** True if the state came from a peer's snapshot, and has not been confirmed since. Its digest is no independent evidence. */
  readonly isCopy: boolean;
}

interface Own extends Vote {
  /** The voters that govern the round. */
  readonly voters: readonly NodeId[];
  isSettled: boolean;
}

/** The digests of all nodes for each checkpoint, and the verdicts that follow from them. */
export class DigestVotes {
  readonly #self: NodeId;
  readonly #own = new Map<RoundNum, Own>();
  readonly #others = new Map<NodeId, Map<RoundNum, Vote>>();

  constructor(self: NodeId) {
    this.#self = self;
  }

  /** Stores this node's digest, and the voters that decide by majority whether the digest is correct. */
  own(round: RoundNum, digest: Digest, voters: readonly NodeId[], isCopy = false): void {
    this.#own.set(round, { digest, isCopy, voters, isSettled: false });
    dropOldest(this.#own);
  }

  ownDigest(round: RoundNum): Digest | undefined {
    return this.#own.get(round)?.digest;
  }

  /** The last checkpoint of this node, with its digest. */
  get last(): { readonly round: RoundNum; readonly digest: Digest } | undefined {
    const round = Math.max(...this.#own.keys());
    const own = this.#own.get(round);
    return own === undefined ? undefined : { round, digest: own.digest };
  }

  /** Stores the digest of another node, or replaces it. If `digest` is omitted, the other node has no state to report. */
  other(node: NodeId, round: RoundNum, digest: Digest = blank, isCopy = false): void {
    let digests = this.#others.get(node);
    if (digests === undefined) {
      if (this.#others.size >= nodesMax && !this.#dropStranger()) return;
      digests = new Map();
      this.#others.set(node, digests);
    }
    digests.set(round, { digest, isCopy });
    dropOldest(digests);
  }

  /** Forgets this node's digests, because the node now has a different state, or none. */
  forgetOwn(): void {
    this.#own.clear();
  }

  /**
   * Marks a checkpoint's verdict as handled. Returns false if that has already happened, or if this node has no digest for the checkpoint.
   */
  settle(round: RoundNum): boolean {
    const own = this.#own.get(round);
    if (own === undefined || own.isSettled) return false;
    own.isSettled = true;
    return true;
  }

  /** Returns the other voters that have not answered for this round. */
  silent(round: RoundNum): readonly NodeId[] {
    const voters = this.#own.get(round)?.voters ?? [];
    return voters.filter((id) => id !== this.#self && this.#others.get(id)?.has(round) !== true);
  }

  judge(round: RoundNum): CheckpointResult {
    const own = this.#own.get(round);
    if (own === undefined) return 'open';
    const { length } = own.voters;
    const majority = majorityOf(length);
    let voted = 0;
    let most = 0;
    for (const [digest, count] of this.#counts(own, round)) {
      if (count >= majority && digest === own.digest) {
        if (this.isProven(round)) return 'equal';
        return this.isAgreed(round) ? 'open' : 'undecided';
      }
      if (count >= majority) return this.#hasOriginals(own, round, digest) ? 'diverged' : 'undecided';
      voted += count;
      most = Math.max(most, count);
    }
    return most + length - voted < majority ? 'undecided' : 'open';
  }

  /**
   * Returns true if a majority has this node's state, and no voter has reported another state so far. Here, unconfirmed copies from snapshots count
   * too.
   */
  isAgreed(round: RoundNum): boolean {
    const own = this.#own.get(round);
    if (own === undefined) return false;
    const counts = this.#counts(own, round);
    return counts.size === 1 && (counts.get(own.digest) ?? 0) >= majorityOf(own.voters.length);
  }

  /** Returns each voter that has answered, and whether it has a different state. */
  answers(round: RoundNum): readonly (readonly [NodeId, boolean])[] {
    const own = this.#own.get(round);
    if (own === undefined) return [];
    return own.voters.flatMap((id) => {
      const said = this.#said(own, round, id);
      return said === undefined ? [] : [[id, said !== blank && said !== own.digest] as const];
    });
  }

  /** Returns true if this node votes, every voter has answered, and no voter has a state that differs from this node's state. */
  isUnopposed(round: RoundNum): boolean {
    const own = this.#own.get(round);
    if (own?.voters.includes(this.#self) !== true) return false;
    return own.voters.every((id) => {
      const said = this.#said(own, round, id);
      return said === own.digest || said === blank;
    });
  }

  /** Returns true if this node's state is confirmed, whatever the silent voters would answer. */
  isProven(round: RoundNum): boolean {
    const own = this.#own.get(round);
    return own !== undefined && (this.#hasOriginals(own, round, own.digest) || this.isUnopposed(round));
  }

  /** Returns true if a majority of the voters has answered, with or without a state. */
  isAnswered(round: RoundNum): boolean {
    const voters = this.#own.get(round)?.voters.length ?? 0;
    return voters - this.silent(round).length >= majorityOf(voters);
  }

  /** Returns the voters whose state differs from this node's state in the round `from`, or in a later one. */
  opponents(from: RoundNum): readonly NodeId[] {
    const differing = [...this.#own].flatMap(([round, own]) =>
      round < from
        ? []
        : own.voters.filter((id) => ![undefined, blank, own.digest].includes(this.#said(own, round, id))),
    );
    return [...new Set(differing)];
  }

  /** Returns true if a majority of the voters has this digest. A voter does not count if its state is an unconfirmed copy from a peer's snapshot. */
  #hasOriginals(own: Own, round: RoundNum, digest: Digest): boolean {
    const votes = own.voters.map((id) => this.#voteOf(own, round, id));
    return votes.filter((vote) => vote?.digest === digest && !vote.isCopy).length >= majorityOf(votes.length);
  }

  /** Forgets the oldest tracked non-voter. Returns false if every tracked node is a voter. */
  #dropStranger(): boolean {
    const voters = new Set(this.#own.get(Math.max(...this.#own.keys()))?.voters);
    for (const id of this.#others.keys()) if (!voters.has(id)) return this.#others.delete(id);
    return false;
  }

  /** Returns the number of different digests that the voters have for a round. */
  views(round: RoundNum): number {
    const own = this.#own.get(round);
    return own === undefined ? 0 : this.#counts(own, round).size;
  }

  /**
   * Returns how many voters have each digest. A non-voting node's digest does not count, but the node can still find out that its state is
   * wrong.
   */
  #counts(own: Own, round: RoundNum): ReadonlyMap<Digest, number> {
    const counts = new Map<Digest, number>();
    for (const id of own.voters) {
      const said = this.#said(own, round, id);
      if (said !== undefined && said !== blank) counts.set(said, (counts.get(said) ?? 0) + 1);
    }
    return counts;
  }

  #said(own: Own, round: RoundNum, id: NodeId): Digest | undefined {
    return this.#voteOf(own, round, id)?.digest;
  }

  #voteOf(own: Own, round: RoundNum, id: NodeId): Vote | undefined {
    return id === this.#self ? own : this.#others.get(id)?.get(round);
  }
}

function dropOldest(rounds: Map<RoundNum, unknown>): void {
  if (rounds.size > keptMax) rounds.delete(Math.min(...rounds.keys()));
}
