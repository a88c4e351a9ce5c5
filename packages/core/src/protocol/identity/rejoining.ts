import type {
  ClusterId,
  FoundedMessage,
  MemberFact,
  NodeId,
  NodeInfo,
  OccupiedMessage,
  RejoinMessage,
  RoundNum,
} from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import type { Fetcher } from '../follow/fetcher.ts';
import type { SharedState } from '../state/shared-state.ts';
import { advanceSince } from '../terms/advance-request.ts';
import { CatchUpPasses } from '../terms/catch-up-passes.ts';
import { IdentityConflict } from '../terms/invariant.ts';
import { Resend } from '../terms/resend.ts';
import { AdvanceVotes, type Granter } from './advance-votes.ts';
import type { Lives } from './lives.ts';

/**
 * Normally, the leader appends the `rejoin` entry that a node requests. After this many unsuccessful requests, the other voters append it, and
 * start an election to do so. The second limit applies if the entry replaces an earlier incarnation of the node. It is greater, because the leader
 * must first wait to see whether that incarnation still answers.
 */
const requestsMin = 3;
const requestsMinToReplace = 10;

/**
 * A voter that appends a `rejoin` entry in place of the leader may depose a working leader on only one in this many tries. It does so rarely,
 * because a leader with a slow disk may still be handling the request. It must do so sometimes, because the leader may not hear the requesting
 * node, which would then never become a voter.
 */
const grantsPerDeposal = 5;
/** An advance vote is urgent, and its request does not reach a leader that the new member does not know. */
const advanceGrantsPerDeposal = 2;

/** A node that wants to rejoin stops with an error if another process with its id keeps answering the members for this many milliseconds. */
const occupiedMs = 30_000;

/** Two `rejoin` requests from one node count as repetitions of one request if they are at most this many milliseconds apart. */
const requestGapMsMax = 10_000;

/** A request from another node to rejoin. */
interface Request {
  readonly incarnation: IncarnationId;
  /** The round of the log's record that the request would replace. A node that was removed and added again names a later round. */
  readonly since: RoundNum;
  readonly firstAt: number;
  heardAt: number;
  /**
   * The node's old incarnation, which the request would replace. Set only if that incarnation did not answer the last check whether it still runs.
   */
  silent: IncarnationId | undefined;
  /** The `attempt` number of the first request that was refused because the node's old incarnation is still running. */
  refusedAttempt: number | undefined;
  /** Until this time, the `rejoin` entry appended for the request may still take effect. */
  grantedUntil: number;
  /** How often this node has appended a `rejoin` entry for this incarnation. A pause in the requests does not reset the count. */
  grants: number;
}

/**
 * Records a new incarnation in the log, for this node or for a peer, so that the node may vote (rule P10).
 *
 * A new member, or one that has lost its disk, repeats a `rejoin` request (`ask`). The receivers (`asked`) first check that the old incarnation, if
 * any, no longer answers. Then the leader appends a `rejoin` entry. If the requests continue, the other voters append it in round robin. Until a
 * new member has caught up, its requests are *advance* ones, which `AdvanceVotes` grants only if the majority does not grow.
 */
export class Rejoining {
  readonly #shared: SharedState;
  readonly #lives: Lives;
  readonly #fetcher: Fetcher;
  readonly #granter: Granter;
  readonly #advanceVotes: AdvanceVotes;
  /** The log's record of this node, according to the last report of a peer. */
  #ownFact: MemberFact | undefined;
  #factCluster: ClusterId | undefined;
  #attempt = 0;
  #passes: CatchUpPasses | undefined;
  /** True while the requests of this node are advance ones. */
  #isCatchingUp = false;
  #wasPassive = false;
  /** The time at which a member first reported that another process is running under this node's id. */
  #displacedAt = 0;
  readonly #resend = new Resend();
  readonly #requests = new Map<NodeId, Request>();

  constructor(shared: SharedState, lives: Lives, fetcher: Fetcher, granter: Granter) {
    this.#shared = shared;
    this.#lives = lives;
    this.#fetcher = fetcher;
    this.#granter = granter;
    this.#advanceVotes = new AdvanceVotes(shared, granter);
  }

