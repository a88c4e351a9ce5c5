import type { Founding, Member, MemberFact, NodeId, RoundNum } from '@paxakos/core/contracts';
import type { IncarnationId, MemberChange, Rejoin } from '@paxakos/core/internal';

/** The nodes whose votes count in a round, each under one incarnation. */
export type Voters = ReadonlyMap<NodeId, IncarnationId>;

/** Returns whether `count` is more than half of the voters. */
export function isMajority(count: number, voters: Voters): boolean {
  return count * 2 > voters.size;
}

/**
 * A simple reference model of the membership rules (P9, P10). It contains the members, the window and the incarnations in the log, and the voters of
 * each round in the window.
 */
export class MembershipModel {
  #members: readonly Member[];
  #concurrency: number;
  /**
   * For each node, its incarnation and the round in which its membership or incarnation last changed. Covers the members, and former members that
   * still vote in round `reach`.
   */
  readonly #nodes: Map<NodeId, MemberFact>;
  readonly #voters: Voters[];

  constructor({ members, concurrency, incarnations, snapshot }: Founding) {
    const known = new Map(incarnations);
    const since = snapshot?.round ?? 0;
    this.#members = members;
    this.#concurrency = concurrency;
    this.#nodes = new Map(members.map(({ id }) => [id, { since, incarnation: known.get(id) }]));
    this.#voters = Array.from({ length: since + 1 }, () => new Map());
    this.extend(since);
  }

  get members(): readonly Member[] {
    return this.#members;
  }

  get concurrency(): number {
    return this.#concurrency;
  }

  /** The last round whose voters are fixed. Applying a round fixes the voters of the next `concurrency` rounds, which form the window. */
  get reach(): RoundNum {
    return this.#voters.length - 1;
  }

  /**
   * The voters of each round up to `reach`. Round 0 has no voters. In a restored cluster, the rounds up to the snapshot have
   * none, either.
   */
  get voters(): readonly Voters[] {
    return this.#voters;
  }

  #incarnationOf(id: NodeId): IncarnationId | undefined {
    return this.#nodes.get(id)?.incarnation;
  }

  /** Applies a `rejoin` entry. Returns whether it has an effect. */
  rejoin(round: RoundNum, { node, incarnation, since }: Rejoin): boolean {
    if (this.#nodes.get(node)?.since !== since) return false;
    this.#nodes.set(node, { since: round, incarnation });
    return true;
  }

  setConcurrency(concurrency: number): void {
    this.#concurrency = concurrency;
  }

  /** Replaces the members. Stores `round` in the record of each node that is added or removed, or that gains or loses its vote. */
  setMembers(round: RoundNum, members: readonly Member[]): void {
    const before = new Map(this.#members.map((member) => [member.id, votes(member)]));
    const after = new Map(members.map((member) => [member.id, votes(member)]));
    for (const id of new Set([...before.keys(), ...after.keys()]))
      if (before.get(id) !== after.get(id)) this.#nodes.set(id, { since: round, incarnation: this.#incarnationOf(id) });
    this.#members = members;
  }

  /** Applies a `members` entry. A change that is refused has no effect. */
  change(round: RoundNum, change: MemberChange): void {
    if (change.type === 'setConcurrency') return this.setConcurrency(change.concurrency);
    const next = this.#membersAfter(change);
    const isForced = !('force' in change) || change.force;
    if (!next.some(votes) || (!isForced && !this.#hasMajority(next))) return;
    this.setMembers(round, next);
  }

  #membersAfter(change: Exclude<MemberChange, { readonly type: 'setConcurrency' }>): readonly Member[] {
    const members = this.#members;
    const isMember = (id: NodeId): boolean => members.some((member) => member.id === id);
    if (change.type === 'add') return isMember(change.member.id) ? members : [...members, change.member];
    const { node } = change;
    if ('since' in change && change.since !== this.#nodes.get(node)?.since) return members;
    const replaced = (by: (member: Member) => readonly Member[]): readonly Member[] =>
      members.flatMap((member) => (member.id === node ? by(member) : [member]));
    switch (change.type) {
      case 'remove':
        return replaced(() => []);
      case 'replace':
        return isMember(change.member.id) ? members : replaced(() => [change.member]);
      case 'promote':
        return replaced((member) => [{ ...member, votes: true }]);
      case 'setAddress':
        return replaced(({ id, votes: own }) => [
          {
            id,
            ...(own !== undefined && { votes: own }),
            ...(change.address !== undefined && { address: change.address }),
          },
        ]);
    }
  }

  /** Returns whether the log contains the incarnations of more than half of the voters. */
  #hasMajority(members: readonly Member[]): boolean {
    const voters = members.filter(votes);
    return voters.filter(({ id }) => this.#incarnationOf(id) !== undefined).length * 2 > voters.length;
  }

  /** Extends the window. Must be called after applying a round's entry, including any membership or concurrency changes. */
  extend(round: RoundNum): void {
    const reach = round + this.#concurrency;
    if (reach <= this.reach) return;
    const next = this.nextVoters;
    while (this.reach < reach) this.#voters.push(next);
    // Forget each node that is neither a member nor a voter any more. If it is added again, its old incarnation must not count.
    for (const id of this.#nodes.keys())
      if (!next.has(id) && !this.#members.some((member) => member.id === id)) this.#nodes.delete(id);
  }

  /**
   * The voters of the next round that the window will cover. Normally, these are the voting members whose incarnations are in the log. If
   * they do not form a majority of all voting members, the previous round's voters stay in place.
   */
  get nextVoters(): Voters {
    const latest = this.#voters.at(-1) as Voters;
    const continues = latest.size > 0 && !this.#hasMajority(this.#members);
    const ids = continues ? [...latest.keys()] : this.#members.filter(votes).map(({ id }) => id);
    return new Map(
      ids.flatMap((id) => {
        const incarnation = this.#incarnationOf(id);
        return incarnation === undefined ? [] : [[id, incarnation] as const];
      }),
    );
  }
}

function votes(member: Member): boolean {
  return member.votes !== false;
}
