import type {
  AppendError,
  Health,
  HealthOptions,
  IncarnationId,
  NodeId,
  RoundNum,
  Status,
} from '../contracts/index.ts';
import { NoQuorumError } from '../contracts/index.ts';
import { checkedMs, checkNames } from '../plugin-kit/index.ts';
import { majorityOf, type Replica } from '../protocol/index.ts';
import type { AnyState } from './any-state.ts';
import { appendErrorOf } from './append-error-of.ts';
import type { AppendQueue } from './append-queue.ts';
import type { Applier } from './applier.ts';
import type { Contacts } from './contacts.ts';
import type { Driver } from './driver.ts';
import type { CheckedOptions } from './node-options.ts';
import type { StopHooks } from './stop-hooks.ts';

/** The parts of a node that a health check reads. */
export interface HealthCheckParts {
  readonly options: CheckedOptions<AnyState>;
  readonly status: Status;
  readonly failure: unknown;
  readonly appendQueue: AppendQueue;
  readonly applier: Applier;
  readonly contacts: Contacts;
  readonly driver: Driver;
  readonly replica: Replica;
  readonly stopHooks: StopHooks;
}

/** Errors with these codes occur in normal operation. */
const ordinary: ReadonlySet<string> = new Set(['PAXAKOS_LOST', 'PAXAKOS_CONVERGED', 'PAXAKOS_RAILROADED']);

/** The time for which a refusal by the voters counts as a problem if the log does not advance, in milliseconds. */
const refusalMs = 10_000;

type Answers = ReadonlyMap<NodeId, IncarnationId>;

/** Describes the condition of a node: for `node.health`, and in the errors of its appends. */
export class HealthCheck {
  readonly #core: HealthCheckParts;
  /** The last error with each code, the oldest first. */
  readonly #errors = new Map<string, { readonly error: AppendError; readonly at: number; readonly round: RoundNum }>();

  constructor(core: HealthCheckParts) {
    this.#core = core;
  }

  /** Returns the error for a failed attempt, and remembers it. */
  errorOf(failure: Parameters<typeof appendErrorOf>[0]): AppendError {
    const { applier, contacts, options } = this.#core;
    const error = appendErrorOf(failure, options.codec, options.tuning.queuedBytesMax, (ids) =>
      contacts.silentMsOf(ids),
    );
    if (ordinary.has(error.code)) return error;
    this.#errors.delete(error.code);
    this.#errors.set(error.code, { error, at: options.clock.now(), round: applier.round });
    return error;
  }

  /** Returns a phrase for the thing that an append is waiting for. `isPlaced` is true if its entry has a round. */
  awaited(isPlaced: boolean): string {
    const { replica } = this.#core;
    if (replica.waitingFor.length > 0) return `the founders ${replica.waitingFor.join(', ')}`;
    if (!isPlaced && replica.mandate !== undefined) return 'a free round';
    const voters = this.#voters.map(([id]) => id).join(', ');
    return `a majority${voters === '' ? '' : ` of ${voters}`} to ${isPlaced ? 'accept its entry' : 'elect this node'}`;
  }

