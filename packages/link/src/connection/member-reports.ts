import type { Clock, ClusterId, CommunicatorTrouble, DecorationProblemCode, NodeId } from '@paxakos/core/contracts';
import { majorityOf } from '@paxakos/core/plugin-kit';
import { escapeText, showText } from '@paxakos/settings';
import type { MemberMessage } from '../wire/member-message.ts';
import { isHandlerFault } from './is-transient.ts';

/** A problem of a client. The code is stable, but the texts may change in any release. With `'memberDown'`, all calls still work. */
export interface ClientProblem {
  readonly code:
    | 'noAnswer'
    | 'otherCluster'
    | 'noMajority'
    | 'memberDown'
    | 'handlerThrew'
    /** This replica cannot host the member. Its calls work while another process does. */
    | 'unfit'
    /** This client has refused a call or a watch within the last 10 s, because it had too many. */
    | 'overloaded'
    | 'failed'
    | 'stopped'
    | DecorationProblemCode;
  readonly message: string;
  readonly remedy: string;
}

/** An answer that came under the id of a member, but from another cluster. */
interface ForeignAnswer {
  readonly cluster: ClusterId;
  readonly at: number;
  readonly message: MemberMessage;
}

interface Report {
  heardAt: number;
  isServing: boolean;
  foreign: ForeignAnswer | undefined;
  /** The last trouble with this member since its last message. */
  trouble: string | undefined;
  /** The error message of a member whose `apply` handler has thrown. It is cleared when the member serves clients again. */
  fault?: string | undefined;
}

/** The maximum number of other clusters that are known to share the bus. */
const neighboursMax = 64;

/** Remembers the last message and the last trouble of each member, and uses them to explain why the cluster cannot be used. */
export class MemberReports {
  readonly #clock: Clock;
  readonly #cluster: string;
  readonly #reports = new Map<NodeId, Report>();
  /** Other clusters that have answered while the client's own cluster was answering too. So they cannot be its replacement. */
  readonly #neighbours = new Set<ClusterId>();
  #busTrouble: string | undefined;

  constructor(clock: Clock, cluster: string) {
    this.#clock = clock;
    this.#cluster = cluster;
  }

