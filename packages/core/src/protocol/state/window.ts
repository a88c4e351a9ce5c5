import type { ChangeRefusal, Founding, Member, MemberFact, NodeId, NodeInfo, RoundNum } from '../../contracts/index.ts';
import type { MemberChange, Rejoin } from '../../contracts/member-change.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import { invariant } from '../terms/invariant.ts';
import { hasAnswers, majorityOf } from '../terms/quorum.ts';
import type { Epoch, LogFacts } from '../terms/snapshot-image.ts';

/**
 * The window: the rounds after the last applied one in which a leader may propose, and the voters of these rounds. Both are derived from the
 * applied log, and from nothing else, so all nodes agree on them (rule P9; Reconfiguring a State Machine, section 4.2).
 */
export class Window {
  #reach = 0;
  #applied: RoundNum = 0;
  #epochs: Epoch[] = [];
  #nodes = new Map<NodeId, MemberFact>();
  #members: readonly Member[] = [];
  #concurrency = 1;
  #isChanging = false;

  /** The end of the window: the last round in which a leader may propose; 0 before the cluster is founded. */
  get reach(): RoundNum {
    return this.#reach;
  }

  get applied(): RoundNum {
    return this.#applied;
  }

  /** The voters of the rounds after the last applied one. Each epoch is a range of rounds with the same voters. */
  get epochs(): readonly Epoch[] {
    return this.#epochs;
  }

  get concurrency(): number {
    return this.#concurrency;
  }

  /** The members according to the log. A new member may not be a voter in any round yet. */
  get members(): readonly Member[] {
    return this.#members;
  }

