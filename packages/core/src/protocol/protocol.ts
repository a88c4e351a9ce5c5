import type { CoordNum, Founding, NodeId, NodeInfo, RoundNum } from '../contracts/index.ts';
import type { IncarnationId } from '../contracts/numbers.ts';
import { Admission } from './calls/admission.ts';
import { Reads } from './calls/reads.ts';
import { AcceptorHandler } from './follow/acceptor-handler.ts';
import { AppliedLog } from './follow/applied-log.ts';
import { Fetcher } from './follow/fetcher.ts';
import { Progress } from './follow/progress.ts';
import { endForcedVoting, forceActive } from './identity/forced-voting.ts';
import { Founder } from './identity/founder.ts';
import { Joining } from './identity/joining.ts';
import { Lives } from './identity/lives.ts';
import { Rejoining } from './identity/rejoining.ts';
import { Startup } from './identity/startup.ts';
import { Election } from './lead/election.ts';
import type { Mandate } from './lead/mandate.ts';
import { bidEnd, isUnanswered, noQuorum } from './lead/no-quorum.ts';
import { effectOf, isChange, ProposalQueue } from './lead/proposal-queue.ts';
import { Proposer } from './lead/proposer.ts';
import { Recovery } from './lead/recovery.ts';
import { MessageFilter } from './message-filter.ts';
import { MessageRouter } from './message-router.ts';
import type { ProtocolStatus, ProtocolView } from './state/protocol-view.ts';
import { SharedState } from './state/shared-state.ts';
import { clusterIdOf } from './terms/cluster-id.ts';
import { compareCoordNums } from './terms/coord-num.ts';
import type { DurableRecord } from './terms/durable-record.ts';
import type { Effect } from './terms/effect.ts';
import type { Input, StateReport } from './terms/input.ts';
import { endOf, type Run } from './terms/run.ts';
import type { ProtocolSettings } from './terms/settings.ts';
import type { SnapshotImage } from './terms/snapshot-image.ts';

/**
 * The protocol of one node as a pure state machine: the same inputs lead to the same effects. It has no clock, no randomness and no I/O of its
 * own.
 *
 * The driver first loads the storage with `restore`, `replay` and `replayApplied`, and then calls `start`. After that, it passes each input to
 * `step`, and carries out the returned effects in order. A message that must wait for the disk is nested in a `persist` effect (rule P1).
 *
 * The work is divided among roles, such as `Election`, `Proposer` and `AcceptorHandler`, which share one `SharedState`.
 */
export class Protocol {
  readonly #shared: SharedState;
  readonly #queue: ProposalQueue;
  readonly #election: Election;
  readonly #admission: Admission;
  readonly #proposer: Proposer;
  readonly #appliedLog: AppliedLog;
  readonly #acceptorHandler: AcceptorHandler;
  readonly #fetcher: Fetcher;
  readonly #progress: Progress;
  readonly #founder: Founder;
  readonly #joining: Joining;
  readonly #messageFilter: MessageFilter;
  readonly #messageRouter: MessageRouter;
  readonly #lives: Lives;
  readonly #rejoining: Rejoining;
  readonly #reads: Reads;
  readonly #recovery: Recovery;
  readonly #startup: Startup;
  #mustBid = false;
  #committedBefore: RoundNum = 0;
  #stopped = false;

