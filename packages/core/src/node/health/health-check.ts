import type {
  AppendError,
  DecorationProblem,
  Health,
  HealthOptions,
  HealthProblem,
  IncarnationId,
  Message,
  NodeId,
  RoundNum,
  Status,
} from '../../contracts/index.ts';
import { escapeText, NoQuorumError } from '../../contracts/index.ts';
import { thrownText } from '../../internal/index.ts';
import { checkedMs, checkNames, TimeLimit } from '../../plugin-kit/index.ts';
import { type AttemptFailure, type Epoch, type Protocol, spareVotes } from '../../protocol/index.ts';
import { appendErrorOf } from '../append/append-errors.ts';
import type { Appends } from '../append/appends.ts';
import type { Applier } from '../apply/applier.ts';
import { floorProblem } from '../members/format-floor.ts';
import type { MemberFormats } from '../members/member-formats.ts';
import type { Newcomers } from '../members/newcomers.ts';
import type { Contacts } from '../runtime/contacts.ts';
import type { Driver } from '../runtime/driver.ts';
import { loopProblem, problem, remedies, removedProblem, seconds, tolerated } from '../runtime/health-problem.ts';
import type { StopHooks } from '../runtime/stop-hooks.ts';
import { absentVoters, forceRemedy } from './absent-voters.ts';
import type { MissingDecorations } from './missing-decorations.ts';
import {
  adviceOnWrites,
  type SlownessParts,
  shortageOf,
  slownessOf,
  type WriteDelay,
  writeDelayOf,
} from './slowness.ts';

/** The parts of a node that a health check reads. */
export interface HealthCheckParts extends SlownessParts {
  readonly status: Status;
  readonly failure: unknown;
  readonly isRemoved: boolean;
  readonly appends: Appends;
  readonly applier: Applier;
  readonly contacts: Contacts;
  readonly driver: Driver;
  readonly formats: MemberFormats;
  readonly missing: MissingDecorations;
  readonly moved: { readonly remedy: string | undefined };
  readonly newcomers: Newcomers;
  readonly protocol: Protocol;
  readonly stopHooks: StopHooks;
}

/** Append errors with these codes occur in normal operation, so `health()` does not list them among the last errors. */
const ordinary: ReadonlySet<string> = new Set(['PAXAKOS_LOST', 'PAXAKOS_CONVERGED', 'PAXAKOS_RAILROADED']);

/** The time for which a refusal by the voters counts as a problem if the log does not advance, in milliseconds. */
const refusalMs = 10_000;

/** An error names a new voter as the cause of an outage if that voter has been silent for this many milliseconds. */
const absentMs = 1_000;

type Answers = ReadonlyMap<NodeId, IncarnationId>;