  hear(id: NodeId, message: MemberMessage): void {
    const { isServing } = message;
    const report = this.#reportOf(id);
    if (report.foreign !== undefined && this.#neighbours.size < neighboursMax)
      this.#neighbours.add(report.foreign.cluster);
    report.heardAt = this.#clock.now();
    report.isServing = isServing;
    if (isServing) report.fault = undefined;
    else if (message.type === 'answer' && 'error' in message.answer && isHandlerFault(message.answer.error))
      report.fault = escapeText(message.answer.error.message);
    report.foreign = undefined;
    report.trouble = undefined;
    this.#busTrouble = undefined;
  }

  hearForeign(id: NodeId, cluster: ClusterId, message: MemberMessage): void {
    this.#reportOf(id).foreign = { cluster, at: this.#clock.now(), message };
  }

  /** `member` is `undefined` unless the trouble concerns a member. */
  noteTrouble(member: NodeId | undefined, { type, reason, isRefusal }: CommunicatorTrouble): void {
    const text = type === 'reconnected' ? undefined : reason;
    // A report of dropped frames does not replace an earlier reason. Frames are dropped as the result of an outage, and the
    // earlier reason names its cause.
    const isWeak = type === 'dropped' && isRefusal !== true;
    if (member === undefined) this.#busTrouble = isWeak ? (this.#busTrouble ?? text) : text;
    else if (isWeak) this.#reportOf(member).trouble ??= text;
    else this.#reportOf(member).trouble = text;
  }

  forget(isMember: (id: NodeId) => boolean): void {
    for (const id of this.#reports.keys()) if (!isMember(id)) this.#reports.delete(id);
  }

  hasAnswered(id: NodeId, since: number): boolean {
    const heardAt = this.#reports.get(id)?.heardAt ?? Number.NaN;
    return heardAt >= since;
  }

  isServing(id: NodeId, since: number): boolean {
    return this.hasAnswered(id, since) && this.#reports.get(id)?.isServing === true;
  }

  /**
   * Detects that another cluster has replaced the client's own. Returns the answer of a serving member if, since the time `since`, more than half of
   * the members have answered only with the id of that other cluster.
   */
  replacement(members: readonly NodeId[], since: number): (ForeignAnswer & { readonly id: NodeId }) | undefined {
    const answers = this.#foreignAnswers(members, since).filter(({ cluster }) => !this.#neighbours.has(cluster));
    return answers.find(
      ({ cluster, message }) =>
        message.isServing && answers.filter((each) => each.cluster === cluster).length >= majorityOf(members.length),
    );
  }

  /** Returns a problem if the `apply` handler of a member has thrown, and no member serves clients. */
  faultOf(members: readonly NodeId[], since: number): ClientProblem | undefined {
    const id = members.find((each) => this.hasFault(each) && this.hasAnswered(each, since));
    if (id === undefined || members.some((each) => this.isServing(each, since))) return undefined;
    const message = `the member ${showText(id)} reports: ${this.#reportOf(id).fault}`;
    return {
      code: 'handlerThrew',
      message,
      remedy: 'deploy that correction; a restart with the same code does not help',
    };
  }

  hasFault(id: NodeId): boolean {
    return this.#reports.get(id)?.fault !== undefined;
  }

  /** Explains why no member has completed a request since this time. */
  problemOf(members: readonly NodeId[], since: number): ClientProblem {
    const fault = this.faultOf(members, since);
    if (fault !== undefined) return fault;
    const answering = members.filter((id) => this.hasAnswered(id, since));
    const [foreign] = this.#foreignAnswers(members, since);
    const causes = this.causesOf(members, since);
    if (answering.length > 0) {
      const message = `no member serves this client, although ${listOf(answering)} can be reached${causes && `; ${causes}`}`;
      const remedy =
        'check that a majority of the members is running and connected, and that they are below their limit of clients';
      return { code: 'noMajority', message, remedy };
    }
    const message = `no member of the cluster ${showText(this.#cluster)} answers: ${causes}`;
    if (foreign !== undefined)
      return {
        code: 'otherCluster',
        message,
        remedy: 'check the clusterId option, and whether the members have lost their storage',
      };
    const remedy =
      'check that all founders have started with the clients decoration, and that the client has their bus address, ids and cluster option';
    return { code: 'noAnswer', message, remedy };
  }

  /** Names the members that have not answered since this time, each with the known cause. */
  causesOf(members: readonly NodeId[], since: number): string {
    const causeOf = (id: NodeId): string => {
      const { foreign, trouble } = this.#reportOf(id);
      if (foreign !== undefined && foreign.at >= since)
        return `${showText(id)} belongs to the cluster with the id ${foreign.cluster}`;
      return `no answer from ${showText(id)}${trouble === undefined ? '' : ` (${escapeText(trouble, 400)})`}`;
    };
    const causes = members.filter((id) => !this.hasAnswered(id, since)).map(causeOf);
    if (causes.length > 0 && this.#busTrouble !== undefined)
      causes.push(`the bus reported: ${escapeText(this.#busTrouble, 400)}`);
    return causes.join('; ');
  }

  #foreignAnswers(members: readonly NodeId[], since: number): readonly (ForeignAnswer & { readonly id: NodeId })[] {
    return members.flatMap((id) => {
      const { foreign } = this.#reportOf(id);
      return foreign !== undefined && foreign.at >= since && !this.hasAnswered(id, since) ? [{ ...foreign, id }] : [];
    });
  }

  #reportOf(id: NodeId): Report {
    return this.#reports.getOrInsertComputed(id, () => ({
      heardAt: Number.NaN,
      isServing: false,
      foreign: undefined,
      trouble: undefined,
    }));
  }
}

function listOf(ids: readonly NodeId[]): string {
  return ids.map((id) => showText(id)).join(', ');
}
