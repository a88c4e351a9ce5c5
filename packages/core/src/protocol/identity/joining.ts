import type { ClusterId, FoundedMessage, Founding, NodeId, Sender } from '../../contracts/index.ts';
import type { SharedState } from '../state/shared-state.ts';
import { clusterIdOf } from '../terms/cluster-id.ts';

/** A node joins a cluster only if no other cluster answers within this time, in milliseconds. */
const contradictionMs = 2_000;

/**
 * A cluster that has not answered for this many milliseconds is no longer considered for joining. A running cluster answers more often, because
 * this node sends a request at least every 2 s.
 */
const silenceMs = 10_000;

/** The maximum number of answering clusters that this node remembers while it decides which one to join. Further ones are ignored. */
const candidatesMax = 8;

interface CandidateCluster {
  readonly founding: Founding;
  readonly from: NodeId;
  readonly since: number;
  heardAt: number;
}

/**
 * Finds the cluster for a node that does not know where it belongs: a new node, or a member that has lost its disk (see Identity in
 * docs/protocol.md).
 *
 * The node trusts only the members in its `members` option. It joins at once if the initial configuration of the answering cluster contains the
 * node's current incarnation, because the node is then one of its founders.
 */
export class Joining {
  readonly #shared: SharedState;
  readonly #onFounded: (founding: Founding) => void;
  readonly #candidates = new Map<ClusterId, CandidateCluster>();
  /** The first running cluster that has answered this node, now or before a restart. This node must not found any other cluster. */
  #lateFor: ClusterId | undefined;
  /** The time at which this node began to wait for an answer after a restart; `undefined` once the silence has been reported. */
  #silentSince: number | undefined = Number.NEGATIVE_INFINITY;

  constructor(shared: SharedState, onFounded: (founding: Founding) => void) {
    this.#shared = shared;
    this.#onFounded = onFounded;
  }

  /** True if a running cluster has answered this node, now or before a restart. */
  get isLate(): boolean {
    return this.#lateFor !== undefined;
  }

  /** Returns true if this node must not go ahead with `founding`, because another cluster has already answered it. */
  forbids(founding: Founding | undefined): boolean {
    const { cluster } = this.#shared.settings;
    return this.isLate && (founding === undefined || clusterIdOf(cluster, founding) !== this.#lateFor);
  }

  /** Restores the id of the cluster that has answered this node, from a record in the storage. */
  restore(cluster: ClusterId): void {
    this.#lateFor = cluster;
  }

  /** Handles a member's report of how its cluster was founded. Returns whether that cluster may be this node's. */
  founded(sender: Sender, { founding, receiver }: FoundedMessage): boolean {
    const { incarnation, now, effects, self, settings } = this.#shared;
    const { cluster } = sender;
    if (cluster === undefined || !settings.initial.members.some(({ id }) => id === sender.id)) return false;
    if (clusterIdOf(settings.cluster, founding) !== cluster)
      return this.#refuse(sender, 'the founding that the peer reports does not match the id of its cluster');
    const wanted = settings.clusterId;
    if (wanted !== undefined && wanted !== cluster)
      return this.#refuse(sender, `the peer belongs to the cluster ${cluster}, but the clusterId option is ${wanted}`);
    const isNamed = founding.incarnations.some(([id, named]) => id === self.id && named === incarnation);
    if (isNamed || wanted === cluster) {
      // If the log lists another incarnation under this node's id, the members need a moment to check whether that incarnation still runs. Until
      // `heldBackUntil`, this node neither gets the state nor appends. It still joins now, so that its `rejoin` requests name this cluster. A
      // request that names no cluster could be granted by another cluster.
      const isOwned = !isNamed && receiver?.incarnation !== undefined && this.#shared.clusterId === undefined;
      if (isOwned) this.#shared.heldBackUntil = now + Math.min(contradictionMs, settings.tuning.challengeMs);
      this.#onFounded(founding);
      return true;
    }
    const known = this.#candidates.get(cluster);
    if (known !== undefined) known.heardAt = now;
    else if (this.#candidates.size < candidatesMax)
      this.#candidates.set(cluster, { founding, from: sender.id, since: now, heardAt: now });
    if (this.#lateFor === undefined) effects.persist([{ type: 'late', cluster }]);
    this.#lateFor ??= cluster;
    this.#forgetSilent();
    if (this.#candidates.size > 1) this.#reportContradiction();
    effects.wakeAt(now + contradictionMs);
    return this.#candidates.size === 1;
  }

  #forgetSilent(): void {
    const { now } = this.#shared;
    for (const [cluster, { heardAt }] of this.#candidates)
      if (this.#candidates.size > 1 && now >= heardAt + silenceMs) this.#candidates.delete(cluster);
  }

  #refuse(sender: Sender, reason: string): false {
    this.#shared.distrust(sender.id, reason);
    return false;
  }

  #reportContradiction(): void {
    const names = [...this.#candidates].map(([cluster, { from }]) => `${cluster} (${from})`).join(' and ');
    const reason = `several clusters with the same name answer: ${names}. Set the clusterId option to the id of the one to join`;
    const [first] = this.#candidates.values();
    this.#shared.distrust(first?.from ?? '', reason);
  }

  /** Joins the cluster that has answered, unless another one also answers within `contradictionMs`. */
  check(): void {
    const { clusterId, now, effects } = this.#shared;
    const [candidate] = this.#candidates.values();
    if (clusterId !== undefined || this.#candidates.size > 1) return;
    if (candidate === undefined) return this.#reportSilence();
    const due = Math.max(candidate.since + contradictionMs, this.#shared.heldBackUntil);
    if (now < due) effects.wakeAt(due);
    else this.#onFounded(candidate.founding);
  }

  /** Reports that the expected cluster is not answering. An operator may have removed the cluster. */
  #reportSilence(): void {
    const { effects, now, settings } = this.#shared;
    const cluster = settings.clusterId ?? this.#lateFor;
    if (cluster === undefined || this.#silentSince === undefined) return;
    if (this.#silentSince < 0) this.#silentSince = now;
    const due = this.#silentSince + silenceMs;
    if (now < due) return effects.wakeAt(due);
    this.#silentSince = undefined;
    const obstacle = settings.clusterId === undefined ? 'storage of this node' : 'clusterId option';
    const reason = `this node is waiting for the cluster ${cluster}: start it, or remove the ${obstacle} to create a new one`;
    effects.emit({ type: 'difference', reason });
  }

  privateFields(): object {
    return [this.#candidates, this.#lateFor, this.#silentSince];
  }
}