/** Describes the condition of a node: for `node.health`, and in the errors of its appends. */
export class HealthCheck {
  readonly finders: Set<() => DecorationProblem | undefined> = new Set([() => loopProblem(this.#endedLoops)]);
  readonly #endedLoops = new Set<string>();
  readonly #core: HealthCheckParts;
  /** The last error with each code, the oldest first. */
  readonly #errors = new Map<string, { readonly error: AppendError; readonly at: number; readonly round: RoundNum }>();
  /** Tracks consecutive failed attempts at one round, in which the members `ids` were reachable but did not vote. */
  #unvoted:
    | { readonly ids: readonly NodeId[]; readonly round: RoundNum; readonly since: number; readonly at: number }
    | undefined;
  /** What the writes were waiting for when the storage was last found slow. */
  writeDelay: WriteDelay = 'slowDisk';
  /** The shortage for which that write was waiting, and the time at which that write began. */
  #shortage: ReturnType<typeof shortageOf>;
  #slowWriteAt = 0;

  constructor(core: HealthCheckParts) {
    this.#core = core;
  }

  noteEndedLoop(name: string): void {
    this.#endedLoops.add(name);
  }

  /** Returns the error for a failed attempt, and remembers it. */
  errorOf(reported: AttemptFailure): AppendError {
    const { applier, contacts, missing, options } = this.#core;
    const failure = this.#withoutBlameless(reported);
    if (failure.code === 'disoriented' && applier.fault !== undefined) return applier.fault.errorOf(failure.effect);
    const error = appendErrorOf(
      failure,
      options.codec,
      options.tuning.queuedBytesMax,
      (ids) => contacts.silentMsOf(ids),
      (ids) => this.#adviceOn(ids),
      () => adviceOnWrites(this.#core),
    );
    missing.explain(error, failure);
    if (ordinary.has(error.code)) return error;
    if (failure.code === 'noQuorum') this.#noteUnvoted(failure.unreachable.map(({ node }) => node));
    this.#errors.delete(error.code);
    this.#errors.set(error.code, { error, at: options.clock.now(), round: applier.round });
    return error;
  }

  /**
   * If this node is stranded (it needs a snapshot), removes the responsive members from the unreachable ones. They do not vote only because this
   * node asks for rounds that are long committed.
   */
  #withoutBlameless(failure: AttemptFailure): AttemptFailure {
    const { contacts, protocol } = this.#core;
    if (failure.code !== 'noQuorum' || !protocol.isStranded) return failure;
    const unreachable = failure.unreachable.filter(({ node }) => contacts.silentMsOf([node]) >= refusalMs);
    return { ...failure, unreachable };
  }

  #noteUnvoted(missing: readonly NodeId[]): void {
    const {
      applier: { round },
      contacts,
      options,
    } = this.#core;
    const at = options.clock.now();
    const ids = missing.filter((id) => contacts.silentMsOf([id]) < absentMs * 2);
    const since = this.#unvoted?.round === round && at < this.#unvoted.at + refusalMs ? this.#unvoted.since : at;
    this.#unvoted = ids.length === 0 ? undefined : { ids, round, since, at };
  }

  /**
   * Returns a problem if members answer, but do not vote. Does so only once attempts have failed for a while, because a single failure may just come
   * from the end of an outage.
   */
  #unvotedProblem(now: number): HealthProblem | undefined {
    const last = this.#unvoted;
    if (last?.round !== this.#core.applier.round || now > last.at + refusalMs || last.at < last.since + refusalMs / 2)
      return undefined;
    const message = `nothing commits, because needed members answer, but do not vote: ${last.ids.join(', ')}`;
    const found = problem('noVotes', message);
    return { ...found, remedy: this.#core.missing.adviceOnStranded(last.ids) ?? found.remedy };
  }

  /** Describes what an append is waiting for. `isPlaced` is true if its entry has been assigned a round, and `undefined` if that is not known. */
  awaited(isPlaced?: boolean): string {
    const { contacts, protocol } = this.#core;
    if (protocol.waitingFor.length > 0) return `the founders ${protocol.waitingFor.join(', ')}`;
    const snapshot = this.awaitedSnapshot([
      protocol.view.self.id,
      ...(this.#lacksCurrentVoters ? this.#epoch.incarnations.keys() : []),
    ]);
    if (snapshot !== undefined) return snapshot;
    const silent = protocol.view.audience.map(({ id }) => id).filter((id) => contacts.silentMsOf([id]) >= absentMs);
    const advice = this.#adviceOn(silent);
    if (advice !== undefined) return `a majority: ${advice}`;
    if (isPlaced === false && protocol.mandate !== undefined) return 'a free round';
    const voters = [...this.#epoch.incarnations.keys()].join(', ');
    const majority = voters === '' ? 'a majority' : `a majority of ${voters}`;
    return isPlaced === undefined ? majority : `${majority} to ${isPlaced ? 'accept its entry' : 'elect this node'}`;
  }

  /** Describes what a call is waiting for, if one of these nodes needs a snapshot. */
  awaitedSnapshot(ids: readonly NodeId[]): string | undefined {
    const advice = this.#core.missing.adviceOnStranded(ids);
    return advice && `a catch-up: ${advice}`;
  }

  /** Describes what a call is waiting for, if one of these nodes needs a snapshot, or cannot vote yet. */
  awaitedCatchUp(ids: readonly NodeId[]): string | undefined {
    const cause = this.#core.newcomers.describe(ids);
    return this.awaitedSnapshot(ids) ?? (cause && `a new member: ${escapeText(cause, Number.POSITIVE_INFINITY)}`);
  }

  /** True if no majority is possible without a voter that needs a snapshot. */
  get #lacksCurrentVoters(): boolean {
    return spareVotes(this.#epoch, (id) => this.#core.missing.stranded.roundOf(id) === undefined) < 0;
  }

  #adviceOn(silent: readonly NodeId[]): string | undefined {
    const stranded = this.#core.missing.adviceOnStranded(silent);
    if (stranded !== undefined) return stranded;
    const absent = this.#absence(silent);
    return absent && `${absent.message}: ${absent.remedy}`;
  }

  /** Explains an outage that a change of the members has a part in. The votes of the `silent` members have been missing for `waitedMs`. */
  #absence(silent: readonly NodeId[], waitedMs = absentMs): Omit<HealthProblem, 'code'> | undefined {
    const { contacts, newcomers, protocol } = this.#core;
    const { peers, window } = protocol.view;
    const lacksItsVote = (id: NodeId): boolean => (peers.get(id)?.committed ?? 0) < (window.factOf(id)?.since ?? 0);
    const runs = (id: NodeId): boolean =>
      newcomers.isAdvanceVoter(id) ? contacts.isRunning(id) : contacts.silentMsOf([id]) < waitedMs;
    const late = silent.filter((id) => this.#epoch.incarnations.has(id) && lacksItsVote(id) && runs(id));
    if (late.length === 0) return absentVoters(protocol.view, silent);
    return { message: `a new voter is catching up: ${escapeText(late.join(', '))}`, remedy: remedies.voterBehind };
  }

  /** The voters of the next round. */
  get #epoch(): Epoch {
    const { learner, window } = this.#core.protocol.view;
    return window.epochOf(learner.committed + 1) ?? window.latest ?? { from: 1, members: [], incarnations: new Map() };
  }

  /** The last round that some member knows to be committed. */
  get #greatest(): RoundNum {
    const { audience, learner, peers } = this.#core.protocol.view;
    return Math.max(learner.greatest, ...audience.map(({ id }) => peers.get(id)?.committed ?? 0));
  }

  /** Returns the number of committed rounds that a member lacks, by its last report. */
  #lagOf(id: NodeId): number {
    const { learner, peers, self } = this.#core.protocol.view;
    return this.#greatest - (id === self.id ? learner.committed : (peers.get(id)?.committed ?? 0));
  }

  /** Returns true if a member lags too far to accept a new entry. */
  #isBehind(id: NodeId): boolean {
    return this.#lagOf(id) >= this.#core.options.tuning.acceptAheadMax;
  }

