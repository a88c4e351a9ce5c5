import type { Health, Member, MemberHealth, NodeId } from '@paxakos/core/contracts';
import type { OpenRounds } from '@paxakos/core/internal';
import { majorityOf } from '@paxakos/core/plugin-kit';
import type { ClusterStatus, MemberStatus, NodeStatus, Problem } from '../answers.ts';
import { ContactGraph } from './contact-graph.ts';
import { noAddress } from './member-conflicts.ts';

/** The raw answers that a node has collected from itself and the other members. */
export interface SurveyAnswers {
  readonly own: NodeStatus;
  readonly health: Health;
  /** The status that each other member has reported about itself, by id. Only members that run `admin` send a report. */
  readonly reports: ReadonlyMap<NodeId, NodeStatus>;
  readonly version?: ClusterStatus['version'] | undefined;
  readonly members: readonly Member[];
  readonly lackingAddress: readonly NodeId[];
  /** The time for which `health` has waited for a member that did not answer, in milliseconds. */
  readonly waitMs: number;
}

type Seen = Omit<MemberStatus, 'canStop' | 'isCounted' | 'role'> & { readonly isLearner: boolean };

const stopping: Problem = { code: 'stopping', message: 'this node is stopping', remedy: 'wait until it runs again' };

const notVoting: Problem = {
  code: 'notVoting',
  message: 'this node does not vote, because it is new, has lost its disk, or runs on a copy',
  remedy: 'wait until it has joined; only if most disks are permanently lost or were moved, run paxakos force-active',
};

function problemsOf(report: NodeStatus | undefined, isVoter: boolean): readonly Problem[] {
  if (report === undefined) return [];
  const isJoining = isVoter && !report.isVoting && report.clusterId !== null && report.status !== 'failed';
  // For a voter that does not vote yet, show the `notVoting` problem of this file instead of the one in its report. This text also has the remedy for
  // lost disks.
  const others = report.problems.filter(({ code }) => !isJoining || code !== notVoting.code);
  return [...others, ...(isJoining ? [notVoting] : []), ...(report.isStopping ? [stopping] : [])];
}

/**
 * The status of all members at one moment. It derives who leads, how many voters may fail, and whether a member can stop or be removed.
 *
 * A member counts towards a majority only if it votes, has caught up, is not stopping, and directly reaches the others that count. While a
 * change of the members is under way, the old and the new voters must each keep a majority.
 */
export class Survey {
  readonly health: Health;
  readonly #answers: SurveyAnswers;
  readonly #seen: readonly Seen[];
  /** One list of voters for the next round, and one for each change of the members that has not taken effect yet. */
  readonly #votersByCluster: readonly (readonly NodeId[])[];
  /** The members on which the cluster can rely: they vote, have caught up, and are not stopping. */
  readonly #reliable: ReadonlySet<NodeId>;
  readonly #contacts: ContactGraph;

