import type { NodeId } from '../../contracts/index.ts';
import type { MemberChange } from '../../contracts/member-change.ts';
import type { ProtocolView } from '../../protocol/index.ts';
import { majorityOf } from '../../protocol/terms/quorum.ts';
import type { Contacts } from '../runtime/contacts.ts';
import type { Newcomers } from './newcomers.ts';

/**
 * Decides whether the removal of a voter would leave the majority to a member that may not have caught up.
 *
 * The log cannot decide that, because it counts a member with an advance vote like any other voter. This node may also have missed the advance
 * request of a member. So it trusts only the reports of the members, and assumes the worst of the changes that it has appended, but not applied yet.
 */
export class NeededVoters {
  readonly #view: ProtocolView;
  readonly #contacts: Contacts;
  readonly #newcomers: Newcomers;
  readonly #unapplied: ReadonlySet<MemberChange>;

  constructor(view: ProtocolView, contacts: Contacts, newcomers: Newcomers, unapplied: ReadonlySet<MemberChange>) {
    this.#view = view;
    this.#contacts = contacts;
    this.#newcomers = newcomers;
    this.#unapplied = unapplied;
  }

  /**
   * Returns the voters that have not caught up, unless the others are a majority without `leaving`. Each of the others must have sent a message
   * within the last `silentMsMax` milliseconds.
   */
  without(leaving: NodeId, silentMsMax: number): readonly NodeId[] {
    const counted = this.#possibleVoters();
    if (!counted.includes(leaving)) return [];
    const remaining = counted.filter((id) => id !== leaving);
    const behind = remaining.filter((id) => !this.#hasCaughtUp(id));
    const able = remaining.filter((id) => !behind.includes(id) && this.#answers(id, silentMsMax));
    // In the worst case, each unapplied removal of an able voter succeeds, and each other one fails.
    const lost = able.filter((id) => this.#isBeingRemoved(id)).length;
    return able.length - lost >= majorityOf(remaining.length - lost) ? [] : behind;
  }

  /** Returns the members that count towards the majority now, or that may count by the time the removal is applied. */
  #possibleVoters(): readonly NodeId[] {
    const listed = this.#newcomers.listedVoters.filter(
      (id) => this.#view.window.incarnationOf(id) !== undefined || this.#mayGetAdvanceVote(id),
    );
    const added = [...this.#unapplied].flatMap((change) =>
      'member' in change && change.member.votes !== false ? change.member.id : [],
    );
    return [...new Set([...listed, ...added])];
  }

  /** An unapplied change alters the number of voters. Any new member that runs may then get an advance vote, even one that is not due now. */
  #mayGetAdvanceVote(id: NodeId): boolean {
    return this.#unapplied.size > 0 ? this.#contacts.isRunning(id) : this.#newcomers.isDue(id);
  }

  /** Returns true if a member has reported the round that gave it its vote. A founder has its vote from the founding, and need not report. */
  #hasCaughtUp(id: NodeId): boolean {
    const { founding, peers, self, window } = this.#view;
    const fact = window.factOf(id);
    if (fact?.incarnation === undefined) return false;
    const foundedIn = founding?.snapshot?.round ?? 0;
    return id === self.id || fact.since <= Math.max(foundedIn, peers.get(id)?.committed ?? 0);
  }

  #answers(id: NodeId, silentMsMax: number): boolean {
    return id === this.#view.self.id || this.#contacts.silentMsOf([id]) < silentMsMax;
  }

  #isBeingRemoved(id: NodeId): boolean {
    return [...this.#unapplied].some(
      (change) => (change.type === 'remove' || change.type === 'replace') && change.node === id,
    );
  }
}