  /**
   * `retained` returns the first round whose entry the storage still has. `isStorageWhole` returns false while part of the log is missing from the
   * storage, and the storage has no snapshot that replaces it. `offered` returns the first round that this node may send to peers. A peer that
   * lacks an earlier round needs a snapshot.
   */
  constructor(
    settings: ProtocolSettings,
    retained: () => RoundNum,
    isStorageWhole: () => boolean = () => true,
    offered: () => RoundNum = () => 0,
  ) {
    const shared = new SharedState(settings, isStorageWhole);
    this.#shared = shared;
    this.#queue = new ProposalQueue(shared);
    this.#election = new Election(shared, (mandate) => this.#proposer.place(mandate));
    this.#proposer = new Proposer(shared, this.#queue, this.#election, (run) => this.#learned(run));
    this.#appliedLog = new AppliedLog(shared);
    this.#fetcher = new Fetcher(shared, retained, offered);
    this.#recovery = new Recovery(shared, this.#fetcher);
    this.#acceptorHandler = new AcceptorHandler(
      shared,
      this.#fetcher,
      (number) => this.#promisedTo(number),
      (run) => this.#learned(run),
    );
    this.#progress = new Progress(shared, this.#fetcher);
    this.#joining = new Joining(shared, (founding) => this.#founded(founding));
    this.#founder = new Founder(
      shared,
      (founding) => this.#founded(founding),
      (founding) => this.#joining.forbids(founding),
    );
    this.#messageFilter = new MessageFilter(shared, this.#fetcher);
    this.#lives = new Lives(shared, (node, incarnation) => this.#finished(node, incarnation));
    this.#rejoining = new Rejoining(shared, this.#lives, this.#fetcher, {
      isLeading: () => this.#election.leading,
      isChangePending: () =>
        this.#queue.changes > 0 ||
        this.#appliedLog.hasPendingChange ||
        shared.acceptor.accepted.some((each) => each.round > shared.window.applied && isChange(each)),
      append: (entry, sparesLeader) => this.#admission.admitOwn(entry, sparesLeader),
    });
    const waitingFor = (): readonly NodeId[] => this.#founder.waitingFor;
    this.#admission = new Admission(shared, this.#queue, this.#election, this.#fetcher, waitingFor);
    this.#reads = new Reads(shared, this.#election, this.#fetcher, (...needed) => this.#proposer.fill(...needed));
    const roles = {
      election: this.#election,
      fetcher: this.#fetcher,
      founder: this.#founder,
      inquiries: this.#admission.inquiries,
      joining: this.#joining,
      proposer: this.#proposer,
      lives: this.#lives,
      offers: this.#admission.offers,
      reads: this.#reads,
      rejoining: this.#rejoining,
      acceptorHandler: this.#acceptorHandler,
      progress: this.#progress,
      stepDown: () => this.#stepDown(true),
    };
    this.#startup = new Startup(shared, roles);
    this.#messageRouter = new MessageRouter(shared, roles);
  }

  get status(): ProtocolStatus {
    if (this.#shared.learner.disoriented) return 'disoriented';
    if (this.#shared.outdated !== undefined) return 'outdated';
    if (this.#election.leading) return 'leading';
    return this.#fetcher.behind ? 'lagging' : 'following';
  }

  /** True if this node needs a snapshot, because no peer retains the entries that it lacks. */
  get isStranded(): boolean {
    return this.#fetcher.isStranded;
  }

  /** The first round whose entry this node can send to a peer. */
  get retained(): RoundNum {
    return this.#fetcher.retained;
  }

  get peersAhead(): readonly NodeInfo[] {
    return this.#fetcher.peersAhead;
  }

  /** A read-only view of the state of this protocol instance. */
  get view(): ProtocolView {
    return this.#shared;
  }

  /** The coordination number under which this node bids or leads. */
  get bid(): CoordNum | undefined {
    return this.#election.mandate?.number;
  }

  /** The state of this node's leadership; `undefined` if the node does not lead. */
  get mandate(): Mandate | undefined {
    return this.#election.leading ? this.#election.mandate : undefined;
  }

  /** Restores a snapshot of this node, from its storage or from a clean shutdown. Must be called before `start`. */
  restore(image: SnapshotImage): void {
    this.#appliedLog.restore(image);
  }

  /** Replays records of this node's storage in order. Must be called before `start`. Returns effects such as entries to apply. */
  replay(records: readonly DurableRecord[]): readonly Effect[] {
    this.#startup.replay(records);
    return this.#appliedLog.replay(records);
  }

  /** Reports that the state has applied replayed entries, as the `applied` input does. Must be called before `start`. */
  replayApplied(through: RoundNum, reports: readonly StateReport[], unknownType?: string): void {
    this.#appliedLog.applied(through, reports, unknownType);
  }

  /**
   * Returns a snapshot for the state after this round, and the effects to carry out first; `undefined` if no snapshot can be
   * taken now.
   */
  image(
    stateRound: RoundNum,
    final: boolean,
  ): { readonly image: SnapshotImage; readonly effects: readonly Effect[] } | undefined {
    return this.#appliedLog.image(stateRound, final);
  }

  /** Declares that this node has no state and needs a snapshot. Must be called before `start`. */
  disorient(): void {
    this.#shared.learner.disorient();
  }

  /** Makes this node take part in the protocol. */
  start(now: number): readonly Effect[] {
    this.#shared.effects.begin(now, true);
    this.#shared.lastAtStart = Math.max(this.#shared.acceptor.last, this.#shared.learner.greatest);
    if (this.#shared.clusterId !== undefined) this.#shared.effects.join(this.#shared.clusterId);
    this.#shared.refreshAudience();
    this.#shared.refreshParticipation();
    this.#founder.sendFounding(true);
    this.#recovery.arm();
    return this.#finishStep();
  }

  #founded(founding: Founding): void {
    this.#appliedLog.founded(founding);
    this.#shared.effects.join(clusterIdOf(this.#shared.settings.cluster, founding));
  }

  /** Takes one input and returns the effects. Throws `BrokenInvariant` or `IdentityConflict` if the node must not continue. */
  step(input: Input, now: number): readonly Effect[] {
    this.#shared.effects.begin(now, input.type === 'time');
    if (this.#stopped && input.type !== 'persisted' && input.type !== 'applied') return this.#whileStopped(input);
    switch (input.type) {
      case 'message':
        if (this.#messageFilter.admits(input.sender, input.message))
          this.#messageRouter.route(input.sender, input.message);
        break;
      case 'append':
        for (const request of input.requests) this.#admission.admit(request);
        break;
      case 'retry':
        this.#mustBid = this.#queue.retry(input.key) || this.#mustBid;
        break;
      case 'read':
        this.#reads.start(input.key);
        break;
      case 'readElsewhere':
        this.#reads.readElsewhere(input.query, input.round);
        break;
      case 'abandon':
        this.#admission.abandon(input.key);
        break;
      case 'persisted':
        this.#persisted(input.ticket);
        break;
      case 'applied':
        this.#appliedLog.applied(input.through, input.reports, input.unknownType);
        if (input.unknownType !== undefined) this.#stepDown(false);
        this.#election.requestPromises();
        break;
      case 'installed':
        this.#installed(input.image);
        break;
      case 'probe':
        this.#fetcher.probe(input.node);
        this.#lives.probe(input.node);
        this.#rejoining.invite(input.node);
        break;
      case 'moved':
        this.#shared.addresses.suggest(input.node, this.#shared.audience);
        break;
      case 'lead':
        this.#proposer.heartbeat.send(input.to);
        break;
      case 'share':
        this.#fetcher.fetch(input.node, { type: 'fetch', from: input.from, to: Number.MAX_SAFE_INTEGER });
        break;
      case 'transfer':
        this.#shared.noteTransfer(input.node);
        break;
      case 'stepDown':
        this.#stepDown(true);
        break;
      case 'ejected':
        this.#shared.learner.disorient();
        this.#stepDown(false);
        break;
      case 'forceActive':
        this.#stepDown(false);
        forceActive(this.#shared);
        break;
      case 'time':
        this.#time();
        break;
      case 'stop':
        return this.#stop();
    }
    return this.#finishStep(input.type === 'time');
  }

  #installed(image: SnapshotImage): void {
    if (this.#election.mandate !== undefined) this.#stepDown(false);
    // Forget the rejected proposals of the previous leadership. They are normally kept until their rounds are committed, but this node never learns
    // the commits of rounds that the snapshot skips.
    this.#election.former = undefined;
    this.#appliedLog.installed(image);
    this.#queue.skipThrough(image.round);
  }

  #whileStopped(input: Input): readonly Effect[] {
    if (input.type === 'append')
      for (const { key } of input.requests) this.#shared.effects.fail(key, { code: 'shutDown', effect: 'none' });
    return this.#shared.effects.end();
  }

  /** Decides which messages this node accepts. */
  get messageFilter(): Pick<MessageFilter, 'admitsChannel' | 'admitsClient' | 'expectAnswersFrom'> {
    return this.#messageFilter;
  }

  /** True while none of the cluster's data may be stored, because the log does not list this node yet. */
  get isProvisional(): boolean {
    return this.#shared.effects.isProvisional;
  }

  /** The founders that this node has not heard from yet. */
  get waitingFor(): readonly NodeId[] {
    return this.#founder.waitingFor;
  }

  /** Returns a node with its address, if this node knows one. */
  nodeOf(id: NodeId): NodeInfo {
    return this.#shared.nodeOf(id);
  }

  /** Stops counting the votes of an incarnation, because two processes with copies of its storage have both voted (rule P15). */
  #finished(node: NodeId, incarnation: IncarnationId): void {
    if (this.#election.restsOn(node, incarnation)) this.#stepDown(true);
    for (const open of this.#election.mandate?.open.all ?? []) {
      const index = open.votes.indexOf(node);
      if (index >= 0) open.votes.splice(index, 1);
    }
  }

  /**
   * Called after this node has voted under `number`. If the node leads or is a candidate under a lower number, it steps down. It also delays its
   * next election, so that the owner of `number` can lead.
   */
  #promisedTo(number: CoordNum): void {
    const { mandate } = this.#election;
    if (mandate !== undefined && compareCoordNums(number, mandate.number) > 0) this.#stepDown(true);
    this.#election.yieldTo(number);
  }

  #stepDown(delayed: boolean): void {
    this.#election.end(delayed);
    this.#mustBid = false;
    this.#proposer.bidThrough = 0;
    this.#queue.failWaiting(() => this.#admission.lost('none'));
  }

  #persisted(ticket: number): void {
    this.#shared.persisted(ticket);
    this.#founder.persisted();
    this.#election.persisted();
    if (this.#election.mandate !== undefined) this.#proposer.persisted(this.#election.mandate);
  }

  #learned(run: Run): void {
    const { effects, settings } = this.#shared;
    const { from, number } = run;
    const to = endOf(run);
    this.#election.learned(from, to);
    for (let round = from; round <= to; round += 1) settings.voter.observeCommit(round, number);
    effects.emit({ type: 'commit', from, to, number });
    this.#queue.learned(run);
  }

  #time(): void {
    const { mandate } = this.#election;
    const { now, writes } = this.#shared;
    if (mandate !== undefined) {
      if (now >= writes.hangsAt) this.#stepDown(true);
      else if (isUnanswered(this.#shared, mandate, this.#queue.waiting > 0 || this.#proposer.isNeededBeyond(mandate)))
        this.#giveUp();
      else this.#proposer.retransmit(mandate);
      this.#election.requestPromises();
    }
    this.#queue.failOverdue((item) => this.#admission.overdue(item));
    this.#admission.inquiries.check();
  }

  /** Ends the bid or the mandate, because no majority answers. */
  #giveUp(): void {
    const { mandate } = this.#election;
    this.#queue.failWaiting((item) => noQuorum(this.#shared, mandate, item.placed));
    this.#stepDown(true);
  }

  #stop(): readonly Effect[] {
    const { effects } = this.#shared;
    this.#stopped = true;
    this.#election.end(false);
    this.#queue.failAll((item) => ({ code: 'shutDown', effect: effectOf(item) }));
    this.#admission.stop();
    effects.flushDeferred(true);
    return effects.end();
  }

  /** Does all work that may follow from any input, at the end of each step. Returns the effects of the step. */
  #finishStep(isWoken = false): readonly Effect[] {
    const { learner, effects } = this.#shared;
    if (learner.committed !== this.#committedBefore) {
      this.#committedBefore = learner.committed;
      if (!this.#stopped) this.#acceptorHandler.resume();
      if (this.#shared.participation.type === 'partiallyActive') this.#shared.refreshParticipation();
      if (this.#election.mandate?.established !== true) this.#election.requestPromises();
    }
    if (endForcedVoting(this.#shared)) this.#stepDown(false);
    this.#shared.probeAddresses();
    this.#lives.announce();
    this.#reads.run(isWoken);
    this.#admission.offers.run();
    if (!this.#stopped) this.#rejoining.run();
    this.#lead();
    this.#appliedLog.forgetAccepted();
    this.#appliedLog.flush();
    learner.reportGaps(effects);
    this.#fetcher.requestMissing();
    this.#startup.run();
    if (this.#queue.busy) effects.wakeAt(this.#queue.deadline);
    effects.flushDeferred(false);
    return effects.end();
  }

  #lead(): void {
    const { effects, writes } = this.#shared;
    if (this.#stopped) return;
    if (this.#recovery.due()) this.#mustBid = true;
    if (this.#proposer.isBlocked) this.#mustBid = !this.#election.renew();
    const isNeeded = this.#proposer.bidThrough > this.#shared.learner.committed;
    if (this.#election.mandate === undefined && (this.#queue.waiting > 0 || this.#mustBid || isNeeded)) this.#bid();
    else this.#admission.preVote.end();
    const { mandate } = this.#election;
    if (mandate === undefined) return;
    if (this.#election.eligible() === false) return this.#stepDown(false);
    // Another node has led under a greater number. Step down now, and do not wait until a voter refuses a proposal, because all voters that know
    // the greater number may be unreachable.
    if (mandate.established && this.#shared.leader !== this.#shared.self.id) return this.#stepDown(true);
    if (this.#election.hopeless()) return this.#giveUp();
    effects.wakeAt(writes.hangsAt);
    if (!mandate.established) return effects.wakeAt(bidEnd(this.#shared, mandate));
    this.#proposer.place(mandate);
    this.#progress.report();
  }

  #bid(): void {
    const needed = (): RoundNum => Math.max(this.#proposer.bidThrough, this.#queue.placedThrough);
    const isGuarded = this.#queue.deposing === 0 && this.#election.eligible() === true;
    const verdict = isGuarded ? this.#admission.preVote.askGuard(needed) : 'free';
    if (verdict === 'led') this.#stepDown(false);
    else if (verdict !== 'unknown') this.#election.start(verdict === 'vacant');
    if (this.#election.mandate !== undefined) this.#mustBid = false;
  }

  privateFields(): object {
    return [
      [this.#shared, this.#mustBid, this.#committedBefore, this.#stopped],
      [this.#acceptorHandler, this.#queue, this.#election, this.#proposer, this.#recovery, this.#admission],
      [this.#appliedLog, this.#fetcher, this.#progress, this.#reads, this.#lives, this.#startup],
      [this.#founder, this.#joining, this.#rejoining, this.#messageFilter, this.#messageRouter],
    ];
  }
}
