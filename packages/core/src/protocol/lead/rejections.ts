import type { NodeId, RejectionMessage } from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import type { SharedState } from '../state/shared-state.ts';
import { sameCoordNum } from '../terms/coord-num.ts';
import { mayReject } from '../terms/may-reject.ts';
import { hasAnswers } from '../terms/quorum.ts';
import type { Election } from './election.ts';
import type { Mandate } from './mandate.ts';
import { noQuorum } from './no-quorum.ts';
import type { OpenRun } from './open-runs.ts';
import type { ProposalQueue } from './proposal-queue.ts';

/** The minimum time between two `rejects` events about one member, in milliseconds. */
const reportMs = 10_000;

/** The number of reasons that are remembered for each member, and the number of bytes of each reason that are compared. */
const reasonsMax = 16;
const reasonBytesMax = 64;

/** The reasons for which one member has rejected entries, as far as `rejects` events have reported them, and the time of the last event. */
interface ReportedReasons {
  readonly at: number;
  readonly reasons: readonly string[];
}

/**
 * Tracks the proposals of this leader that voter hooks have rejected, and decides when such an entry must be replaced so that the log can continue.
 */
export class Rejections {
  readonly #shared: SharedState;
  readonly #queue: ProposalQueue;
  readonly #election: Election;
  readonly #reportedReasons = new Map<NodeId, ReportedReasons>();

  constructor(shared: SharedState, queue: ProposalQueue, election: Election) {
    this.#shared = shared;
    this.#queue = queue;
    this.#election = election;
  }

  /** Counts a voter's rejection of a proposal, even if it arrives late and concerns this node's previous leadership (`former`). */
  rejected(node: NodeId, { data, number, round }: RejectionMessage): void {
    const { former, mandate } = this.#election;
    const asked = [mandate, former].find((each) => sameCoordNum(each?.number, number));
    const [open] = asked?.open.within(round, round) ?? [];
    if (asked === undefined || open === undefined || !mayReject(open.entries[0] as Entry, open.isRepeated === true))
      return;
    this.add(open, node, data);
    if (this.#isRejected(open)) this.explain(asked, open);
    this.#report(node, data);
  }

  /** Records that `node` has rejected the entry of `open`, which must contain only one round. */
  add(open: OpenRun, node: NodeId, data: Uint8Array): void {
    if (open.rejections.some((rejection) => rejection.node === node)) return;
    if (open.rejections.length === 0) open.rejectedAt = this.#shared.now;
    open.rejections.push({ node, data });
  }

  /**
   * Attaches the voters' reasons to the append of a rejected entry. If a different entry is committed in the round, the append
   * fails with these reasons.
   */
  explain(asked: Mandate, { entries, from }: OpenRun): void {
    this.#queue.explain(from, entries[0] as Entry, noQuorum(this.#shared, asked, from));
  }

  /**
   * Returns true if a majority of the round's cluster rejects the entry. A voter that has accepted the entry since then does not
   * count.
   */
  #isRejected({ rejections, from, votes }: OpenRun): boolean {
    const epoch = this.#shared.window.epochOf(from);
    const isAgainst = (id: NodeId): boolean => rejections.some(({ node }) => node === id) && !votes.includes(id);
    return epoch !== undefined && hasAnswers(epoch.members, isAgainst);
  }

  /**
   * Returns true if the log cannot continue under this mandate, because voters reject the entry of the next round. If neither
   * acceptances nor rejections reach a majority, the other voters first get more time to answer: as long as the first rejection
   * took, and at least long enough for a retransmission.
   */
  blocks(mandate: Mandate): boolean {
    const { effects, learner, now, settings } = this.#shared;
    const open = mandate.open.get(learner.committed + 1);
    if (open === undefined || open.rejections.length === 0) return false;
    const { openedAt, rejectedAt } = open;
    const decidedAt = rejectedAt + Math.max(rejectedAt - openedAt, settings.tuning.retransmitMs * 2);
    if (now >= decidedAt || this.#isRejected(open)) return true;
    effects.wakeAt(decidedAt);
    return false;
  }

  /** Emits a `rejects` event, unless this member's reason was reported before, or the last event about the member is less than `reportMs` old. */
  #report(node: NodeId, data: Uint8Array): void {
    const { effects, now } = this.#shared;
    const reason = data.subarray(0, reasonBytesMax).join();
    const { at, reasons } = this.#reportedReasons.get(node) ?? { at: Number.NEGATIVE_INFINITY, reasons: [] };
    if (reasons.includes(reason) || now < at + reportMs) return;
    this.#reportedReasons.set(node, { at: now, reasons: [reason, ...reasons].slice(0, reasonsMax) });
    effects.emit({ type: 'rejects', peer: node, data });
  }

  privateFields(): object {
    return { reportedReasons: this.#reportedReasons };
  }
}
