import type { Founding, MeetMessage, Member, NodeId, NodeInfo } from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import type { SharedState } from '../state/shared-state.ts';
import { clusterIdOf, isSameProposal } from '../terms/cluster-id.ts';
import { Resend } from '../terms/resend.ts';
import { concurrencyDefault } from '../terms/settings.ts';

/** The incarnation that previously used a founder's id. If that incarnation sends messages again, two processes may be running under the id. */
interface Rival {
  readonly incarnation: IncarnationId;
  readonly heardAt: number;
  /** The number of times in a row that the messages of the two incarnations have alternated. */
  readonly alternations: number;
}

/**
 * If the messages of two incarnations with one id alternate this many times, two processes must be running. A few late frames from before a restart
 * would not cause that many alternations.
 */
const alternationsMin = 4;

/**
 * Founds a cluster at most once, after all its founders have met (rule P10).
 *
 * The founders exchange `meet` messages, each with a proposed *founding* (the cluster's initial configuration). Once all other founders propose the
 * same founding as this node, this node stores a *bond*: its durable decision to take part in this founding and no other. If this node first learns
 * of another founder's bond, it adopts that bond, even if the bond contains a former incarnation of this node. The cluster is founded once all
 * founders are bound to the same founding.
 *
 * A bond ends only if its node loses its storage. So two foundings are possible only if every founder loses its storage in between.
 */
export class Founder {
  readonly #shared: SharedState;
  readonly #onFounded: (founding: Founding) => void;
  /** Returns true if this founding is forbidden because another running cluster has answered. */
  readonly #isForbidden: (founding: Founding | undefined) => boolean;
  readonly #met = new Map<NodeId, IncarnationId>();
  readonly #rivals = new Map<NodeId, Rival>();
  /** For each other founder, the initial configuration that it last proposed, as the cluster id that results from it. */
  readonly #heard = new Map<NodeId, string>();
  /**
   * For each other founder, the cluster ids of the initial configurations to which it has durably bound itself. There can be several if the
   * founder has lost its storage.
   */
  readonly #bonds = new Map<NodeId, Set<string>>();
  #bond: Founding | undefined;
  /** An initial configuration to which another founder has durably bound itself. This node binds itself to it, too, unless it is already bound. */
  #adopted: Founding | undefined;
  /** The time at which this node last met a new incarnation of a founder. */
  #metAt = Number.NEGATIVE_INFINITY;
  #bondTicket = 0;
  /** True once this node has told the other founders that it is durably bound to the founding in `#bond`. */
  #isBondSent = false;
  readonly #resend = new Resend();
  #waitingForBefore = '';
  /** True once a `founding` event has reported the cluster id. No further event follows. */
  #isReported = false;

  constructor(
    shared: SharedState,
    onFounded: (founding: Founding) => void,
    isForbidden: (founding: Founding | undefined) => boolean,
  ) {
    this.#shared = shared;
    this.#onFounded = onFounded;
    this.#isForbidden = isForbidden;
    this.#met.set(shared.self.id, shared.incarnation);
  }

