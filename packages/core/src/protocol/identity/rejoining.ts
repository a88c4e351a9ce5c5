import type {
  ClusterId,
  FoundedMessage,
  IncarnationId,
  MemberFact,
  NodeId,
  NodeInfo,
  OccupiedMessage,
  Rejoin,
  RejoinMessage,
  RoundNum,
} from '../../contracts/index.ts';
import type { Fetcher } from '../follow/fetcher.ts';
import type { SharedState } from '../state/shared-state.ts';
import { IdentityConflict } from '../terms/invariant.ts';
import { Resend } from '../terms/resend.ts';
import type { Lives } from './lives.ts';

/**
 * After this many unsuccessful requests from a node, voters that do not lead append its `rejoin` entry, and bid for leadership to do so. The
 * number is greater if the entry replaces an incarnation, because the leader must first challenge that incarnation.
 */
const requestsMin = 3;
const requestsMinToReplace = 10;

/**
 * Only one in this many of a voter's `rejoin` appends may depose a working leader. On slow disks, the leader may still be handling the request
 * when the voters step in. But the leader may also not hear the requester, which would then never get its vote.
 */
const grantsPerDeposal = 5;

/** A newcomer gives up if the incarnation to be replaced keeps answering for this many milliseconds. */
const occupiedMs = 30_000;

/** Two requests from one node belong to the same series if they are at most this many milliseconds apart. */
const requestGapMsMax = 10_000;

/** A request from another node to rejoin. */
interface Request {
  readonly incarnation: IncarnationId;
  readonly firstAt: number;
  heardAt: number;
  /** The incarnation to be replaced. Set only if that incarnation did not answer the last challenge. */
  silent: IncarnationId | undefined;
  /** The attempt at which the incarnation to be replaced was first found running. */
  refusedAttempt: number | undefined;
  /** Until this time, the `rejoin` entry appended for the request may still take effect. */
  grantedUntil: number;
  /** How often this node has appended an entry for this incarnation, in all series of requests. */
  grants: number;
}

/** Appends a `rejoin` entry. If `sparesLeader` is true, the append bids for leadership only if the `BidGuard` agrees. */
type AppendRejoin = (rejoin: Rejoin, sparesLeader: boolean) => void;

/**
 * Records a new incarnation in the log, for this node or for a peer, so that the node may vote (rule P10).
 *
 * A new member, or one that has lost its disk, repeats a `rejoin` request (`ask`). The receivers (`asked`) first check that the old incarnation,
 * if any, no longer answers. Then the leader appends the entry. If the requests continue, the other voters append it in round robin. A new
 * member asks only once it has caught up, so that the majority never depends on a node that cannot vote yet.
 */
export class Rejoining {
  readonly #shared: SharedState;
  readonly #lives: Lives;
  readonly #fetcher: Fetcher;
  readonly #isLeading: () => boolean;
  readonly #append: AppendRejoin;
  /** The log's record of this node, according to the last report of a peer. */
  #ownFact: MemberFact | undefined;
  #factCluster: ClusterId | undefined;
  #attempt = 0;
  /** The round that a new member must apply before it asks for its vote. */
  #catchUpTo: RoundNum = Number.POSITIVE_INFINITY;
  #isCatchingUp = false;
  /** The time at which a member first reported that another process is running under this node's id. */
  #displacedAt = 0;
  readonly #resend = new Resend();
  readonly #requests = new Map<NodeId, Request>();

  constructor(shared: SharedState, lives: Lives, fetcher: Fetcher, isLeading: () => boolean, append: AppendRejoin) {
    this.#shared = shared;
    this.#lives = lives;
    this.#fetcher = fetcher;
    this.#isLeading = isLeading;
    this.#append = append;
  }

