import type {
  DecorationProblem,
  Health,
  HealthOptions,
  HealthProblem,
  Message,
  NodeId,
} from '../../contracts/index.ts';
import { escapeText } from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import { causesText, thrownText } from '../../internal/index.ts';
import { checkedMs, checkNames, TimeLimit } from '../../plugin-kit/index.ts';
import type { LoopBackoff } from '../loop-backoff.ts';
import { floorProblem } from '../members/format-floor.ts';
import { loopProblem, problem, tolerated } from '../runtime/health-problem.ts';
import { AppendFailures } from './append-failures.ts';
import type { Answers, HealthParts } from './health-parts.ts';
import { nodeProblem, votingProblem } from './own-problems.ts';
import { lagProblem, quorumProblem } from './quorum-problems.ts';
import { SlowStorage } from './slow-storage.ts';
import { slownessOf } from './slowness.ts';
import { snapshotProblem, spaceProblem } from './storage-problems.ts';
import { lostMajority } from './unconfirmed-voters.ts';
import { cannotVote, greatestCommittedOf, nextEpochOf } from './voter-progress.ts';

/** Carries out `node.health`: probes the other members, and gathers the problems of the node, of its cluster and of its decorations. */
export class HealthCheck {
  readonly finders: Set<() => DecorationProblem | undefined> = new Set([
    () => loopProblem(Array.from(this.failingLoops, ({ name }) => name)),
    () => spaceProblem(this.#core.options.storage.lowSpace),
    () => snapshotProblem(this.#core.snapshots.failure),
  ]);
  readonly failures: AppendFailures;
  readonly slowStorage: SlowStorage;
  readonly failingLoops: Set<LoopBackoff> = new Set();
  readonly #core: HealthParts;

  constructor(core: HealthParts) {
    this.#core = core;
    this.failures = new AppendFailures(core);
    this.slowStorage = new SlowStorage(core);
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
    // A halted node has asked nobody, so it knows nothing about the other members.
    const quorum = driver.halted ? undefined : quorumProblem(this.#core, answers, now - askedAt);
    const hasQuorum = !driver.halted && (quorum === undefined || quorum.code === 'memberDown');
    const stall = hasQuorum
      ? (this.failures.abstentionProblem(now) ??
        lagProblem(this.#core, answers, reported) ??
        this.failures.unvotedProblem(now))
      : quorum && lostMajority(this.#core);
    const all = [
      nodeProblem(this.#core) ?? this.slowStorage.problem(),
      applier.fault && problem('handlerThrew', applier.fault.message),
      stall,
      quorum,
      votingProblem(this.#core, hasQuorum),
      floorProblem(this.#core.formats.membersBelowFloor((id) => answers.has(id))),
      ...(driver.halted
        ? []
        : [...this.#core.missing.lastingProblems, newcomers.problemOf(hasQuorum), ...slownessOf(this.#core)]),
    ];
    const own = all.filter((each) => each !== undefined);
    const added = driver.halted ? [] : [...this.finders].flatMap((find) => find() ?? []);
    const details = [...own, ...added.map((each) => this.#detailOf(each))];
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
            answers.has(id) &&
            answers.get(id) === nextEpochOf(this.#core).incarnations.get(id) &&
            !newcomers.isAdvanceVoter(id),
          ...(newcomers.all.includes(id) && { isJoining: true as const, isCounted: newcomers.isAdvanceVoter(id) }),
          committed: peers.get(id)?.committed ?? 0,
        }),
      })),
      round: applier.round,
      lagRounds: Math.max(0, greatestCommittedOf(this.#core) - applier.round),
      storage: { isSlow: writes.isSlow, waitingBytes: writes.bytes },
      queuedAppends: appends.size,
      lastErrors: this.failures.lastErrors(now),
    };
  }

  /** The error of a snapshot is not for clients, so only the node's own health quotes it. */
  #detailOf({ code, message, remedy }: DecorationProblem): HealthProblem {
    if (code !== 'snapshotsFailing') return { code, message: escapeText(message), remedy };
    const { failure } = this.#core.snapshots;
    const text = escapeText(thrownText(failure));
    return { code, message: `${message} (${text}${causesText(text, failure)})`, remedy };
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
        if (audience.every(({ id }) => answers.has(id) && (reported.has(id) || !cannotVote(this.#core, id)))) end();
      };
      const { cancel } = new TimeLimit(options.clock, waitMs, end);
      contacts.answerListeners.add(onAnswer);
      stopHooks.listeners.add(end);
      for (const { id } of audience) driver.feed({ type: 'probe', node: id });
    });
  }
}