  /** The voters of the next round, with their incarnations. */
  get #voters(): readonly (readonly [NodeId, IncarnationId])[] {
    const { learner, window } = this.#core.replica.view;
    return [...((window.epochOf(learner.committed + 1) ?? window.latest)?.incarnations ?? [])];
  }

  async run(given: HealthOptions = {}): Promise<Health> {
    checkNames('health', given, ['waitMs']);
    const answers = await this.#ask(checkedMs('health.waitMs', given.waitMs ?? 250));
    const { appendQueue, applier, contacts, options, replica, status } = this.#core;
    const { audience, clusterId, leader, learner, participation, peers, writes } = replica.view;
    const now = options.clock.now();
    const quorumProblem = this.#quorumProblem(answers);
    const problems = [this.#nodeProblem(), quorumProblem ?? this.#refusal(now)].filter((text) => text !== undefined);
    const committed = Math.max(learner.greatest, ...audience.map(({ id }) => peers.get(id)?.committed ?? 0));
    return {
      isHealthy: problems.length === 0,
      problems,
      status,
      participation,
      isFounded: clusterId !== undefined,
      waitingFor: replica.waitingFor,
      hasQuorum: quorumProblem === undefined,
      leader,
      members: audience.map(({ id }) => ({ id, hasAnswered: answers.has(id), silentMs: contacts.silentMsOf([id]) })),
      round: applier.round,
      lagRounds: Math.max(0, committed - applier.round),
      storage: { isSlow: writes.isSlow, waitingBytes: writes.bytes },
      queuedAppends: appendQueue.size,
      lastErrors: [...this.#errors.values()]
        .map(({ error: { code, message }, at }) => ({ code, message, agoMs: now - at }))
        .reverse(),
    };
  }

  /** Challenges the other members. Resolves once all of them have answered, the time is up, or the node stops. */
  #ask(waitMs: number): Promise<Answers> {
    const { contacts, driver, options, replica, stopHooks } = this.#core;
    const { audience, clusterId } = replica.view;
    const answers = new Map<NodeId, IncarnationId>();
    if (driver.halted || clusterId === undefined || audience.length === 0) return Promise.resolve(answers);
    return new Promise((resolve) => {
      const end = (): void => {
        cancel();
        contacts.responseListeners.delete(onResponse);
        stopHooks.listeners.delete(end);
        resolve(answers);
      };
      const onResponse = (id: NodeId, incarnation: IncarnationId): void => {
        answers.set(id, incarnation);
        if (answers.size >= audience.length) end();
      };
      const cancel = options.clock.after(waitMs, end);
      contacts.responseListeners.add(onResponse);
      stopHooks.listeners.add(end);
      for (const { id } of audience) driver.feed({ type: 'probe', node: id });
    });
  }

  #nodeProblem(): string | undefined {
    const { applier, failure, replica, status } = this.#core;
    const { isMember, writes } = replica.view;
    if (status === 'failed') return `this node has failed: ${String(failure)}`;
    if (status === 'stopped') return 'this node has stopped';
    if (status === 'disoriented') return 'this node has no state, and needs a snapshot';
    if (status === 'outdated') return applier.outdatedError('none')?.message;
    if (isMember === false) return 'this node is not a member of the cluster';
    return writes.isSlow ? 'the storage of this node is slow' : undefined;
  }

  #quorumProblem(answers: Answers): string | undefined {
    const { contacts, driver, replica } = this.#core;
    const { clusterId, incarnation, self } = replica.view;
    if (replica.waitingFor.length > 0)
      return `the cluster is not founded: no message from ${replica.waitingFor.join(', ')}`;
    if (clusterId === undefined) return 'this node has not joined a cluster yet';
    const voters = this.#voters;
    const own = driver.halted ? undefined : incarnation;
    const missing = voters
      .filter(([id, voter]) => (id === self.id ? own : answers.get(id)) !== voter)
      .map(([id]) => id);
    if (voters.length - missing.length >= majorityOf(voters.length)) return undefined;
    const silent = missing.filter((id) => id !== self.id);
    const refusals = (ids: readonly NodeId[]) => ids.map((node) => ({ node, data: undefined }));
    const reasons = { abstentions: [], rejections: [], discards: [], communicationErrors: refusals(missing) };
    const ids = voters.map(([id]) => id);
    return new NoQuorumError('none', reasons, ids, contacts.silentMsOf(silent)).message;
  }

  /** Returns the reason why the log stands still although a majority answers: the voters abstain. */
  #refusal(now: number): string | undefined {
    const last = this.#errors.get('PAXAKOS_NO_QUORUM');
    if (last?.round !== this.#core.applier.round || now > last.at + refusalMs) return undefined;
    return (last.error as NoQuorumError).abstentions.length > 0 ? last.error.message : undefined;
  }
}
