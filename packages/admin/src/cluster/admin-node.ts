import type { InstalledRecipe, Locks, QueryCalls } from '@paxakos/coordination';
import { type MemberVersionApi, recipesOf } from '@paxakos/coordination/internal';
import type { Health, Need, NodeInfo } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { TimeLimit, whenAborted } from '@paxakos/core/plugin-kit';
import type { Leadership } from '@paxakos/leadership';
import { ProblemLog } from '@paxakos/logging/internal';
import type { Schedules } from '@paxakos/schedules';
import type { OverviewSource } from '@paxakos/schedules/internal';
import type { NodeStatus, ProcessStatus } from '../answers.ts';
import { answerOf, Refusal } from '../http/refusal.ts';
import { CatchUpCheck } from './catch-up-check.ts';
import { heldChange } from './held-changes.ts';
import { lackingAddress } from './member-conflicts.ts';
import { PeerRequests } from './peer-requests.ts';
import { RecentProblems } from './recent-problems.ts';
import { Survey, type SurveyAnswers } from './survey.ts';

/** The endpoint shows and operates these decorations, if they were added before it. */
export type AdminNeeds = {
  readonly catchUp: Need<object, true>;
  readonly elections: Need<object, true>;
  readonly leadership: Need<Leadership, true>;
  readonly locks: Need<Locks, true>;
  readonly logging: Need<{ logAction?(this: void, level: 'warn' | 'info', message: string): void }, true>;
  readonly maps: Need<object, true>;
  readonly memberVersion: Need<MemberVersionApi, true>;
  readonly metrics: Need<{ readonly registry: { readonly contentType: string; metrics(): Promise<string> } }, true>;
  readonly ownQueries: Need<QueryCalls, true>;
  readonly presence: Need<object, true>;
  readonly schedules: Need<Schedules, true>;
  readonly sharedMember: Need<SharedMember, true>;
};

/** Present only if `startReplica` runs this node, or a command on the directory of a stopped service. */
interface SharedMember {
  readonly hasBus?: boolean;
  processes?(): readonly ProcessStatus[];
  /** Returns true if the processes of the directory are known to give this map no schema. */
  takesAnyValue?(map: string): boolean;
}

type AdminHost = InternalHost<AdminNeeds>;

/**
 * The time for which a status request waits for the other members to answer the node's health check, in milliseconds. It waits twice as long for the
 * status reports that their `admin` decorations send.
 */
export const answerMs = 500;
/**
 * The time for which a change waits for the other members before it is refused, in milliseconds. It is longer than `answerMs`, because a member that
 * is only busy for a moment must not cause a refusal.
 */
export const longAnswerMs = 3_000;

/** Wraps the node for the routes. It reports the node's own status, asks the other members for theirs, and checks for a majority. */
export class AdminNode {
  readonly host: AdminHost;
  readonly peers: PeerRequests;
  readonly recent: RecentProblems;
  readonly caughtUp: CatchUpCheck;
  readonly recipes: readonly InstalledRecipe[];
  /** Logs an action of an operator: to the logger of the node, or to the default logger if the node runs without `logging`. */
  readonly logAction: (level: 'warn' | 'info', message: string) => void;
  hasStarted = false;
  isStopping = false;
  /** The number of requests in progress that remove, replace or promote a member. */
  changes = 0;
  #lastSurvey: Promise<unknown> = Promise.resolve();
  #nextSurvey: Promise<Survey> | undefined;

  static async install(host: AdminHost): Promise<AdminNode> {
    const node = new AdminNode(host);
    await node.recent.install(host);
    return node;
  }

  private constructor(host: AdminHost) {
    this.host = host;
    this.recipes = recipesOf(host);
    const ownLog = new ProblemLog(undefined, host.clock, host.node.id);
    this.logAction = host.uses.logging?.logAction ?? ((level, message) => ownLog.action(level, message));
    this.recent = new RecentProblems(host.clock);
    this.caughtUp = new CatchUpCheck(host, (waitMs, signal) => this.isCurrent(waitMs, signal));
    this.peers = new PeerRequests(host, {
      status: () => this.status(),
      transfer: (to) =>
        this.use('leadership')
          .transfer(to)
          .then(
            (leader) => ({ leader }),
            (error: unknown) => answerOf(error, true),
          ),
    });
    host.onEvent('init', () => {
      this.hasStarted = true;
    });
    host.beforeStop(() => {
      this.isStopping = true;
    });
  }

  /** Returns the API of a decoration. Refuses the request if the decoration is off. */
  use<Name extends keyof AdminNeeds>(name: Name): NonNullable<AdminHost['uses'][Name]> {
    const api = this.host.uses[name];
    if (api !== undefined) return api as never;
    const remedy = `start the node with ${name}, and add admin after it`;
    throw new Refusal('PAXAKOS_ADMIN_NOT_FOUND', `this node runs without ${name}`, remedy, 'none');
  }

  async status(): Promise<NodeStatus> {
    const askedAt = this.host.clock.now();
    return this.#statusOf(await this.host.node.health({ waitMs: this.#paced(answerMs) }), askedAt);
  }