  /**
   * Returns true if a voter cannot help to commit further entries: it lags too far, or it lacks the entry that made it a voter, because it is new or
   * needs a snapshot. Needing a snapshot alone does not keep a voter from voting.
   */
  #cannotVote(id: NodeId): boolean {
    const { missing, newcomers, protocol } = this.#core;
    const lacked = missing.stranded.roundOf(id) ?? Number.POSITIVE_INFINITY;
    return (
      this.#isBehind(id) || newcomers.isAdvanceVoter(id) || lacked <= (protocol.view.window.factOf(id)?.since ?? 0)
    );
  }

  async run(given: HealthOptions = {}): Promise<Health> {
    checkNames('health', given, ['waitMs', 'progress']);
    const askedAt = this.#core.options.clock.now();
    const { roundMs, roundTripMs } = this.#core.pace;
    const waitMs = checkedMs('health.waitMs', given.waitMs ?? 250 + Math.round(2 * (roundTripMs || roundMs)));
    const { answers, reported } = await this.#ask(waitMs);
    const { appends, applier, contacts, driver, newcomers, options, protocol, status } = this.#core;
    const { audience, clusterId, leader, participation, peers, writes } = protocol.view;
    const now = options.clock.now();
    const quorum = this.#quorumProblem(answers, now - askedAt);
    const hasQuorum = quorum === undefined || quorum.code === 'memberDown';
    const stall = hasQuorum
      ? (this.#refusal(now) ?? this.#lagProblem(answers, reported) ?? this.#unvotedProblem(now))
      : undefined;
    const all = [
      this.#nodeProblem(),
      applier.fault && problem('handlerThrew', applier.fault.message),
      stall,
      quorum,
      this.#votingProblem(hasQuorum),
      this.#storageProblem(),
      floorProblem(this.#core.formats.membersBelowFloor((id) => answers.has(id))),
      ...(driver.halted
        ? []
        : [...this.#core.missing.lastingProblems, newcomers.problemOf(hasQuorum), ...slownessOf(this.#core)]),
    ];
    const own = all.filter((each) => each !== undefined);
    const added = driver.halted ? [] : [...this.finders].flatMap((find) => find() ?? []);
    const details = [
      ...own,
      ...added.map(({ code, message, remedy }) => ({ code, message: escapeText(message), remedy })),
    ];
    const isWriting = now < writes.hangsAt && !writes.isBusy;
    return {
      isHealthy:
        own.every(({ code }) => tolerated.has(code) || (code === 'slowStorage' && isWriting)) &&
        added.every(({ isTolerated }) => isTolerated),
      problems: details.map(({ message }) => message),
      details,
      status,
      participation,
      isFounded: clusterId !== undefined,
      waitingFor: protocol.waitingFor,
      hasQuorum,
      leader,
      members: audience.map(({ id }) => ({
        id,
        hasAnswered: answers.has(id),
        silentMs: contacts.silentMsOf([id]),
        ...(given.progress && {
          isVoting:
            answers.has(id) && answers.get(id) === this.#epoch.incarnations.get(id) && !newcomers.isAdvanceVoter(id),
          ...(newcomers.all.includes(id) && { isJoining: true as const, isCounted: newcomers.isAdvanceVoter(id) }),
          committed: peers.get(id)?.committed ?? 0,
        }),
      })),
      round: applier.round,
      lagRounds: Math.max(0, this.#greatest - applier.round),
      storage: { isSlow: writes.isSlow, waitingBytes: writes.bytes },
      queuedAppends: appends.size,
      lastErrors: [...this.#errors.values()]
        .map(({ error: { code, message }, at }) => ({ code, message, agoMs: now - at }))
        .reverse(),
    };
  }

  /** Probes the other members. Resolves once all of them have answered, the time is up, or the node stops. */
  #ask(waitMs: number): Promise<{ readonly answers: Answers; readonly reported: ReadonlySet<NodeId> }> {
    const { contacts, driver, options, protocol, stopHooks } = this.#core;
    const { audience, clusterId, self } = protocol.view;
    const answers = new Map<NodeId, IncarnationId>();
    const reported = new Set([self.id]);
    if (driver.halted || clusterId === undefined || audience.length === 0)
      return Promise.resolve({ answers, reported });
    return new Promise((resolve) => {
      const end = (): void => {
        cancel();
        contacts.answerListeners.delete(onAnswer);
        stopHooks.listeners.delete(end);
        resolve({ answers, reported });
      };
      const onAnswer = (member: NodeId, message: Message): void => {
        if (message.type === 'response') answers.set(member, message.incarnation);
        else reported.add(member);
        // Ends once every member has answered. A member also reports its progress, but only after a disk write. So the check waits for a new progress
        // report only if the previous report showed that the member cannot vote.
        if (audience.every(({ id }) => answers.has(id) && (reported.has(id) || !this.#cannotVote(id)))) end();
      };
      const { cancel } = new TimeLimit(options.clock, waitMs, end);
      contacts.answerListeners.add(onAnswer);
      stopHooks.listeners.add(end);
      for (const { id } of audience) driver.feed({ type: 'probe', node: id });
    });
  }

  #nodeProblem(): HealthProblem | undefined {
    const { applier, failure, options, pace, protocol, status } = this.#core;
    const { isMember, writes } = protocol.view;
    if (status === 'failed') return problem(status, `this node has failed: ${thrownText(failure)}`);
    if (status === 'stopped') return problem(status, 'this node has stopped');
    if (status === 'disoriented' && applier.fault !== undefined)
      return {
        ...problem(status, `this node has no state, because it cannot apply round ${applier.round + 1}`),
        remedy: 'correct the handler',
      };
    if (status === 'disoriented') return problem(status, 'this node has no state, and needs a snapshot');
    if (status === 'outdated')
      return problem(status, applier.outdatedError('none')?.message ?? 'this node is outdated');
    const removal = this.#removal;
    if (removal !== undefined) return removedProblem('notMember', `this node ${removal}`);
    const stranded = this.#core.missing.ownProblem;
    if (stranded !== undefined) return stranded;
    if (isMember === false && !this.#core.newcomers.isJoining)
      return problem('notMember', 'this node is not a member of the cluster');
    if (!writes.isSlow) return undefined;
    // Determines the cause of the slow writes again. At first, it may have been a blocked event loop, but by now the disk itself may hang.
    const { from, to } = pace.latestWrite;
    if (to - from >= options.tuning.persistMsMax) this.noteSlowStorage();
    const message =
      this.writeDelay === 'blockedLoop'
        ? 'the writes of this node are late, because its event loop is blocked'
        : 'the storage of this node is slow';
    return { ...problem('slowStorage', message), remedy: remedies[this.writeDelay], ...this.#shortage };
  }

  /** A phrase that says that this node was removed; `undefined` if it is a member or never was one. */
  get #removal(): string | undefined {
    const { isMember } = this.#core.protocol.view;
    const { unlistedBy } = this.#core.contacts;
    if (isMember === true) return unlistedBy && `was removed from the cluster, according to the log of ${unlistedBy}`;
    return this.#core.isRemoved ? 'was removed, and is not a member of the cluster' : undefined;
  }

  /** Determines and records why the writes are slow, and returns the remedy. The cause is recorded now, because later writes no longer show it. */
  noteSlowStorage(): string {
    const { from } = this.#core.pace.latestWrite;
    this.#shortage = shortageOf(this.#core) ?? (from === this.#slowWriteAt ? this.#shortage : undefined);
    this.#slowWriteAt = from;
    this.writeDelay = writeDelayOf(this.#core);
    return remedies[this.writeDelay];
  }

  #votingProblem(hasQuorum: boolean): HealthProblem | undefined {
    const { isMember, isConfirmed, isDisplaced, participation, self, window } = this.#core.protocol.view;
    const isLearner = window.members.some(({ id, votes }) => id === self.id && votes === false);
    if (this.#core.driver.halted || (isMember !== true && !this.#core.newcomers.isJoining) || isDisplaced || isLearner)
      return undefined;
    if (this.#removal !== undefined) return undefined;
    const because = (cause: string): HealthProblem =>
      problem('notVoting', `this node does not vote yet, because ${cause}`);
    if (participation.type !== 'active') {
      if (this.#core.newcomers.isJoining || window.incarnationOf(self.id) === undefined)
        return because('it is new, and is catching up');
      const found = because('it is new or has lost its disk');
      const { incarnations } = this.#epoch;
      if (!incarnations.has(self.id)) return found;
      if (incarnations.size !== 2)
        return hasQuorum
          ? found
          : { ...found, remedy: `start the missing members. Only if no majority of the disks is left, ${forceRemedy}` };
      // A voter that has lost its disk votes again only after its `rejoin` entry is committed. With two voters, the other one
      // cannot commit that alone.
      const remedy =
        'if its disk is lost, and the other voter runs with its data, call forceActive() or paxakos force-active';
      return { ...found, remedy };
    }
    if (!isConfirmed) return because('the other members have not confirmed its start');
    return this.#isBehind(self.id) ? because(`it is ${this.#lagOf(self.id)} rounds behind`) : undefined;
  }

  /** Returns a problem if a majority answers, but some voters of that majority lag too far to accept entries, so that nothing is committed. */
  #lagProblem(answers: Answers, reported: ReadonlySet<NodeId>): HealthProblem | undefined {
    const { self } = this.#core.protocol.view;
    const behind = [...this.#epoch.incarnations.keys()].filter((id) => reported.has(id) && this.#cannotVote(id));
    const canVote = (id: NodeId, voter: IncarnationId): boolean =>
      (id === self.id || answers.get(id) === voter) && !behind.includes(id);
    if (spareVotes(this.#epoch, canVote) >= 0) return undefined;
    const { missing } = this.#core;
    const lags = behind.map((id) => `${id} is ${this.#lagOf(id)} rounds behind`).join(', ');
    const message = `nothing commits until a needed voter has caught up: ${lags}`;
    const stranded = missing.stranded.describe(behind);
    if (stranded === undefined) return problem('voterBehind', message);
    return { ...problem('voterBehind', `${message}; ${stranded}`), remedy: missing.snapshotRemedy };
  }

  #storageProblem(): HealthProblem | undefined {
    const message = 'this node has no storage, so a restart of all nodes loses the state and repeats fencing tokens';
    return this.#core.options.lacksStorage ? problem('noStorage', message) : undefined;
  }

  #quorumProblem(answers: Answers, waitedMs: number): HealthProblem | undefined {
    const { contacts, driver, newcomers, protocol } = this.#core;
    const { clusterId, incarnation, self } = protocol.view;
    if (protocol.view.isDisplaced) return problem('occupied', 'another process is running under the id of this node');
    if (clusterId === undefined) return this.#foundingProblem();
    const voters = [...this.#epoch.incarnations];
    const own = driver.halted ? undefined : incarnation;
    const hasVoted = (id: NodeId, voter: IncarnationId): boolean => (id === self.id ? own : answers.get(id)) === voter;
    const missing = voters.filter((voter) => !hasVoted(...voter)).map(([id]) => id);
    const silent = missing.filter((id) => id !== self.id);
    const spare = spareVotes(this.#epoch, hasVoted);
    const removal = this.#removal;
    // The members need not answer a removed node, so their silence does not mean that they are down.
    if (removal !== undefined) {
      const message = `no majority of ${voters.map(([id]) => id).join(', ')} answers this node, which ${removal}`;
      return spare < 0 ? removedProblem('noMajority', message) : undefined;
    }
    // A node that is joining knows only the voters of a former round, which may have left long ago.
    if (newcomers.isJoining) {
      const message = `no answer from ${silent.join(', ')}, which this node takes for voters until it has caught up`;
      return spare < 0 ? problem('noMajority', [message, ...this.#obstacles(silent)].join('; ')) : undefined;
    }
    if (spare < 0 && protocol.view.isMember === false && this.#obstacles(silent).length === 0) {
      const message = `no majority of ${voters.map(([id]) => id).join(', ')} answers this node, which is not a member`;
      return { ...problem('notMember', message), code: 'noMajority' };
    }
    if (spare < 0) {
      const communicationErrors = missing.map((node) => ({ node, data: undefined }));
      const reasons = { abstentions: [], rejections: [], discards: [], communicationErrors };
      const ids = voters.map(([id]) => id);
      const { message } = new NoQuorumError('none', reasons, ids, contacts.silentMsOf(silent));
      const absent = this.#absence(silent, waitedMs);
      const causes = [message, absent?.message, ...this.#obstacles(silent), this.#core.moved.remedy];
      const found = problem('noMajority', causes.filter((cause) => cause !== undefined).join('; '));
      return { ...found, remedy: absent?.remedy ?? found.remedy };
    }
    // A member that has not answered the probe counts as down only if it has sent nothing else during the wait. Otherwise, it is only busy.
    const down = silent.filter((id) => contacts.silentMsOf([id]) >= waitedMs && !newcomers.isAdvanceVoter(id));
    if (down.length === 0 || driver.halted) return undefined;
    const left = spareVotes(this.#epoch, (id, voter) => hasVoted(id, voter) && !newcomers.isAdvanceVoter(id));
    const margin = left <= 0 ? 'no further member may fail' : `only ${left} more may fail`;
    const message = `no answer from ${down.join(', ')} for ${seconds(contacts.silentMsOf(down))}, so ${margin}`;
    return problem('memberDown', [message, ...this.#obstacles(down)].join('; '));
  }

  #foundingProblem(): HealthProblem {
    const { contacts, protocol } = this.#core;
    const { audience, settings } = protocol.view;
    const { waitingFor } = protocol;
    if (waitingFor.length === 0 || settings.origin !== 'founder') {
      const obstacles = this.#obstacles(audience.map(({ id }) => id));
      return problem('unjoined', ['this node has not joined a cluster yet', ...obstacles].join('; '));
    }
    const unheard = waitingFor.filter((id) => contacts.obstacleOf(id)?.isRefusal !== true);
    const causes = [
      ...(unheard.length > 0 ? [`no message from ${unheard.join(', ')}`] : []),
      ...this.#obstacles(waitingFor),
    ];
    return problem('unfounded', `the cluster has not formed yet: ${causes.join('; ')}`);
  }

  /** Returns the known reasons why these members are not heard. */
  #obstacles(members: readonly NodeId[]): readonly string[] {
    return [undefined, ...members].flatMap((id) => {
      const obstacle = this.#core.contacts.obstacleOf(id);
      if (obstacle === undefined) return [];
      return `${id ?? 'the bus'} ${obstacle.isRefusal ? 'is refused' : 'cannot be reached'}: ${obstacle.reason}`;
    });
  }

  /** Returns a problem if a recent attempt found no majority because voter hooks abstained, and no entry has been applied since. */
  #refusal(now: number): HealthProblem | undefined {
    const last = this.#errors.get('PAXAKOS_NO_QUORUM');
    if (last?.round !== this.#core.applier.round || now > last.at + refusalMs) return undefined;
    return (last.error as NoQuorumError).abstentions.length > 0 ? problem('abstained', last.error.message) : undefined;
  }
}
