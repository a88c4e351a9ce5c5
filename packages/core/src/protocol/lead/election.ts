import type { AbstentionMessage, CoordNum, NodeId, NodeInfo, PromiseMessage, RoundNum } from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import type { SharedState } from '../state/shared-state.ts';
import { nextCoordNum, sameCoordNum } from '../terms/coord-num.ts';
import { hasAnswers, spareVotes } from '../terms/quorum.ts';
import { Resend } from '../terms/resend.ts';
import type { Epoch } from '../terms/snapshot-image.ts';
import { Mandate } from './mandate.ts';
import { bidEnd } from './no-quorum.ts';

type PromisedRounds = Pick<PromiseMessage, 'incarnation' | 'from' | 'through' | 'accepted'>;

/**
 * Runs this node's elections (Paxos phase 1). A *bid* is an attempt to become the leader, and a `Mandate` holds the state of a bid and of the
 * leadership that follows. After a membership change, this class also collects the promises of the new voters (rule P5).
 *
 * `start` creates a `Mandate` under a new coordination number, and `requestPromises` sends and repeats `prepare`. The answers arrive in
 * `promised` and `abstained`. The node usually stores its own promise last, and `persisted` counts it. Once a majority covers the next round,
 * the node leads, and `onProgress` fires. `end` drops the mandate, and can delay the next bid by a random back-off.
 *
 * Invariant: in every uncommitted round up to `mandate.horizon`, a majority of that round's voters has promised the number.
 */
export class Election {
  readonly #shared: SharedState;
  /** Called when this node may propose in more rounds than before, because a majority of their voters has promised its number. */
  readonly #onProgress: (mandate: Mandate) => void;
  mandate: Mandate | undefined;
  /**
   * This node's last mandate (period of leadership) in which voter hooks rejected entries. It is kept until all its proposed rounds are committed,
   * so that the next mandate knows which entries to replace.
   */
  former: Mandate | undefined;
  #losses = 0;
  #lostAt = 0;
  /** The earliest time at which this node may start its next election. Each lost election delays it. */
  #notBefore = 0;
  /**
   * The time from the start of this node's last election to the first promise. It lengthens the back-off on a slow network, because a new leader
   * needs several times as long to commit its first entry.
   */
  #answerMs = 0;
  /** The last coordination number under which this node voted for another node. */
  #yieldedTo: CoordNum | undefined;

  constructor(shared: SharedState, onProgress: (mandate: Mandate) => void) {
    this.#shared = shared;
    this.#onProgress = onProgress;
  }

  get leading(): boolean {
    return this.mandate?.established === true || this.mandate?.isRenewal === true;
  }