  get #members(): readonly Member[] {
    return this.#shared.settings.initial.members;
  }

  /** The initial configuration that this node proposes, with the incarnations of the founders that it has met so far. */
  get #proposal(): Founding {
    const { concurrency = concurrencyDefault, snapshot } = this.#shared.settings.initial;
    const incarnations = this.#members.flatMap(({ id }) => {
      const incarnation = this.#met.get(id);
      return incarnation === undefined ? [] : [[id, incarnation] as const];
    });
    return { members: this.#members, concurrency, incarnations, ...(snapshot && { snapshot }) };
  }

  /**
   * The initial configuration that this node sends to the other founders: the one to which it has durably bound itself, or else its current
   * proposal. Once the node is bound, not even a restart with different options changes the result.
   */
  get #stated(): Founding {
    return this.#bond ?? this.#proposal;
  }

  /** The founders that this node has not heard from yet. */
  get waitingFor(): readonly NodeId[] {
    if (this.#shared.founding !== undefined) return [];
    return this.#members.map(({ id }) => id).filter((id) => !this.#met.has(id));
  }

  /** Restores, from the storage, the initial configuration to which this node bound itself before a restart. */
  restore(founding: Founding): void {
    this.#bond = founding;
  }

  /** Repeatedly sends the founding to the other founders until the cluster is founded. If `now` is true, sends it immediately. */
  sendFounding(now: boolean): void {
    const { effects, settings, self, incarnation, founding } = this.#shared;
    this.#report();
    if (founding !== undefined || settings.origin !== 'founder' || this.#isForbidden(this.#bond ?? this.#adopted))
      return;
    this.#agree();
    if (now) this.#resend.reset();
    if (!this.#resend.take(this.#shared)) return;
    const others = this.#members.filter((member) => member.id !== self.id);
    // Send nothing while the `bind` record is being written. The other founders must not hear of this node's decision before it is durable, and
    // after the decision, this node must not propose any other founding.
    this.#isBondSent = this.#isBound;
    if (this.#bond === undefined || this.#isBound) {
      effects.send(others, { type: 'meet', incarnation, founding: this.#stated, bound: this.#isBound });
    }
    this.#conclude();
  }

  /** Emits a `founding` event if the missing founders or the cluster id have changed. */
  #report(): void {
    const { clusterId, effects, settings } = this.#shared;
    if (settings.origin !== 'founder' || this.#isReported) return;
    this.#isReported = clusterId !== undefined;
    const { waitingFor } = this;
    const text = JSON.stringify([waitingFor, clusterId]);
    if (text === this.#waitingForBefore) return;
    this.#waitingForBefore = text;
    effects.emit({ type: 'founding', waitingFor, cluster: clusterId });
  }

  #clusterIdOf(founding: Founding): string {
    return clusterIdOf(this.#shared.settings.cluster, founding);
  }

  /** True once this node's decision for one founding (`#bond`) is on disk, so that other founders may hear of it. */
  get #isBound(): boolean {
    return this.#bond !== undefined && this.#bondTicket <= this.#shared.writes.durable;
  }

  met(sender: NodeInfo, message: MeetMessage): void {
    const { founding, settings, window } = this.#shared;
    if (founding !== undefined) return this.#shared.sendFounded(sender, window.factOf(sender.id));
    if (settings.origin !== 'founder' || !this.#members.some((member) => member.id === sender.id)) return;
    if (!isSameProposal(message.founding, this.#stated)) return this.#reportDifference(sender.id, message.founding);
    const isNews = message.bound ? this.#noteBond(sender.id, message.founding) : this.#noteMeeting(sender, message);
    // Answer new information at once, unless two processes seem to run under one id. Each of their alternating messages would look new, and the
    // immediate answers would cause a message storm.
    if (isNews && !this.#hasRival) this.sendFounding(true);
    else this.#conclude();
  }

  #reportDifference(peer: NodeId, founding: Founding): void {
    const textOf = ({ members, concurrency, snapshot }: Founding): string =>
      `the members ${JSON.stringify(members)}, concurrency ${concurrency} and ${snapshot ? `a backup of round ${snapshot.round}` : 'no backup'}`;
    this.#shared.distrust(
      peer,
      `the peer creates the cluster with ${textOf(founding)}, and this node with ${textOf(this.#stated)}: give all founders the same members, concurrency and snapshot`,
    );
  }

  #noteBond(sender: NodeId, founding: Founding): boolean {
    const clusterId = this.#clusterIdOf(founding);
    const bonds = this.#bonds.get(sender) ?? new Set();
    const isNews = !bonds.has(clusterId);
    this.#bonds.set(sender, bonds.add(clusterId));
    if (!this.#met.has(sender)) this.#meet(sender, founding.incarnations.find(([id]) => id === sender)?.[1] ?? '');
    this.#adopted ??= founding;
    if (this.#bond === undefined) this.#agree();
    else if (isNews && clusterId !== this.#clusterIdOf(this.#bond)) this.#reportConflict(sender);
    return isNews;
  }

  /**
   * Reports a founder that has durably bound itself to a different founding than this node, so that the cluster cannot form. This can happen if
   * founders lose their storage during the founding. No entry has been appended then, and none can be appended.
   */
  #reportConflict(peer: NodeId): void {
    const reason =
      'the peer has bound itself to a founding with other incarnations: stop all founders, move their directories aside, and start them again. If they were restored, restore the backup again';
    this.#shared.distrust(peer, reason);
  }

  #noteMeeting(sender: NodeInfo, { incarnation, founding }: MeetMessage): boolean {
    const clusterId = this.#clusterIdOf(founding);
    const before = this.#met.get(sender.id);
    const isNews = before !== incarnation || this.#heard.get(sender.id) !== clusterId;
    if (before !== undefined && before !== incarnation) this.#rival(sender, before, incarnation);
    if (before !== incarnation) this.#meet(sender.id, incarnation);
    this.#heard.set(sender.id, clusterId);
    return isNews;
  }

  #meet(id: NodeId, incarnation: IncarnationId): void {
    this.#met.set(id, incarnation);
    this.#metAt = this.#shared.now;
  }

  /**
   * Records that a founder's incarnation has changed. If the two incarnations keep alternating, two processes run under one id, and this node tells
   * the one with the greater incarnation to stop. With that rule, all founders choose the same process.
   */
  #rival(sender: NodeInfo, before: IncarnationId, incarnation: IncarnationId): void {
    const { now, effects, settings } = this.#shared;
    const rival = this.#rivals.get(sender.id);
    const isBack = rival?.incarnation === incarnation && now < rival.heardAt + settings.tuning.retransmitMsMax * 2;
    const alternations = isBack ? rival.alternations + 1 : 0;
    this.#rivals.set(sender.id, { incarnation: before, heardAt: now, alternations });
    if (alternations < alternationsMin) return;
    effects.send([sender], { type: 'occupied', incarnation: before < incarnation ? before : incarnation });
    const reason = `the founder "${sender.id}" seems to be running in two processes: give each process its own id`;
    effects.emit({ type: 'difference', reason });
  }

  /** True if this node has recently received messages from two incarnations of the same founder. */
  get #hasRival(): boolean {
    const { now, effects, settings } = this.#shared;
    const silenceMs = settings.tuning.retransmitMsMax * 2;
    for (const { heardAt } of this.#rivals.values()) {
      if (now >= heardAt + silenceMs) continue;
      effects.wakeAt(heardAt + silenceMs);
      return true;
    }
    return false;
  }

  /** The founding that all founders propose, with the incarnations of all founders; `undefined` while they do not agree. */
  get #agreed(): Founding | undefined {
    const proposal = this.#proposal;
    if (proposal.incarnations.length < this.#members.length || this.#hasRival) return undefined;
    const clusterId = this.#clusterIdOf(proposal);
    const others = this.#members.filter(({ id }) => id !== this.#shared.self.id);
    return others.every(({ id }) => this.#heard.get(id) === clusterId) ? proposal : undefined;
  }

  /**
   * Durably binds this node to the founding on which all founders agree, or to which another founder is bound. First waits `foundingDelayMs`, so
   * that a cluster that is already running can answer. Otherwise, a second set of processes with empty disks could found a second cluster.
   */
  #agree(): void {
    const { effects, now, settings } = this.#shared;
    const founding = this.#adopted ?? this.#agreed;
    if (this.#bond !== undefined || founding === undefined || this.#isForbidden(founding)) return;
    // This founding would not create the cluster that the `clusterId` option names. Keep waiting, because that cluster may still answer.
    if (settings.clusterId !== undefined && settings.clusterId !== this.#clusterIdOf(founding)) return;
    const due = this.#metAt + settings.tuning.foundingDelayMs;
    if (now < due) effects.wakeAt(due);
    else if (settings.mayFound?.() !== false) this.#bind(founding);
  }

  #bind(founding: Founding): void {
    this.#bond = founding;
    this.#bondTicket = this.#shared.effects.persist([{ type: 'bind', founding }]);
  }

  /** Called after each durable write. Once the `bind` record is on disk, tells the other founders that this node is bound. */
  persisted(): void {
    if (this.#isBound && !this.#isBondSent) this.sendFounding(true);
  }

  #conclude(): void {
    const { founding, self } = this.#shared;
    if (founding !== undefined || this.#bond === undefined || !this.#isBound || this.#isForbidden(this.#bond)) return;
    const clusterId = this.#clusterIdOf(this.#bond);
    if (this.#bond.members.every(({ id }) => id === self.id || this.#bonds.get(id)?.has(clusterId) === true))
      this.#onFounded(this.#bond);
  }

  privateFields(): object {
    return [
      [this.#met, this.#rivals, this.#heard, this.#bonds, this.#bond, this.#adopted, this.#metAt, this.#isBondSent],
      [this.#resend, this.#isReported, { bondTicket: this.#bondTicket, waitingForBefore: this.#waitingForBefore }],
    ];
  }
}