  /**
   * Repeatedly asks the members to append a `rejoin` entry, until this node knows that the log contains its incarnation. `isLate`
   * is true if a running cluster has answered.
   */
  ask(isLate: boolean): void {
    const { founding, incarnation, effects, participation, self, settings, window, audience } = this.#shared;
    if (participation.type !== 'passive') return;
    const asks = founding === undefined ? settings.origin === 'newcomer' || isLate : this.#shared.isMember === true;
    if (!asks || window.incarnationOf(self.id) === incarnation) return;
    const fact = this.#ownFact ?? window.factOf(self.id);
    // Only a new member must catch up first. A member that has lost its disk already counts towards the size of the majority.
    const mustWait = fact?.incarnation === undefined && !this.#hasCaughtUp();
    if (this.#isCatchingUp && !mustWait && fact?.incarnation === undefined) {
      // Restart the count of requests. The leader could grant none of the earlier ones, so they must not make another voter bid.
      this.#attempt = 0;
      this.#resend.reset();
    }
    this.#isCatchingUp = mustWait;
    if ((mustWait && founding !== undefined) || !this.#resend.take(this.#shared)) return;
    // A request without `since` only asks how the cluster was founded.
    const since = mustWait ? undefined : fact?.since;
    this.#attempt += 1;
    // Once the request takes effect, no later life of this node may found a cluster. So the request waits until the storage has
    // recorded that a cluster has answered.
    const request = { type: 'rejoin', incarnation, since, attempt: this.#attempt } as const;
    for (const node of audience) effects.sendDurably(node, request);
  }

  /**
   * Returns true once this node has applied everything that its peers had committed when it learned that it is a member. If it became a voter
   * earlier, majorities would depend on a node that cannot vote yet, and may never get the state. The target round stays fixed, because under
   * load a new member would never reach the end of the log.
   */
  #hasCaughtUp(): boolean {
    const { isMember, learner, window } = this.#shared;
    if (isMember !== true || learner.disoriented) return false;
    this.#catchUpTo = Math.min(this.#catchUpTo, this.#fetcher.committedByPeers ?? Number.POSITIVE_INFINITY);
    return window.applied >= this.#catchUpTo;
  }

  /** Handles a peer's report of what the log records about this node. */
  noteFact(cluster: ClusterId, fact: MemberFact | undefined): void {
    // A peer that lags may only know an earlier record. Before this node has joined, the report may also come from another
    // cluster.
    const isSame = this.#factCluster === cluster;
    if (fact === undefined || (isSame && this.#ownFact !== undefined && fact.since <= this.#ownFact.since)) return;
    this.#ownFact = fact;
    this.#factCluster = cluster;
    if (fact.incarnation === this.#shared.incarnation) this.#shared.heldBackUntil = Number.NEGATIVE_INFINITY;
    // The next request can take effect, so it is sent immediately.
    this.#resend.reset();
  }

  /** Reports that the log of a peer which is ahead no longer lists this node. The peer may refuse to send the entries that contain the removal. */
  noteRemoval({ id }: NodeInfo, { committed, receiver }: FoundedMessage): void {
    const { effects, isMember, learner } = this.#shared;
    if (receiver !== undefined || isMember !== true || committed <= learner.committed) return;
    const reason = `the log of "${id}" does not list this node: if it was removed, stop it, or add it again with members.add`;
    effects.emit({ type: 'difference', reason });
  }

  /**
   * Handles a request from another node to rejoin. The leader appends the entry. If there seems to be no leader, another member
   * does.
   */
  asked(sender: NodeInfo, { incarnation, since, attempt }: RejoinMessage): void {
    const { effects, participation, settings, window } = this.#shared;
    const receiver = window.factOf(sender.id);
    this.#shared.sendFounded(sender, receiver);
    // Only members can rejoin, because anyone on the bus can invent ids (H81).
    if (participation.type !== 'active' || receiver === undefined) return;
    if (since === undefined || receiver.since !== since || receiver.incarnation === incarnation) return;
    // Do not give a vote to a new member that lacks entries which this node no longer retains. It may have fallen behind since it caught up. A
    // member that runs an older release even asks before it has any state.
    const lacked = (this.#shared.peers.get(sender.id)?.committed ?? 0) + 1;
    if (receiver.incarnation === undefined && lacked < this.#fetcher.retained) return;
    const request = this.#requestOf(sender.id, incarnation);
    if (effects.now < request.grantedUntil) return;
    // Every voter checks whether the old incarnation still answers, so that it already has the result if it must append the entry.
    const replaced = receiver.incarnation;
    const isFree = replaced === undefined || this.#isSilent(sender, replaced, request, attempt);
    const rotation = attempt - (replaced === undefined ? requestsMin : requestsMinToReplace);
    if (!isFree || !(this.#isLeading() || this.#isAppender(sender.id, rotation))) return;
    request.grantedUntil = effects.now + settings.tuning.attemptMs * 2;
    request.grants += 1;
    this.#append({ node: sender.id, incarnation, since }, request.grants % grantsPerDeposal !== 0);
  }

  /** Returns true if this node must append the `rejoin` entry for this request. Without a leader, the voters do so in round robin. */
  #isAppender(asker: NodeId, rotation: number): boolean {
    const { self, window } = this.#shared;
    const voters = (window.latest?.members ?? [])
      .map((member) => member.id)
      .filter((id) => id !== asker)
      .sort();
    return rotation > 0 && voters[rotation % voters.length] === self.id;
  }

  #requestOf(node: NodeId, incarnation: IncarnationId): Request {
    const { now } = this.#shared;
    const known = this.#requests.get(node);
    const isRecent = known !== undefined && now < known.heardAt + requestGapMsMax;
    if (isRecent && known.incarnation === incarnation) {
      known.heardAt = now;
      return known;
    }
    const request = {
      incarnation,
      // Two processes with the same id may send requests alternately.
      firstAt: isRecent ? known.firstAt : now,
      heardAt: now,
      silent: undefined,
      refusedAttempt: undefined,
      grantedUntil: Number.NEGATIVE_INFINITY,
      grants: known?.incarnation === incarnation ? known.grants : 0,
    };
    this.#requests.set(node, request);
    return request;
  }

  /** Returns whether the incarnation that would be replaced no longer answers (rule P15). */
  #isSilent(sender: NodeInfo, replaced: IncarnationId, request: Request, attempt: number): boolean {
    const { effects } = this.#shared;
    const state = this.#lives.livenessOf(sender.id, replaced, request.firstAt);
    // While a new challenge is open, the result of the last one counts, but only for the same incarnation.
    if (state === 'waiting') return request.silent === replaced;
    request.silent = state === 'silent' ? replaced : undefined;
    if (state === 'silent') return true;
    effects.send([sender], { type: 'occupied', incarnation: replaced });
    request.refusedAttempt ??= attempt;
    const reason = `two processes with different storage are running under the id "${sender.id}": give each process its own id`;
    // Late requests from a former life prove nothing. Report the conflict only if the requests continue, because then the sender is running.
    if (attempt > request.refusedAttempt + 1) this.#shared.distrust(sender.id, reason);
    return false;
  }

  /**
   * Handles a member's report that the incarnation to be replaced is still running.
   *
   * @throws `IdentityConflict` (`occupied`) if such reports have kept coming for 30 s.
   */
  occupied(sender: NodeInfo, { incarnation }: OccupiedMessage): void {
    const { effects, isDisplaced, now, participation, self } = this.#shared;
    if (incarnation === this.#shared.incarnation || participation.type !== 'passive') return;
    if (!isDisplaced) {
      this.#displacedAt = now;
      // Ask again immediately, because the members report the conflict only after further requests.
      this.#resend.reset();
      const problem = `another process is running under the id "${self.id}", so this node gets no state and cannot append`;
      effects.emit({ type: 'difference', reason: `${problem}: stop one of them, or give each its own id` });
    }
    this.#shared.isOwnerReported = true;
    this.#shared.heldBackUntil = now + requestGapMsMax;
    if (now >= this.#displacedAt + occupiedMs)
      throw new IdentityConflict('occupied', `"${sender.id}" still gets answers from incarnation ${incarnation}`);
  }

  privateFields(): object {
    return [
      [this.#ownFact, this.#factCluster, this.#attempt, this.#displacedAt, this.#resend, this.#requests],
      [this.#catchUpTo, this.#isCatchingUp],
    ];
  }
}
