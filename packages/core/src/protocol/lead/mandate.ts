import type { CoordNum, NodeId, Proposal, RoundNum } from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import { RoundSet } from '../collections/round-set.ts';
import { sameCoordNum } from '../terms/coord-num.ts';
import type { EncodedRefusal } from '../terms/effect.ts';
import type { ValuedVote } from '../terms/quorum.ts';
import type { Resend } from '../terms/resend.ts';
import { OpenRuns } from './open-runs.ts';
import { PromiseCoverage } from './promise-coverage.ts';

/** The accepted proposals that promises report for one round, keyed by voter incarnation. */
export type Reports = ReadonlyMap<IncarnationId, Proposal>;

const noReports: Reports = new Map();

/** The heartbeats of a mandate. */
interface Support {
  /** The sequence number of the last heartbeat, and the times of recent heartbeats by sequence number. */
  beat: number;
  readonly sentAt: Map<number, number>;
  /** The last answer of each voter, with its time. */
  readonly answers: Map<NodeId, ValuedVote>;
}

/**
 * The state of one bid for leadership under one coordination number, and of the leadership if the bid wins. `Election` updates the promises,
 * `Proposer` the open rounds, and `Heartbeat` the heartbeat answers.
 */
export class Mandate {
  readonly number: CoordNum;
  /** The first round of the bid. */
  readonly from: RoundNum;
  readonly startedAt: number;
  readonly coverage: PromiseCoverage = new PromiseCoverage();
  /**
   * The last `prepare` message to each voter: its first round and its retransmission timer. The key consists of the epoch (set of
   * voters) and the voter's id.
   */
  readonly requests: Map<string, { readonly from: RoundNum; readonly resend: Resend }> = new Map();
  readonly abstentions: EncodedRefusal[] = [];
  /** True once a majority has promised for at least one uncommitted round. From then on, this node leads. */
  established = false;
  /** The leader may propose up to this round, because a majority has promised for every uncommitted round up to it. */
  horizon: RoundNum;
  /** This node's own promise, while it is being written to disk. */
  ownPromise: { readonly ticket: number; readonly from: RoundNum } | undefined;
  /** The node that last led before this bid, as far as this node knows. */
  leaderBefore: NodeId | undefined;
  /** True if a majority had reported the leader as unreachable when the bid began. */
  isUnopposed = false;
  /** True once this node has promised its own number. */
  ownPromised = false;
  /** The earliest time at which this node's own voter hook is asked again after an abstention. */
  ownAskAt: number = Number.NEGATIVE_INFINITY;
  /** The time of the last vote from another node. */
  heardAt: number;
  /** The time at which appends began to wait because the voters after a membership change have not promised yet; `undefined` if none waits. */
  haltedSince: number | undefined;
  /** True if this bid replaces a mandate of this node, because voters have rejected an entry. The node still counts as the leader. */
  isRenewal = false;
  /**
   * Maps each voter that rejected entries during this node's previous leadership to the last round in which it did so. The leader briefly waits for
   * the promises of these voters before it proposes.
   */
  awaited: ReadonlyMap<NodeId, RoundNum> = new Map();
  readonly #reports = new Map<RoundNum, Map<IncarnationId, Proposal>>();
  /** The rounds for which a promise has reported an accepted proposal, and all rounds before `from`. */
  readonly #reported = new RoundSet();

  readonly open: OpenRuns = new OpenRuns();
  /** The rounds in which this leader cannot propose any more, because it has already proposed there, or they are known to be committed. */
  readonly taken: RoundSet;
  /** The next round in which to propose. */
  next: RoundNum;
  /**
   * The leader proposes in all free rounds up to this one without waiting for appends, with no-ops if necessary.
   * `undefined` until it first proposes.
   */
  fillThrough: RoundNum | undefined;

  readonly support: Support = { beat: 0, sentAt: new Map(), answers: new Map() };

  /** `known` contains the rounds that are known to be committed. */
  constructor(number: CoordNum, known: RoundSet, now: number) {
    const from = known.firstMissing(0);
    this.number = number;
    this.from = from;
    this.taken = new RoundSet(known);
    this.startedAt = now;
    this.heardAt = now;
    this.next = from;
    this.horizon = from - 1;
    this.#reported.add(0, from - 1);
  }

  /** The last round of the mandate in which an earlier leader may have placed an entry. */
  get inheritedThrough(): RoundNum {
    return Math.max(this.#reported.last, this.fillThrough ?? Number.MAX_SAFE_INTEGER);
  }

  /**
   * Returns the greatest round up to `through` in which a promise has reported an accepted proposal. If there is no such round,
   * returns a round before `from`.
   */
  reportedUpTo(through: RoundNum): RoundNum {
    return this.#reported.lastUpTo(through);
  }

  /** Keeps the accepted proposals that a promise reports. */
  report(voter: IncarnationId, proposals: readonly Proposal[]): void {
    for (const proposal of proposals) {
      const { round, number } = proposal;
      this.#reported.add(round);
      // This round is already proposed or committed, so a later report cannot change its entry.
      if (this.taken.has(round)) continue;
      const reports = this.#reports.getOrInsertComputed(round, () => new Map<IncarnationId, Proposal>());
      // A coordination number is used for only one entry per round (rule P4), so one copy in memory is enough.
      const known = [...reports.values()].find((other) => sameCoordNum(other.number, number));
      reports.set(voter, known ?? proposal);
    }
  }

  /** Removes and returns everything that promises have reported for a round. */
  takeReports(round: RoundNum): Reports {
    const reports = this.#reports.get(round) ?? noReports;
    this.#reports.delete(round);
    return reports;
  }

  /** Stops tracking the proposals in the rounds `from` to `to`, because these rounds are known to be committed. */
  learned(from: RoundNum, to: RoundNum): void {
    this.taken.add(from, to);
    this.open.close(from, to);
  }

  privateFields(): object {
    return [this.#reported, { reports: this.#reports }];
  }
}
