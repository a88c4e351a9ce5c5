import type {
  HealthProblem,
  IncarnationId,
  LifeId,
  MemberChange,
  Message,
  NodeId,
  Sender,
} from '../../contracts/index.ts';
import { dropOldest } from '../../protocol/collections/fifo.ts';
import { majorityOf, type ReplicaView } from '../../protocol/index.ts';
import { isAdvanceRequest } from '../../protocol/terms/advance-request.ts';
import type { Contacts } from './contacts.ts';
import { problem } from './health-problem.ts';

/** The maximum number of remembered requests. A forgotten one is repeated within seconds. */
const requestsMax = 64;

/**
 * Tracks the listed voters that cannot vote yet. The log shows only those without an incarnation. A new member with an advance vote (see
 * `AdvanceVotes`) looks like any other voter there, but keeps sending advance `rejoin` requests until it has caught up.
 */
export class Newcomers {
  readonly #view: ReplicaView;
  readonly #contacts: Contacts;
  /** The members whose last `rejoin` request was an advance one. */
  readonly #advanceRequests = new Map<NodeId, { readonly incarnation: IncarnationId; readonly life: LifeId }>();

  constructor(view: ReplicaView, contacts: Contacts) {
    this.#view = view;
    this.#contacts = contacts;
  }

  note({ cluster, id, life }: Sender, message: Message): void {
    if (message.type !== 'rejoin' && message.type !== 'progress') return;
    const { clusterId, window } = this.#view;
    const fact = window.factOf(id);
    if (fact === undefined || (cluster ?? clusterId) !== clusterId) return;
    if (message.type === 'progress') {
      if (fact.incarnation !== undefined && message.committed >= fact.since) this.#advanceRequests.delete(id);
    } else if (isAdvanceRequest(message)) {
      this.#advanceRequests.set(id, { incarnation: message.incarnation, life });
      dropOldest(this.#advanceRequests, requestsMax);
    } else if (message.since !== undefined && message.incarnation === this.#advanceRequests.get(id)?.incarnation) {
      this.#advanceRequests.delete(id);
    }
  }

  /**
   * Returns the sender as a node of this cluster if it has asked for an advance vote. It names no cluster during its first seconds, but its versions
   * count as soon as it has the vote.
   */
  adopt(sender: Sender): Sender {
    const isJoining = sender.cluster === undefined && this.#advanceRequests.get(sender.id)?.life === sender.life;
    return isJoining ? { ...sender, cluster: this.#view.clusterId } : sender;
  }

  /** Returns true if a member is known to have an advance vote, but has not reached its `rejoin` entry, without which it cannot vote. */
  isAdvanceVoter(id: NodeId): boolean {
    const { peers, window } = this.#view;
    const [asked, fact] = [this.#advanceRequests.get(id), window.factOf(id)];
    return (
      fact?.incarnation !== undefined &&
      asked?.incarnation === fact.incarnation &&
      (peers.get(id)?.committed ?? 0) < fact.since
    );
  }

  /** Returns true if a new member runs, and may get an advance vote. */
  isDue(id: NodeId): boolean {
    return this.#view.window.keepsMajorityWith(id) && this.#contacts.isRunning(id);
  }

  /** The listed voters that cannot vote yet. */
  get all(): readonly NodeId[] {
    return this.#voters.filter((id) => this.#view.window.incarnationOf(id) === undefined || this.isAdvanceVoter(id));
  }

  get #voters(): readonly NodeId[] {
    return this.#view.window.members.flatMap(({ id, votes }) => (votes === false ? [] : id));
  }

  /**
   * Returns the voters that may not have caught up, if the majority would depend on them once `leaving` has left. This node may have
   * missed an advance request, so any voter is in doubt that has not reported the round of its vote. Another voter counts if it has sent a message
   * within `silentMsMax`. The `unapplied` changes may fail, so the worse case counts. They may also let any new member have an advance vote.
   */
  neededWithout(leaving: NodeId, unapplied: readonly MemberChange[], silentMsMax: number): readonly NodeId[] {
    const { founding, peers, self, window } = this.#view;
    const others = unapplied.flatMap((each) => (each.type === 'remove' || each.type === 'replace' ? each.node : []));
    const added = unapplied.flatMap((each) => ('member' in each && each.member.votes !== false ? each.member.id : []));
    const mayVote = (id: NodeId): boolean =>
      window.incarnationOf(id) !== undefined || (unapplied.length > 0 ? this.#contacts.isRunning(id) : this.isDue(id));
    const counted = [...new Set([...this.#voters.filter(mayVote), ...added])];
    if (!counted.includes(leaving)) return [];
    const rest = counted.filter((id) => id !== leaving);
    const doubted = rest.filter((id) => {
      const { incarnation, since = 0 } = window.factOf(id) ?? {};
      const reached = id === self.id ? since : Math.max(peers.get(id)?.committed ?? 0, founding?.snapshot?.round ?? 0);
      return incarnation === undefined || reached < since;
    });
    const isAble = (id: NodeId): boolean =>
      !doubted.includes(id) && (id === self.id || this.#contacts.silentMsOf([id]) < silentMsMax);
    const staying = rest.filter((id) => !(isAble(id) && others.includes(id)));
    return staying.filter(isAble).length >= majorityOf(staying.length) ? [] : doubted;
  }

  /** True if this node has been added, but has not reached the entry that added it. */
  get isJoining(): boolean {
    return this.#view.isMember === false && this.#contacts.isListedAhead;
  }

  /** Says which of these members cannot vote yet, and why. Returns `undefined` if all can. */
  describe(ids: readonly NodeId[]): string | undefined {
    const causes = this.all
      .filter((id) => ids.includes(id))
      .map(
        (id) =>
          `${id} does not vote yet, because it ${this.#contacts.isRunning(id) ? 'is catching up' : 'is new, and does not answer'}`,
      );
    return causes.length === 0 ? undefined : causes.join('; ');
  }

  /** The problem that other members cannot vote yet. A node that does not vote itself reports none, because its log may be far behind. */
  get problem(): HealthProblem | undefined {
    const { audience, participation } = this.#view;
    const cause = participation.type === 'active' ? this.describe(audience.map(({ id }) => id)) : undefined;
    return cause === undefined ? undefined : problem('memberJoining', cause);
  }
}
