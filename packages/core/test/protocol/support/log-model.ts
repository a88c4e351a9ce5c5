import type { Founding, Member, NodeId, RoundNum } from '../../../src/contracts/index.ts';
import type { MemberChange } from '../../../src/contracts/member-change.ts';
import type { Entry } from '../../../src/contracts/message.ts';
import { systemEntries } from './entries.ts';
import { TestState } from './test-state.ts';

/** The voters of a round, each with the incarnation under which it votes. */
export type Voters = ReadonlyMap<NodeId, string>;

/**
 * A simple model of rule P9. It applies one log, round by round, and derives the voters of every round that the window covers.
 */
export class LogModel {
  readonly #state: TestState;
  #members: readonly Member[];
  #concurrency: number;
  readonly #incarnations: Map<NodeId, string>;
  /** The round that last set the membership or the incarnation of a node. */
  readonly #since = new Map<NodeId, RoundNum>();
  readonly #voters: Voters[] = [new Map()];

  constructor(founding: Founding) {
    this.#state = new TestState(founding.members, founding.concurrency);
    this.#members = founding.members;
    this.#concurrency = founding.concurrency;
    this.#incarnations = new Map(founding.incarnations);
    for (const { id } of founding.members) this.#since.set(id, 0);
    this.#reachTo(founding.concurrency);
  }

  get applied(): RoundNum {
    return this.#state.round;
  }

  get reach(): RoundNum {
    return this.#voters.length - 1;
  }

  get members(): readonly Member[] {
    return this.#members;
  }

  sinceOf(node: NodeId): RoundNum | undefined {
    return this.#since.get(node);
  }

  apply(entry: Entry): void {
    const round = this.applied + 1;
    const change = systemEntries.changeOf(entry);
    if (change !== undefined && 'type' in change) this.#change(round, change);
    else if (change !== undefined && this.#since.get(change.node) === change.since) {
      this.#incarnations.set(change.node, change.incarnation);
      this.#since.set(change.node, round);
    }
    const report = this.#state.apply(round, entry);
    if (report?.members !== undefined) this.#name(round, report.members);
    if (report?.concurrency !== undefined) this.#concurrency = report.concurrency;
    this.#reachTo(round + this.#concurrency);
  }

  #name(round: RoundNum, members: readonly Member[]): void {
    const votes = (list: readonly Member[], id: NodeId): boolean | undefined => {
      const member = list.find((candidate) => candidate.id === id);
      return member === undefined ? undefined : member.votes !== false;
    };
    for (const { id } of [...this.#members, ...members])
      if (votes(this.#members, id) !== votes(members, id)) this.#since.set(id, round);
    this.#members = members;
  }

  #change(round: RoundNum, change: MemberChange): void {
    if (change.type === 'setConcurrency') {
      this.#concurrency = change.concurrency;
      return;
    }
    const isMember = (id: NodeId): boolean => this.#members.some((member) => member.id === id);
    if (change.type === 'add') {
      if (!isMember(change.member.id)) this.#name(round, [...this.#members, change.member]);
      return;
    }
    const { node } = change;
    if (!isMember(node) || ('since' in change && this.#since.get(node) !== change.since)) return;
    if (change.type === 'replace' && isMember(change.member.id)) return;
    const next = this.#members.flatMap((member): readonly Member[] => {
      if (member.id !== node) return [member];
      if (change.type === 'remove') return [];
      if (change.type === 'replace') return [change.member];
      return change.type === 'promote' ? [{ id: node }] : [member];
    });
    const voters = next.filter(({ votes }) => votes !== false);
    const known = voters.filter(({ id }) => this.#incarnations.has(id));
    if (voters.length === 0) return;
    if (change.type !== 'setAddress' && !change.force && known.length * 2 <= voters.length) return;
    this.#name(round, next);
  }

  #reachTo(reach: RoundNum): void {
    while (this.reach < reach) {
      const named = this.#members.filter(({ votes }) => votes !== false).map(({ id }) => id);
      const known = named.filter((id) => this.#incarnations.has(id));
      // If the log knows the incarnations of too few members, the previous voters continue.
      const ids = known.length > named.length / 2 ? known : [...(this.#voters.at(-1) as Voters).keys()];
      const voters = new Map(ids.map((id) => [id, this.#incarnations.get(id) as string]));
      this.#voters.push(voters);
      for (const id of this.#since.keys()) {
        if (voters.has(id) || this.#members.some((member) => member.id === id)) continue;
        this.#since.delete(id);
        this.#incarnations.delete(id);
      }
    }
  }

  votersOf(round: RoundNum): Voters | undefined {
    return this.#voters[round];
  }
}

/** Returns whether `count` is more than half of the voters. */
export function isMajority(count: number, voters: Voters): boolean {
  return count * 2 > voters.size;
}