  /**
   * Returns true if this node may become the leader, because it is a voter in some round of the window. Returns `undefined` if the voters of the
   * next round are not known yet. Returns false for an outdated node: it applies no entries, so it never learns the voters of later rounds.
   */
  eligible(): boolean | undefined {
    const { window, learner, outdated } = this.#shared;
    if (outdated !== undefined) return false;
    if (window.epochOf(learner.committed + 1) === undefined) return undefined;
    return window.epochs.some((epoch) => this.#shared.isVoterIn(epoch));
  }

  /** Starts a bid, unless a bid is in progress, the back-off has not elapsed, or this node may not propose. */
  start(isUnopposed = false): void {
    const { acceptor, isConfirmed, leader, learner, settings, self, now, effects, writes } = this.#shared;
    if (this.mandate !== undefined || !isConfirmed || this.eligible() !== true) return;
    // A node whose disk hangs should let another node lead (H47).
    if (now >= writes.hangsAt) return;
    if (now < this.#notBefore) return effects.wakeAt(this.#notBefore);
    const number = nextCoordNum(acceptor.greatest, self.id, settings.life);
    acceptor.observe(number);
    const mandate = new Mandate(number, learner.known, now);
    mandate.leaderBefore = leader;
    mandate.isUnopposed = isUnopposed;
    mandate.awaited = this.former?.open.rejecters ?? mandate.awaited;
    this.mandate = mandate;
    this.requestPromises();
  }

  /**
   * Returns true if the application's voter hook on this node agrees that this node becomes the leader. Call it just before the node stores its own
   * promise. Until then, the node may still accept another leader's proposals, which can change the hook's answer. If the hook abstains, it is
   * asked again after `retransmitMs`.
   */
  #ownVoterAgrees(mandate: Mandate): boolean {
    const { settings, self, now, effects } = this.#shared;
    const { from: round, number, leaderBefore: leader, abstentions } = mandate;
    if (now >= mandate.ownAskAt) {
      const vote = settings.voter.contemplateCandidate({ round, number, candidate: self.id, leader });
      const known = abstentions.findIndex(({ node }) => node === self.id);
      if (known >= 0) abstentions.splice(known, 1);
      if (vote.vote === 'yea') return true;
      abstentions.push({ node: self.id, data: vote.data });
      mandate.ownAskAt = now + settings.tuning.retransmitMs;
    }
    effects.wakeAt(mandate.ownAskAt);
    return false;
  }

  /**
   * Starts a new election under a greater coordination number. That is needed to replace a rejected entry, because one number may propose
   * only one entry per round. Returns false if the election must wait. Until another node leads, this node still counts as the leader, so
   * that its appends stay in the queue.
   */
  renew(): boolean {
    this.end(false);
    this.start();
    if (this.mandate !== undefined) this.mandate.isRenewal = true;
    return this.mandate !== undefined;
  }

  /** Stops tracking this node's proposals in the rounds `from` to `to`, because these rounds are known to be committed. */
  learned(from: RoundNum, to: RoundNum): void {
    this.mandate?.learned(from, to);
    this.former?.learned(from, to);
    if (this.former?.open.all.length === 0) this.former = undefined;
  }

  /** Ends this node's election or leadership. If `delayed` is true, its next election waits for a random back-off. */
  end(delayed: boolean): void {
    if ((this.mandate?.open.rejecters.size ?? 0) > 0) this.former = this.mandate;
    const { now, settings } = this.#shared;
    // If this node is neither a candidate nor the leader, do not extend a running back-off. Otherwise, repeated calls could keep it from ever
    // starting another election.
    const isWaiting = this.mandate === undefined && now < this.#notBefore;
    this.mandate = undefined;
    if (!delayed || isWaiting) return;
    if (now > this.#lostAt + settings.tuning.backoffMsMax * 10) this.#losses = 0;
    this.#lostAt = now;
    this.#postpone();
    this.#losses = Math.min(this.#losses + 1, 30);
  }

  /**
   * Delays the next bid, because this node has voted for another candidate. The candidate gets at least half of the back-off to commit an entry.
   * Otherwise, two busy nodes with slow messages would depose each other forever (H18). A running delay is not extended, because then a node
   * might never lead while several others keep bidding.
   */
  yieldTo(number: CoordNum): void {
    if (sameCoordNum(number, this.#yieldedTo)) return;
    this.#yieldedTo = number;
    if (this.#shared.now >= this.#notBefore) this.#postpone();
  }

  #postpone(): void {
    const { now, settings } = this.#shared;
    const { tuning, random } = settings;
    const { attemptMs, backoffMs, backoffMsMax } = tuning;
    const limit = Math.max(
      Math.min(backoffMs * 2 ** this.#losses, backoffMsMax),
      Math.min(this.#answerMs * 4, attemptMs * 2),
    );
    this.#notBefore = Math.max(this.#notBefore, now + limit * (0.5 + random() / 2));
  }

  /**
   * Shortens the back-off a little, because an entry was committed under the mandate. The back-off is not reset, because two nodes may
   * still be competing.
   */
  committed(): void {
    if (this.#losses > 0) this.#losses -= 1;
  }

  /** Asks the voters of all open rounds for the promises that are missing. Repeats requests that were not answered in time. */
  requestPromises(): void {
    const { mandate } = this;
    const { window, learner } = this.#shared;
    if (mandate === undefined) return;
    let isComplete = true;
    for (const epoch of window.epochs) {
      const from = Math.max(epoch.from, learner.committed + 1, mandate.from);
      const to = Math.min(window.epochEnd(epoch.from), window.reach);
      if (from > to) continue;
      const held = mandate.coverage.heldThrough(epoch, from, to);
      if (held === to) continue;
      isComplete = false;
      this.#ask(mandate, epoch, held + 1);
    }
    if (isComplete) this.#askRejecters(mandate);
    this.#extend(mandate);
  }

  /**
   * Call it before a peer's progress is recorded. A new voter ignores `prepare` until it has the entry that made it a voter. If it has just
   * reached that entry, it is asked again at once, because the log may be waiting for its promise.
   */
  noteProgress(node: NodeId, committed: RoundNum): void {
    const { peers, window } = this.#shared;
    const since = window.factOf(node)?.since ?? 0;
    if (this.mandate === undefined || committed < since || (peers.get(node)?.committed ?? 0) >= since) return;
    for (const { from } of window.epochs) this.mandate.requests.delete(`${from}/${node}`);
    this.requestPromises();
  }

  /**
   * Asks for the promises of the voters that have rejected entries, even if the other voters already form a majority. These promises can prove that
   * a rejected entry is not committed, so that the leader may replace it.
   */
  #askRejecters(mandate: Mandate): void {
    const { learner, self, window } = this.#shared;
    for (const [node, last] of mandate.awaited) {
      const epoch = window.epochOf(last);
      const member = epoch?.members.find(({ id }) => id === node);
      if (epoch === undefined || member === undefined || node === self.id || !this.#isAwaited(mandate, node, last))
        continue;
      const first = Math.max(epoch.from, learner.committed + 1, mandate.from);
      const voter = epoch.incarnations.get(node) as IncarnationId;
      this.#askPeer(mandate, epoch, member, mandate.coverage.firstUncovered(node, voter, first));
    }
  }

  /**
   * Returns true if the leader should delay its proposals, because a voter that rejected an entry has not sent its promise yet. That promise can
   * prove that the entry is not committed. Without the proof, the leader may have to propose the rejected entry again. The delay is limited, so
   * that waiting appends do not time out.
   */
  awaitsRejecters(mandate: Mandate): boolean {
    const { now, effects, settings } = this.#shared;
    if (mandate.awaited.size === 0) return false;
    const until = bidEnd(this.#shared, mandate) - settings.tuning.attemptMs / 2;
    const awaits = now < until && [...mandate.awaited].some(([node, last]) => this.#isAwaited(mandate, node, last));
    if (awaits) effects.wakeAt(until);
    else mandate.awaited = new Map();
    return awaits;
  }

  #isAwaited({ abstentions, coverage, ownPromise }: Mandate, node: NodeId, last: RoundNum): boolean {
    const { learner, self, window } = this.#shared;
    const voter = window.epochOf(last)?.incarnations.get(node);
    if (voter === undefined || learner.knows(last) || coverage.covers(node, voter, last)) return false;
    return node === self.id ? ownPromise !== undefined : !abstentions.some((abstention) => abstention.node === node);
  }

  #ask(mandate: Mandate, epoch: Epoch, round: RoundNum): void {
    const { self, incarnation } = this.#shared;
    for (const member of epoch.members) {
      const voter = epoch.incarnations.get(member.id) as IncarnationId;
      if (mandate.coverage.covers(member.id, voter, round)) continue;
      if (member.id !== self.id) this.#askPeer(mandate, epoch, member, round);
      else if (voter === incarnation) this.#askSelf(mandate, epoch, round);
    }
  }

  #askPeer(mandate: Mandate, epoch: Epoch, member: NodeInfo, round: RoundNum): void {
    const key = `${epoch.from}/${member.id}`;
    const asked = mandate.requests.get(key);
    const resend = asked?.from === round ? asked.resend : new Resend();
    mandate.requests.set(key, { from: round, resend });
    if (resend.take(this.#shared))
      this.#shared.effects.send([member], { type: 'prepare', number: mandate.number, from: round });
  }

  /**
   * Makes this candidate promise its own number, but only once that promise completes a majority. After the promise, the node refuses all lower
   * numbers, so a hopeless election would make it refuse a healthy leader (H56). The exception is an election in which a majority has already lost
   * the leader (`isUnopposed`). The node then writes its promise in parallel with the other voters, which saves the time of one sync.
   */
  #askSelf(mandate: Mandate, epoch: Epoch, round: RoundNum): void {
    const { acceptor, effects, self } = this.#shared;
    if (mandate.ownPromise !== undefined || !this.#shared.mayVote(round)) return;
    const spare = spareVotes(epoch, (node, voter) => node === self.id || mandate.coverage.covers(node, voter, round));
    if (spare < 0 && !mandate.isUnopposed) return;
    if (acceptor.refuses(mandate.number)) return;
    if (!mandate.ownPromised && !this.#ownVoterAgrees(mandate)) return;
    mandate.ownPromised = true;
    this.#shared.hasVoted = true;
    const record = acceptor.promise(mandate.number);
    mandate.ownPromise = { ticket: effects.persist(record === undefined ? [] : [record]), from: round };
  }

  /** Counts this node's own promise once it is durable. */
  persisted(): void {
    const { mandate } = this;
    const { acceptor, self, incarnation, writes } = this.#shared;
    if (mandate === undefined) return;
    const own = mandate.ownPromise;
    if (own === undefined || own.ticket > writes.durable) return;
    mandate.ownPromise = undefined;
    if (!sameCoordNum(acceptor.promised, mandate.number)) return;
    const { accepted } = acceptor.report(own.from, Number.POSITIVE_INFINITY);
    this.#addPromise(mandate, self.id, { incarnation, from: own.from, through: Number.MAX_SAFE_INTEGER, accepted });
  }

  promised(voter: NodeInfo, message: PromiseMessage): void {
    const { mandate } = this;
    if (mandate === undefined || !sameCoordNum(message.number, mandate.number)) return;
    if (mandate.heardAt === mandate.startedAt) this.#answerMs = this.#shared.now - mandate.startedAt;
    mandate.heardAt = this.#shared.now;
    this.#addPromise(mandate, voter.id, message);
  }

  #addPromise(mandate: Mandate, node: NodeId, { incarnation, from, through, accepted }: PromisedRounds): void {
    mandate.report(incarnation, accepted);
    mandate.coverage.add(node, incarnation, from, through);
    this.requestPromises();
  }

  abstained(voter: NodeInfo, message: AbstentionMessage): void {
    const { mandate } = this;
    if (mandate === undefined || !sameCoordNum(message.number, mandate.number)) return;
    mandate.heardAt = this.#shared.now;
    if (mandate.abstentions.some((abstention) => abstention.node === voter.id)) return;
    mandate.abstentions.push({ node: voter.id, data: message.data });
  }

  /** Returns true if this node's current election or leadership has counted a promise from this incarnation of `node`. */
  restsOn(node: NodeId, incarnation: IncarnationId): boolean {
    return this.mandate?.coverage.has(node, incarnation) === true;
  }

  /** Returns true if so many voters abstain that no majority is possible in the next round. */
  hopeless(): boolean {
    const { mandate } = this;
    if (mandate === undefined || mandate.established) return false;
    const { window, learner } = this.#shared;
    const epoch = window.epochOf(learner.committed + 1);
    const mayAgree = (id: NodeId): boolean => !mandate.abstentions.some(({ node }) => node === id);
    return epoch !== undefined && !hasAnswers(epoch.members, mayAgree);
  }

  /**
   * Updates `mandate.horizon`: the last round up to which a majority has promised for every uncommitted round. If the horizon includes an
   * uncommitted round, this node leads.
   */
  #extend(mandate: Mandate): void {
    const { window, learner } = this.#shared;
    let horizon = learner.committed;
    for (const epoch of window.epochs) {
      const to = Math.min(window.epochEnd(epoch.from), window.reach);
      if (to <= horizon) continue;
      horizon = mandate.coverage.heldThrough(epoch, horizon + 1, to);
      if (horizon < to) break;
    }
    const held = horizon > learner.committed;
    if (horizon <= mandate.horizon && (mandate.established || !held)) return;
    if (horizon > mandate.horizon) mandate.haltedSince = undefined;
    mandate.horizon = Math.max(horizon, mandate.horizon);
    if (held) {
      mandate.established = true;
      this.#shared.noteLeader(mandate.number);
    }
    if (mandate.established) this.#onProgress(mandate);
  }

  privateFields(): object {
    return [this.#losses, this.#lostAt, this.#notBefore, this.#answerMs, this.#yieldedTo];
  }
}