  get facts(): LogFacts {
    return {
      members: this.#members,
      concurrency: this.#concurrency,
      nodes: [...this.#nodes],
      reach: this.#reach,
      epochs: [...this.#epochs],
    };
  }

  /** Returns the log's record of a node that is a member, or that was removed but still votes in the last rounds of the window. */
  factOf(node: NodeId): MemberFact | undefined {
    return this.#nodes.get(node);
  }

  incarnationOf(node: NodeId): IncarnationId | undefined {
    return this.#nodes.get(node)?.incarnation;
  }

  /** True if the first round after the window would have different voters from the last round in the window. */
  get isChanging(): boolean {
    return this.#isChanging;
  }

  /** The epoch (set of voters) of the last round in the window. */
  get latest(): Epoch | undefined {
    return this.#epochs.at(-1);
  }

  found({ members, concurrency, incarnations, snapshot }: Founding): void {
    const round = snapshot?.round ?? 0;
    invariant(this.#applied === 0, 'a cluster must be founded before any entry is applied');
    const known = new Map(incarnations);
    this.#nodes = new Map(members.map(({ id }) => [id, { since: round, incarnation: known.get(id) }]));
    this.#members = members;
    this.#concurrency = concurrency;
    this.#applied = round;
    this.#epochs = [this.#epochFrom(round + 1)];
    this.#reach = round + concurrency;
  }

  install(round: RoundNum, { members, concurrency, nodes, reach, epochs }: LogFacts): void {
    this.#applied = round;
    this.#reach = reach;
    this.#epochs = [...epochs];
    this.#nodes = new Map(nodes);
    this.#members = members;
    this.#concurrency = concurrency;
    this.#refreshIsChanging();
  }

  /** Returns the epoch (set of voters) of a round; `undefined` if the window does not cover the round yet, or no longer covers it. */
  epochOf(round: RoundNum): Epoch | undefined {
    if (round > this.#reach) return undefined;
    const epochs = this.#epochs;
    for (let index = epochs.length - 1; index >= 0; index -= 1) {
      const epoch = epochs[index] as Epoch;
      if (epoch.from <= round) return epoch;
    }
    return undefined;
  }

  /** Returns the last round that has the same voters as `round`; infinite if no later change of the voters is known. */
  epochEnd(round: RoundNum): RoundNum {
    return (this.#epochs.find(({ from }) => from > round)?.from ?? Number.POSITIVE_INFINITY) - 1;
  }

  /**
   * Applies a `rejoin` entry, which records a node's new incarnation. If a round after `since` has changed the node's membership or incarnation,
   * the entry has no effect (rule P11).
   */
  rejoin(round: RoundNum, { node, incarnation, since }: Rejoin): void {
    if (this.#nodes.get(node)?.since === since) this.#nodes.set(node, { since: round, incarnation });
  }

  setConcurrency(concurrency: number): void {
    this.#concurrency = concurrency;
  }

  /** Replaces the members, as of the entry in `round`. A node that stays keeps its record in `#nodes`, unless it gains or loses its vote. */
  setMembers(round: RoundNum, members: readonly Member[]): void {
    const before = new Map(this.#members.map((member) => [member.id, member]));
    for (const { id, votes } of members) {
      const same = before.get(id);
      before.delete(id);
      if (same !== undefined && same.votes === votes) continue;
      this.#nodes.set(id, { since: round, incarnation: this.incarnationOf(id) });
    }
    // A removed member still votes in the rounds of the current window. So its incarnation is kept until the window includes a
    // round without that member.
    for (const id of before.keys()) this.#nodes.set(id, { since: round, incarnation: this.incarnationOf(id) });
    this.#members = members;
  }

  /** Applies a `members` entry. If the entry has no effect, returns the reason. */
  change(round: RoundNum, change: MemberChange): ChangeRefusal | undefined {
    if (change.type === 'setConcurrency') {
      this.#concurrency = change.concurrency;
      return undefined;
    }
    const next = this.#changed(change);
    if (typeof next === 'string') return next;
    if ('force' in change && !change.force && !this.#hasMajority(next)) return 'noMajority';
    this.setMembers(round, next);
    return undefined;
  }

  #changed(change: Exclude<MemberChange, { readonly type: 'setConcurrency' }>): readonly Member[] | ChangeRefusal {
    const members = this.#members;
    if (change.type === 'add')
      return members.some(({ id }) => id === change.member.id) ? members : [...members, change.member];
    const { node } = change;
    const index = members.findIndex(({ id }) => id === node);
    if (index < 0) return 'notMember';
    if ('since' in change && change.since !== this.#nodes.get(node)?.since) return 'outdated';
    switch (change.type) {
      case 'remove': {
        const rest = members.toSpliced(index, 1);
        return rest.some(isVoter) ? rest : 'lastVoter';
      }
      case 'replace': {
        if (members.some(({ id }) => id === change.member.id)) return 'alreadyMember';
        const rest = members.with(index, change.member);
        return rest.some(isVoter) ? rest : 'lastVoter';
      }
      case 'setAddress':
        return members.with(index, withAddress(members[index] as Member, change.address));
      case 'promote':
        if (members[index]?.votes !== false) return members;
        return members.with(index, withAddress({ id: node }, members[index]?.address));
    }
  }

  /**
   * Returns true if the first incarnation of this listed voter would add it to the voters, and leave the size of their majority as it is. Each
   * majority of the present voters then stays one.
   */
  keepsMajorityWith(node: NodeId): boolean {
    const isNew =
      this.incarnationOf(node) === undefined && this.#members.some((each) => each.id === node && isVoter(each));
    if (!isNew) return false;
    const present = this.#epochFrom(this.#reach + 1).members;
    const next = this.#members.filter(
      (each) => isVoter(each) && (each.id === node || this.incarnationOf(each.id) !== undefined),
    );
    const allStay = present.every(({ id }) => next.some((each) => each.id === id));
    return allStay && majorityOf(next.length) === majorityOf(present.length);
  }

  /** Returns whether a majority of the voters among `members` have an incarnation in the log. */
  #hasMajority(members: readonly Member[]): boolean {
    return hasAnswers(members.filter(isVoter), (id) => this.incarnationOf(id) !== undefined);
  }

  /**
   * Extends the window after all rounds up to `round` have been applied. If the entry of `round` changes the members, an incarnation or the window
   * size, the caller must first pass that change to this object.
   */
  advance(round: RoundNum): void {
    invariant(round > this.#applied, 'P12: rounds are applied in order');
    this.#applied = round;
    const reach = Math.min(Math.max(this.#reach, round + this.#concurrency), Number.MAX_SAFE_INTEGER);
    if (reach > this.#reach) {
      const next = this.#epochFrom(this.#reach + 1);
      const { latest } = this;
      if (latest === undefined || !sameVoters(latest, next)) this.#epochs.push(next);
      this.#reach = reach;
      this.#discardFormer(next);
    }
    this.#refreshIsChanging();
    while (this.#epochs.length > 1 && (this.#epochs[1] as Epoch).from <= round + 1) this.#epochs.shift();
  }

  #refreshIsChanging(): void {
    const { latest } = this;
    this.#isChanging = latest !== undefined && !sameVoters(latest, this.#epochFrom(this.#reach + 1));
  }

  /**
   * Discards the records of former members. A former member that returns counts as a new one, because its disk may be empty. Its
   * old incarnation must not count (H76).
   */
  #discardFormer(epoch: Epoch): void {
    for (const id of this.#nodes.keys())
      if (!epoch.incarnations.has(id) && !this.#members.some((member) => member.id === id)) this.#nodes.delete(id);
  }

  /**
   * Returns the epoch that begins at `from`. It consists of the voters with an incarnation in the log, so that a voter that has never
   * started does not lower availability (H32). If those voters are not a majority of all voters in the log, the current epoch continues.
   */
  #epochFrom(from: RoundNum): Epoch {
    const { latest } = this;
    const continues = latest !== undefined && !this.#hasMajority(this.#members);
    const members: readonly NodeInfo[] = continues
      ? latest.members
      : this.#members.filter((member) => isVoter(member) && this.incarnationOf(member.id) !== undefined);
    const incarnations = new Map(members.map(({ id }) => [id, this.incarnationOf(id) as IncarnationId]));
    return { from, members, incarnations };
  }

  privateFields(): object {
    return [this.#reach, this.#applied, this.#epochs, this.#nodes, this.#members, this.#concurrency, this.#isChanging];
  }
}

function isVoter({ votes }: Member): boolean {
  return votes !== false;
}

function withAddress({ id, votes }: Member, address: string | undefined): Member {
  return { id, ...(address !== undefined && { address }), ...(votes !== undefined && { votes }) };
}

function sameVoters(a: Epoch, b: Epoch): boolean {
  if (a.incarnations.size !== b.incarnations.size) return false;
  for (const [id, incarnation] of a.incarnations) if (b.incarnations.get(id) !== incarnation) return false;
  return true;
}
