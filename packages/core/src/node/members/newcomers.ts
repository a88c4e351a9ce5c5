import type { HealthProblem, LifeId, Message, NodeId, Sender } from '../../contracts/index.ts';
import { escapeText } from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import { dropOldest } from '../../protocol/collections/fifo.ts';
import type { ProtocolView } from '../../protocol/index.ts';
import { isAdvanceRequest } from '../../protocol/terms/advance-request.ts';
import type { Contacts } from '../runtime/contacts.ts';
import { problem } from '../runtime/health-problem.ts';

/** The maximum number of remembered requests. A forgotten one is repeated within seconds. */
const requestsMax = 64;

/** What a member does that has not caught up, and the phrase for that. */
const conditions = {
  catchingUp: 'is catching up',
  outdated: 'cannot apply the log, whose entries have a type that its code lacks',
  silent: 'does not answer',
} as const;

type State = keyof typeof conditions;

/**
 * Tracks the listed voters that cannot vote yet. The log shows only those without an incarnation. A new member with an advance vote (see
 * `AdvanceVotes`) looks like any other voter there, but keeps sending advance `rejoin` requests until it has caught up, or reports that it
 * cannot apply the log.
 */
export class Newcomers {
  readonly #view: ProtocolView;
  readonly #contacts: Contacts;
  /** The members whose last `rejoin` request was an advance one. */
  readonly #advanceRequests = new Map<NodeId, { readonly incarnation: IncarnationId; readonly life: LifeId }>();

  constructor(view: ProtocolView, contacts: Contacts) {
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

  /**
   * Returns true if a member counts towards the majority, but is known not to have applied the entry that gave it its vote. Without that entry, it
   * cannot vote.
   */
  isAdvanceVoter(id: NodeId): boolean {
    const { peers, window } = this.#view;
    const [fact, peer] = [window.factOf(id), peers.get(id)];
    if (fact?.incarnation === undefined || (peer?.committed ?? 0) >= fact.since) return false;
    return this.#advanceRequests.get(id)?.incarnation === fact.incarnation || peer?.isOutdated === true;
  }

  /** Returns true if a new member runs, and may get an advance vote. */
  isDue(id: NodeId): boolean {
    return this.#view.window.keepsMajorityWith(id) && this.#contacts.isRunning(id);
  }

  /** The listed voters that cannot vote yet. */
  get all(): readonly NodeId[] {
    const { window } = this.#view;
    return this.listedVoters.filter((id) => window.incarnationOf(id) === undefined || this.isAdvanceVoter(id));
  }

  get listedVoters(): readonly NodeId[] {
    return this.#view.window.members.flatMap(({ id, votes }) => (votes === false ? [] : id));
  }

  /** True if this node has been added, but has not reached the entry that added it. */
  get isJoining(): boolean {
    return this.#view.isMember === false && this.#contacts.isListedAhead;
  }

  #stateOf(id: NodeId): State {
    if (!this.#contacts.isRunning(id)) return 'silent';
    return this.#view.peers.get(id)?.isOutdated ? 'outdated' : 'catchingUp';
  }

  /** Returns a phrase that says what a member does that has not caught up. */
  conditionOf(id: NodeId): string {
    return conditions[this.#stateOf(id)];
  }

  /** Says which of these members cannot vote yet, why, and whether they count. Returns `undefined` if all can vote. */
  describe(ids: readonly NodeId[]): string | undefined {
    const causes = this.all.filter((id) => ids.includes(id)).map((id) => this.#describeOne(id));
    return causes.length === 0 ? undefined : causes.join('; ');
  }

  #describeOne(id: NodeId): string {
    const [isSilent, counts] = [this.#stateOf(id) === 'silent', this.isAdvanceVoter(id)];
    if (isSilent && counts) return `${id} counts towards the majority, but has not caught up, and does not answer`;
    const cause = `${isSilent ? 'is new, and ' : ''}${this.conditionOf(id)}`;
    const weight = counts ? 'but it already counts' : 'and it does not count';
    return `${id} does not vote yet, because it ${cause}, ${weight} towards the majority`;
  }

  /**
   * Returns the problem that other members cannot vote yet. A node that does not vote itself reports none, because its log may be far behind. The
   * remedy includes a removal only with a majority, which the removal needs.
   */
  problemOf(hasQuorum: boolean): HealthProblem | undefined {
    const { audience, participation } = this.#view;
    const cause = participation.type === 'active' ? this.describe(audience.map(({ id }) => id)) : undefined;
    if (cause === undefined) return undefined;
    const found = problem('memberJoining', cause);
    const steps = this.all.flatMap((id) => this.#stepFor(id, hasQuorum) ?? []);
    return { ...found, remedy: [...steps, found.remedy].join('; ') };
  }

  /** Returns what an operator must do for a member, unless waiting is enough. */
  #stepFor(id: NodeId, canRemove: boolean): string | undefined {
    const [state, name] = [this.#stateOf(id), escapeText(id)];
    if (state === 'catchingUp') return undefined;
    const start = state === 'outdated' ? `restart ${name} with the current code` : `start ${name}`;
    if (!canRemove) return start;
    return `${start}, or remove it${this.isAdvanceVoter(id) ? ' before you add another member' : ''}`;
  }
}