  /**
   * Repeatedly asks the members to append a `rejoin` entry, until this node knows that the log contains its incarnation. `isLate`
   * is true if a running cluster has answered.
   */
  ask(isLate: boolean): void {
    const { incarnation, effects, self, settings, window, audience } = this.#shared;
    const { isReturning } = this;
    if (!isReturning && !this.#lacksVote(isLate)) return;
    const fact = this.#ownFact ?? window.factOf(self.id);
    // A member that has lost its disk need not catch up first, because it already counts towards the size of the majority.
    const isAdvance = (fact?.incarnation ?? incarnation) === incarnation && (isReturning || !this.#hasCaughtUp());
    if (this.#isCatchingUp && !isAdvance && fact?.incarnation === undefined) {
      // This node has just caught up, so restart the count of its requests. The leader could not grant the earlier ones, and a high count would
      // make another voter start an election to append the `rejoin` entry.
      this.#attempt = 0;
      this.#resend.reset();
    }
    this.#isCatchingUp = isAdvance;
    if (!this.#resend.take(this.#shared)) return;
    // A request without `since` only asks how the cluster was founded, and what its log records about this node.
    const since = fact && (isAdvance ? advanceSince(fact) : fact.since);
    this.#attempt += 1;
    // Once a `rejoin` request takes effect, this node must never found another cluster, not even after a restart. So the request is sent only after
    // the storage has recorded that a running cluster has answered.
    const request = { type: 'rejoin', incarnation, since, attempt: this.#attempt } as const;
    // The members that this node knows from the start of the log may all be gone.
    const given = isAdvance
      ? settings.initial.members.filter(({ id }) => id !== self.id && !this.#shared.knows(id))
      : [];
    for (const node of [...audience, ...given]) effects.sendDurably(node, request);
  }

  /** Returns true if this node is a member, or may be one, and its own log lacks its incarnation. */
  #lacksVote(isLate: boolean): boolean {
    const { founding, incarnation, isMember, participation, self, settings, window } = this.#shared;
    if (participation.type !== 'passive' || window.incarnationOf(self.id) === incarnation) return false;
    // A node that is behind may lack the entry that adds it.
    return founding === undefined ? settings.origin === 'newcomer' || isLate : isMember || this.#fetcher.behind;
  }

  /**
   * True if this node was removed and added again, and has not fetched these entries. Its own log still lists its incarnation, but a peer has reported
   * a later record. The node is then a new member that has not caught up. It may ask under its old incarnation, because its storage has all promises.
   */
  get isReturning(): boolean {
    const { clusterId, incarnation, participation, self, window } = this.#shared;
    const fact = this.#factCluster === clusterId ? this.#ownFact : undefined;
    if (fact === undefined || fact.since <= window.applied) return false;
    const isListed = participation.type !== 'passive' || window.incarnationOf(self.id) === incarnation;
    return isListed && (fact.incarnation ?? incarnation) === incarnation;
  }

  #hasCaughtUp(): boolean {
    const { isMember, learner, now, settings, window } = this.#shared;
    const end = this.#fetcher.committedByPeers;
    if (isMember !== true || learner.disoriented || end === undefined) {
      this.#passes = undefined;
      return false;
    }
    this.#passes ??= new CatchUpPasses();
    return this.#passes.isOver(window.applied, end, now, settings.tuning);
  }

  /** Must be called on each step. Grants advance requests, and tells the members once the log has made this node a voter. */
  run(): void {
    this.#advanceVotes.run();
    const { audience, founding, participation, self, window } = this.#shared;
    const wasPassive = this.#wasPassive;
    this.#wasPassive = participation.type === 'passive';
    if (!wasPassive || this.#wasPassive) return;
    const isFounder = window.factOf(self.id)?.since === (founding?.snapshot?.round ?? 0);
    if (!isFounder) this.#fetcher.sendProgress(audience, false, true);
    this.#isCatchingUp = false;
    this.#passes = undefined;
  }

  /**
   * Tells a new member that the log lists it, if it may get an advance vote. It then asks at once. A member that returns with its old log has no
   * other way to learn that it must ask.
   */
  invite(node: NodeId): void {
    const { self, window } = this.#shared;
    if (node !== self.id && window.keepsMajorityWith(node))
      this.#shared.sendFounded(this.#shared.nodeOf(node), window.factOf(node));
  }

  /** Handles a peer's report of what the log records about this node. */
  noteFact(cluster: ClusterId, fact: MemberFact | undefined): void {
    // Ignore a report that is not newer than the known one, because a peer that lags may know only an earlier record of this node. Reports from
    // different clusters, which can arrive before this node has joined, are not compared.
    const isSame = this.#factCluster === cluster;
    if (fact === undefined || (isSame && this.#ownFact !== undefined && fact.since <= this.#ownFact.since)) return;
    this.#ownFact = fact;
    this.#factCluster = cluster;
    if (fact.incarnation === this.#shared.incarnation) this.#shared.heldBackUntil = Number.NEGATIVE_INFINITY;
    // With the new record, the next `rejoin` request can succeed, so send it immediately.
    this.#resend.reset();
  }

  /**
   * Emits a `difference` event if a peer with a longer log no longer lists this node as a member. This node may not learn of its removal in any
   * other way, because the peer may refuse to send it the entries that contain the removal.
   */
  noteRemoval({ id }: NodeInfo, { committed, receiver }: FoundedMessage): void {
    const { effects, isMember, learner } = this.#shared;
    if (receiver !== undefined || isMember !== true || committed <= learner.committed) return;
    const reason = `the log of "${id}" does not list this node: if it was removed, stop it, or add it again with members.add`;
    effects.emit({ type: 'difference', reason });
  }

  /**
   * Handles another node's request to record its incarnation in the log. If this node leads, it appends the `rejoin` entry. If the requests
   * continue, there seems to be no leader, and the other voters append the entry in round robin.
   */
  asked(sender: NodeInfo, { incarnation, since, attempt }: RejoinMessage): void {
    const { effects, participation, settings, window } = this.#shared;
    const receiver = window.factOf(sender.id);
    this.#shared.sendFounded(sender, receiver);
    // Only members can rejoin, because anyone on the bus can invent ids (H81).
    if (participation.type !== 'active' || receiver === undefined) return;
    if (since === advanceSince(receiver) && receiver.incarnation === undefined)
      return this.#askedInAdvance(sender.id, incarnation, receiver, attempt);
    if (since === undefined || receiver.since !== since || receiver.incarnation === incarnation) return;
    // Do not make a new member a voter if it lacks entries that this node has already discarded. A new member sends this request once it has caught
    // up, but it may have fallen behind again.
    const lacked = (this.#shared.peers.get(sender.id)?.committed ?? 0) + 1;
    if (receiver.incarnation === undefined && lacked < this.#fetcher.retained) return;
    const request = this.#requestOf(sender.id, incarnation, since);
    if (effects.now < request.grantedUntil) return;
    // Every voter, and not only the leader, checks whether the old incarnation still answers. So a voter already has the result if it must later
    // append the entry in place of the leader.
    const replaced = receiver.incarnation;
    const isFree = replaced === undefined || this.#isSilent(sender, replaced, request, attempt);
    const rotation = attempt - (replaced === undefined ? requestsMin : requestsMinToReplace);
    if (isFree && (this.#granter.isLeading() || this.#isAppender(sender.id, rotation)))
      this.#append(request, settings.entries.rejoin({ node: sender.id, incarnation, since }));
  }

  /** Handles an advance request. Only a leader grants one. So if the requests continue, the other voters append a no-op, in order to lead. */
  #askedInAdvance(node: NodeId, incarnation: IncarnationId, fact: MemberFact, attempt: number): void {
    const { now, settings, window } = this.#shared;
    this.#advanceVotes.note({ node, incarnation, since: fact.since });
    if (this.#granter.isLeading() || !window.keepsMajorityWith(node)) return;
    const request = this.#requestOf(node, incarnation, advanceSince(fact));
    // `attempt` also counts the requests that no leader could grant, so give the leader time from the first one that it could.
    const isDue = now >= Math.max(request.grantedUntil, request.firstAt + settings.tuning.retransmitMs * requestsMin);
    if (isDue && this.#isAppender(node, attempt - requestsMin))
      this.#append(request, settings.entries.noop, advanceGrantsPerDeposal);
  }

  #append(request: Request, entry: Entry, perDeposal = grantsPerDeposal): void {
    const { now, settings } = this.#shared;
    request.grantedUntil = now + settings.tuning.attemptMs * 2;
    request.grants += 1;
    this.#granter.append(entry, request.grants % perDeposal !== 0);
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

  #requestOf(node: NodeId, incarnation: IncarnationId, since: RoundNum): Request {
    const { now } = this.#shared;
    const known = this.#requests.get(node);
    const isRecent = known !== undefined && now < known.heardAt + requestGapMsMax;
    if (isRecent && known.incarnation === incarnation && known.since === since) {
      known.heardAt = now;
      return known;
    }
    const request = {
      incarnation,
      since,
      // Keep the time of the first request although the incarnation has changed, because two processes with the same id may
      // send requests alternately.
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
    // While the current check still waits for an answer, use the result of the previous check, if that concerned the same incarnation.
    if (state === 'waiting') return request.silent === replaced;
    request.silent = state === 'silent' ? replaced : undefined;
    if (state === 'silent') return true;
    effects.send([sender], { type: 'occupied', incarnation: replaced });
    request.refusedAttempt ??= attempt;
    const reason = `two processes with different storage are running under the id "${sender.id}": give each process its own id`;
    // A single request may be a late message from a process that has ended. Report the conflict only if the requests continue,
    // because then the sender is running.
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
      [this.#passes, this.#isCatchingUp, this.#wasPassive, this.#advanceVotes],
    ];
  }
}