  constructor(answers: SurveyAnswers, { clusters, from, to }: OpenRounds, committed: number) {
    const { health, own } = answers;
    this.health = health;
    this.#answers = answers;
    this.#contacts = new ContactGraph(new Map([...answers.reports, [own.id, own]]), answers.lackingAddress);
    // Before a node has joined, its log lists no members.
    const members = answers.members.length > 0 ? answers.members : [own, ...health.members].map(({ id }) => ({ id }));
    this.#seen = members.map((member) => this.#see(member, to - from + 1));
    this.#votersByCluster = clusters
      .filter((_, at) => (clusters[at + 1]?.from ?? Number.POSITIVE_INFINITY) > committed + 1)
      .map((cluster) => cluster.members.map(({ id }) => id));
    const reliable = this.#seen.filter(
      ({ id, isCaughtUp, isVoting }) => isVoting && isCaughtUp && this.#reportOf(id)?.isStopping !== true,
    );
    this.#reliable = new Set(reliable.map(({ id }) => id));
  }

  get status(): ClusterStatus {
    const { own, version } = this.#answers;
    const leader = this.#leader;
    return {
      node: own.id,
      clusterId: own.clusterId,
      leader,
      hasMajority: own.hasMajority,
      isStale: !own.hasMajority || this.#seen.find(({ id }) => id === own.id)?.isCaughtUp !== true,
      canLose: Math.max(0, this.#spare()),
      members: this.#seen.map(({ isLearner, ...member }) => ({
        ...member,
        role: isLearner ? 'learner' : member.id === leader ? 'leader' : 'follower',
        isCounted: this.#votersByCluster.some((voters) => voters.includes(member.id)),
        canStop: this.stopObstacle(member.id) === undefined,
        problems: [...member.problems, ...this.#contactProblems(member.id)],
      })),
      ...(version && { version }),
      problems: own.problems,
    };
  }

  /** The kinds of jobs for which a member has reported a worker. */
  get handledKinds(): readonly string[] {
    const { own, reports } = this.#answers;
    return [own, ...reports.values()].flatMap(({ handledKinds = [] }) => handledKinds);
  }

  /** True if the endpoint of another member is changing the voters. */
  get hasRivalChange(): boolean {
    return [...this.#answers.reports.values()].some((report) => report.isChangingMembers);
  }

  /** Returns true if a change on any member waits for this member. */
  isAwaited(id: NodeId): boolean {
    const { own, reports } = this.#answers;
    return [own, ...reports.values()].some(({ awaitedMembers }) => awaitedMembers?.includes(id));
  }

  /** Returns the reason why the cluster would stop without this member; `undefined` if it would not. */
  stopObstacle(id: NodeId): string | undefined {
    if (!this.health.hasQuorum) return 'the cluster has no majority now';
    const voters = this.#votersByCluster.find((each) => this.#spareOf(each, id) < 0);
    return voters && `without ${id}, ${this.#shortage(voters, id)}`;
  }

  /** Returns the reason why the voters that remain after a removal have no majority; `undefined` if they have one. */
  removalObstacle(id: NodeId): string | undefined {
    // The node itself waits for a new member that is catching up, if the majority will need it.
    const joining = this.health.members.flatMap((member) => (member.isJoining ? member.id : []));
    const remaining = (this.#votersByCluster.at(-1) ?? []).filter((each) => each !== id && !joining.includes(each));
    // The node itself refuses to remove the last voter.
    if (remaining.length === 0 || this.#spareOf(remaining) >= 0) return undefined;
    return `after the removal of ${id}, ${this.#shortage(remaining)}`;
  }

  /** Returns the voters that would be relied on if the member `without` stopped, but whose contact with each other no status report confirms. */
  unchecked(without: NodeId): readonly NodeId[] {
    return this.#contacts.unchecked(this.#survivors([...this.#reliable], without));
  }

  #survivors(voters: readonly NodeId[], without?: NodeId): readonly NodeId[] {
    return voters.filter((id) => id !== without && this.#reliable.has(id));
  }

  #contactProblems(id: NodeId): readonly Problem[] {
    const { lackingAddress } = this.#answers;
    const apart = this.#reliable.has(id) ? this.#contacts.apartFrom(id, [...this.#reliable]) : [];
    const remedy = apart.some((other) => lackingAddress.includes(other))
      ? 'record the missing addresses'
      : 'check their addresses, and the network between them';
    const unheard = { code: 'unheard', message: `${id} has no direct contact with ${apart.join(', ')}`, remedy };
    return [...(apart.length > 0 ? [unheard] : []), ...(lackingAddress.includes(id) ? [noAddress(id)] : [])];
  }

  #shortage(voters: readonly NodeId[], without?: NodeId): string {
    const left = this.#survivors(voters, without);
    const apart = left.filter((id) => this.#contacts.apartFrom(id, left).length > 0);
    const causes = Object.entries({
      'down, behind or not voting': voters.filter((id) => id !== without && !this.#reliable.has(id)),
      'not all hear each other': apart,
      'no address': apart.filter((id) => this.#answers.lackingAddress.includes(id)),
    }).flatMap(([cause, ids]) => (ids.length === 0 ? [] : `${cause}: ${ids.join(', ')}`));
    const count = `${this.#contacts.groupSize(left)} of the voters ${voters.join(', ')} would vote, but a majority is ${majorityOf(voters.length)}`;
    return causes.length === 0 ? count : `${count} (${causes.join('; ')})`;
  }

  #spare(): number {
    if (!this.health.hasQuorum || this.#votersByCluster.length === 0) return -1;
    return Math.min(...this.#votersByCluster.map((voters) => this.#spareOf(voters)));
  }

  #spareOf(voters: readonly NodeId[], without?: NodeId): number {
    return this.#contacts.groupSize(this.#survivors(voters, without)) - majorityOf(voters.length);
  }

  get #leader(): NodeId | null {
    const { own } = this.#answers;
    if (!own.hasMajority) return null;
    const last = this.#seen.find(({ id, isReachable }) => id === own.leader && isReachable);
    if (last !== undefined && (last.status ?? 'leading') === 'leading') return last.id;
    return this.#seen.find(({ status }) => status === 'leading')?.id ?? null;
  }

  #reportOf(id: NodeId): NodeStatus | undefined {
    const { own, reports } = this.#answers;
    return id === own.id ? own : reports.get(id);
  }

  #see({ id, address, votes }: Member, windowRounds: number): Seen {
    const { health, own, waitMs } = this.#answers;
    const peer = health.members.find((member) => member.id === id);
    const report = this.#reportOf(id);
    // A member that has lost its disk does not answer the health check, but sends other messages. So any message during the check also counts.
    const isHeard =
      peer !== undefined && (peer.hasAnswered || (own.clusterId !== null && peer.silentMs < 0.9 * waitMs));
    const isReachable = report !== undefined || isHeard;
    const appliedRound = report?.appliedRound ?? (isReachable ? (peer?.committed ?? null) : null);
    const behind = appliedRound === null ? null : Math.max(0, own.appliedRound + own.lagRounds - appliedRound);
    const lagRounds = report?.lagRounds ?? behind;
    const hasState = !['disoriented', 'outdated', 'failed', 'stopped'].includes(report?.status ?? '');
    return {
      id,
      address: address ?? null,
      isLearner: votes === false,
      isReachable,
      isVoting: (report?.isVoting ?? true) && (id === own.id || peer?.isVoting === true),
      isCaughtUp: own.clusterId !== null && hasState && lagRounds !== null && lagRounds <= windowRounds,
      status: report?.status ?? null,
      appliedRound,
      lagRounds,
      silentMs: Math.round(peer?.silentMs ?? 0),
      ...(report?.processes && { processes: report.processes }),
      problems: isReachable ? problemsOf(report, votes !== false) : [this.#absence(id, peer)],
    };
  }

  #absence(id: NodeId, peer: MemberHealth | undefined): Problem {
    const { own } = this.#answers;
    if (own.status === 'failed')
      return { code: 'unasked', message: `${own.id} has failed, so it cannot ask ${id}`, remedy: `ask ${id} itself` };
    if (own.clusterId === null)
      return {
        code: 'unasked',
        message: `${own.id} cannot ask ${id} yet`,
        remedy: `wait until ${own.id} has joined a cluster`,
      };
    const message = `no answer from ${id} for ${((peer?.silentMs ?? 0) / 1_000).toFixed(1)} s`;
    // A replacement is an entry of the log, so it needs a majority.
    const remedy = own.hasMajority
      ? 'start it, repair the network, or replace it'
      : 'start it, or repair the network. If its disk is gone for good, follow the guide "Recover from lost disks" (docs/guides/lost-disks.md)';
    return { code: 'unreachable', message, remedy };
  }
}