  /**
   * Asks all members for their status. Only one such survey runs at a time. Callers that arrive meanwhile share the next one, so no answer is
   * older than its request.
   */
  survey(): Promise<Survey> {
    this.#nextSurvey ??= this.#lastSurvey.then(() => {
      this.#nextSurvey = undefined;
      const survey = this.#survey(answerMs);
      this.#lastSurvey = survey.catch(() => {});
      return survey;
    });
    return this.#nextSurvey;
  }

  /** Asks all members for their status. If the result fails `isGood`, asks once more with a longer timeout. */
  async surveyUntil(isGood: (survey: Survey) => boolean): Promise<Survey> {
    const survey = await this.survey();
    return isGood(survey) ? survey : this.#survey(longAnswerMs);
  }

  /** Resolves to true if, within `waitMs`, a majority confirms that this node has applied all that was committed before the call. */
  isCurrent(waitMs: number, signal: AbortSignal): Promise<boolean> {
    const read = (limit: AbortSignal): Promise<boolean> =>
      this.host.node.read(() => true, { consistency: 'linearizable', signal: limit });
    return this.within(waitMs, signal, read).catch(() => false);
  }

  /** Calls `work` with a signal that is also aborted after `ms`. */
  async within<Result>(
    ms: number,
    signal: AbortSignal,
    work: (limit: AbortSignal) => Promise<Result>,
  ): Promise<Result> {
    const limit = new AbortController();
    const unwatch = whenAborted(signal, () => limit.abort());
    const { cancel } = new TimeLimit(this.host.clock, ms, () => limit.abort());
    if (signal.aborted) limit.abort();
    try {
      return await work(limit.signal);
    } finally {
      unwatch();
      cancel();
    }
  }

  /**
   * Throws if no majority answers. Routes call this before they append a change. A change that is refused here has certainly failed, whereas one that
   * is appended without a majority could still take effect hours later.
   */
  async demandMajority(signal: AbortSignal): Promise<void> {
    if (await this.isCurrent(2 * answerMs, signal)) return;
    signal.throwIfAborted();
    const health = await this.host.node.health({ waitMs: this.#paced(longAnswerMs - 2 * answerMs) });
    if (!health.hasQuorum) throw noMajority(health);
  }

  /** Adds the round-trip time to a timeout, so that a distant member does not count as down. */
  #paced(waitMs: number): number {
    return waitMs + Math.round(this.host.pace.roundTripMs);
  }

  async #survey(waitMs: number): Promise<Survey> {
    const { node, openRounds } = this.host;
    const reports = new Map<string, NodeStatus>();
    const ask = async (peer: NodeInfo): Promise<void> => {
      const report = await this.peers.status(peer, Math.max(waitMs, 2 * this.#paced(answerMs)));
      if (report !== undefined) reports.set(peer.id, report);
    };
    const version = this.host.uses.memberVersion?.status();
    const asking = Promise.all(node.members.all.filter(({ id }) => id !== node.id).map(ask));
    const askedAt = this.host.clock.now();
    const health = await node.health({ waitMs: this.#paced(waitMs), progress: true });
    await asking;
    const answers: SurveyAnswers = {
      own: this.#statusOf(health, askedAt),
      lackingAddress: lackingAddress(this.host),
      health,
      reports,
      version: await version,
      members: node.members.all,
      waitMs,
    };
    return new Survey(answers, openRounds(), node.committed);
  }

  #statusOf(health: Health, askedAt: number): NodeStatus {
    const { details, hasQuorum, lagRounds, leader, participation, round, status } = health;
    // Find the members that have just answered directly. `hasAnswered` is not enough, because a third member may have relayed the answer. Only a
    // direct message resets `silentMs`, so a low value proves direct contact.
    const recentMs = Math.max(answerMs, this.host.clock.now() - askedAt);
    const heard = health.members.filter(({ hasAnswered, silentMs }) => hasAnswered && silentMs <= recentMs);
    const { committed, clusterId, id, members } = this.host.node;
    const isVoter = members.all.some((member) => member.id === id && member.votes !== false);
    const processes = this.host.uses.sharedMember?.processes?.();
    const handledKinds = handledKindsOf(this.host);
    const held = heldChange(this.host);
    const votes =
      participation.type === 'partiallyActive' ? participation.from <= committed + 1 : participation.type === 'active';
    return {
      id,
      clusterId: clusterId ?? null,
      status,
      isVoting: isVoter && votes && status !== 'failed' && status !== 'stopped',
      isStopping: this.isStopping,
      isChangingMembers: this.changes > 0,
      ...(held && { awaitedMembers: this.host.awaitedMembers?.map((member) => member.id) ?? [] }),
      hasMajority: hasQuorum,
      leader: leader ?? null,
      appliedRound: round,
      lagRounds,
      hears: heard.map((member) => member.id),
      ...(processes && { processes }),
      ...(handledKinds.length > 0 && { handledKinds }),
      problems: held === undefined ? details : [...details, held],
    };
  }
}

/** A status must fit into one message to another member, so its kinds of jobs have at most this many characters in total. */
const kindsLengthMax = 4_096;

function handledKindsOf({ uses }: AdminHost): readonly string[] {
  const kinds: string[] = [];
  let length = 0;
  for (const kind of (uses.schedules as OverviewSource | undefined)?.handledKinds ?? []) {
    length += JSON.stringify(kind).length;
    if (length > kindsLengthMax) break;
    kinds.push(kind);
  }
  return kinds;
}

/** Returns the refusal for a node that reaches no majority. */
export function noMajority({ details }: Pick<Health, 'details'>): Refusal {
  const cause = details.find(({ code }) =>
    ['noVotes', 'noMajority', 'unfounded', 'unjoined', 'occupied'].includes(code),
  );
  const { message = 'no majority answers', remedy = 'start the missing members' } = cause ?? {};
  return new Refusal('PAXAKOS_NO_QUORUM', message, remedy, 'none');
}
