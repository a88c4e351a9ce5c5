import type { CoordNum, Entry, IncarnationId, NodeId, Proposal, RoundNum } from '../contracts/index.ts';
import { sameCoordNum } from './coord-num.ts';
import type { EncodedRefusal } from './effect.ts';
import { Fifo } from './fifo.ts';
import { PromiseCoverage } from './promise-coverage.ts';
import { RoundSet } from './round-set.ts';

/** An entry of at least this size, in bytes, is offered to the members before it gets a round. */
export const offeredBytesMin: number = 256 * 1024;

/** The maximum time for which a proposal may queue behind earlier ones on a slow link, in milliseconds. */
const delayMsMax = 250;

/** This many bytes of proposals may always be in flight, however slow the links are. */
const sentBytesMin: number = 256 * 1024;

/** A round in which this node has proposed an entry, and which is not known to be committed yet. */
export interface OpenRound {
  readonly round: RoundNum;
  readonly entry: Entry;
  /** True for an application entry that a majority may have accepted under a lower number. Voters must not reject it. */
  readonly isRepeated: boolean;
  /** The members that have accepted the entry and whose votes count, each once (rule P6). */
  readonly votes: NodeId[];
  readonly openedAt: number;
  sentAt: number;
  resendMs: number;
  readonly rejections: EncodedRefusal[];
  /** The time of the first rejection. */
  rejectedAt: number;
}

/** The last transmission of a proposal. */
interface Transmission {
  readonly round: RoundNum;
  readonly sentAt: number;
}

/** The last message that asked one voter for a promise. */
export interface PromiseRequest {
  readonly node: NodeId;
  from: RoundNum;
  sentAt: number;
  resendMs: number;
}

/** The last answer of a voter to a heartbeat. */
export interface Support {
  readonly incarnation: IncarnationId;
  readonly at: number;
}

/** This node's own promise, while it is being written to disk. */
export interface OwnPromise {
  readonly ticket: number;
  readonly from: RoundNum;
}

/** The accepted proposals that promises report for one round, keyed by voter incarnation. */
export type Reports = ReadonlyMap<IncarnationId, Proposal>;

const noReports: Reports = new Map();

/** A bid for leadership under one coordination number, with its promises and proposals. */
export class Mandate {
  readonly number: CoordNum;
  /** The first round of the bid. */
  readonly from: RoundNum;
  readonly startedAt: number;
  readonly coverage: PromiseCoverage = new PromiseCoverage();
  /** The last request to each voter, by epoch and voter. */
  readonly requests: Map<string, PromiseRequest> = new Map();
  readonly abstentions: EncodedRefusal[] = [];
  readonly open: Map<RoundNum, OpenRound> = new Map();
  /** For each node, the greatest round in which it has accepted an entry, and the time of its last acceptance. */
  readonly accepted: Map<NodeId, { readonly through: RoundNum; readonly at: number }> = new Map();
  /** The time from proposal to acceptance, in milliseconds, as last measured in an open round. */
  acceptedInMs = 0;
  openBytes = 0;
  /** The total size of the open entries that were not offered before, in bytes. Their proposals may still be in flight. */
  #sentBytes = 0;
  #sentBytesMax = sentBytesMin;
  /** The shortest time from a proposal to its commit, in milliseconds. */
  #fastestMs = Number.POSITIVE_INFINITY;
  /** The rounds in which nothing can be proposed any more, because they are open or known to be committed. */
  readonly taken: RoundSet;
  /** True once the mandate has covered at least one round. From then on, this node leads. */
  established = false;
  /** The next round in which to propose. */
  next: RoundNum;
  /** The last round up to which the mandate covers all uncommitted rounds. */
  horizon: RoundNum;
  /** The greatest round in which this leader's own acceptance is durable; 0 before the first acceptance. */
  ownAccepted: RoundNum = 0;
  /** This node's own acceptances that are being written to disk. */
  readonly ownAcceptances: { readonly ticket: number; readonly from: RoundNum; readonly to: RoundNum }[] = [];
  ownPromise: OwnPromise | undefined;
  /** The node that last led before this bid, as far as this node knows. */
  leaderBefore: NodeId | undefined;
  /** True once this node has promised its own number. */
  ownPromised = false;
  /** The earliest time at which this node's own voter hook is asked again after an abstention. */
  ownAskAt: number = Number.NEGATIVE_INFINITY;
  /** The time at which an entry was last committed under this mandate. */
  committedAt: number = Number.NEGATIVE_INFINITY;
  /** The time of the last vote from another node. */
  heardAt: number;
  /** The sequence number of the last heartbeat, and the times of recent heartbeats by sequence number. */
  beat = 0;
  readonly beats: Map<number, number> = new Map();
  /** The last answer of each voter to a heartbeat. */
  readonly supporters: Map<NodeId, Support> = new Map();
  /** The time at which appends began to wait for promises that a membership change requires. */
  haltedSince: number | undefined;
  /**
   * True if this bid replaces a mandate of this node, because voters have rejected an entry. The node still counts as the leader.
   */
  isRenewal = false;
  /** Maps each voter that rejected entries under an earlier mandate to the last round in which it did so. */
  awaited: ReadonlyMap<NodeId, RoundNum> = new Map();
  readonly #reports = new Map<RoundNum, Map<IncarnationId, Proposal>>();
  /** The rounds before the mandate, and those for which a promise has reported a proposal. */
  readonly #reported = new RoundSet();
  /** The transmissions, grouped by `resendMs`. Each queue is ordered by due time. */
  readonly #transmissions = new Map<number, Fifo<Transmission>>();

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
    this.#reported.addThrough(from - 1);
  }

  /** A new mandate immediately proposes entries in all free rounds up to this one. */
  fillThrough: RoundNum | undefined;

  /** The last round of the mandate in which an earlier leader may have placed an entry. */
  get inheritedThrough(): RoundNum {
    return Math.max(this.#reported.last, this.fillThrough ?? Number.MAX_SAFE_INTEGER);
  }

  /**
   * Returns the greatest round up to `through` in which a promise has reported an accepted proposal. If there is no such round,
   * returns a round before the mandate.
   */
  reportedUpTo(through: RoundNum): RoundNum {
    return this.#reported.lastUpTo(through);
  }

  /** Keeps the accepted proposals that a promise reports. */
  report(voter: IncarnationId, proposals: readonly Proposal[]): void {
    for (const proposal of proposals) {
      const { round, number } = proposal;
      this.#reported.add(round);
      // Earlier promises have already decided which entry is proposed in this round.
      if (this.taken.has(round)) continue;
      const reports = this.#reports.get(round) ?? new Map<IncarnationId, Proposal>();
      this.#reports.set(round, reports);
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

  /** Maps each voter that has rejected entries in open rounds to the last round in which it did so. */
  get rejecters(): ReadonlyMap<NodeId, RoundNum> {
    const rejecters = new Map<NodeId, RoundNum>();
    for (const { rejections, round } of this.open.values())
      for (const { node } of rejections) rejecters.set(node, Math.max(round, rejecters.get(node) ?? 0));
    return rejecters;
  }

  addOpen(open: OpenRound): void {
    this.open.set(open.round, open);
    this.openBytes += open.entry.bytes.length;
    this.#sentBytes += sentBytesOf(open);
    this.taken.add(open.round);
    this.sent(open);
  }

  /** Records that the proposal of an open round was sent at `sentAt`, and must be sent again after `resendMs`. */
  sent({ resendMs, round, sentAt }: OpenRound): void {
    const queue = this.#transmissions.get(resendMs) ?? new Fifo();
    this.#transmissions.set(resendMs, queue);
    queue.push({ round, sentAt });
  }

  /** Returns the open rounds whose proposals must be sent again, in round order. */
  takeOverdue(now: number): OpenRound[] {
    const overdue: OpenRound[] = [];
    for (const [resendMs, queue] of this.#transmissions) {
      while (this.#dueAt(resendMs, queue) <= now) {
        overdue.push(this.open.get((queue.first as Transmission).round) as OpenRound);
        queue.shift();
      }
    }
    return overdue.sort((a, b) => a.round - b.round);
  }

  /** The time at which the next proposal must be sent again; infinite if no round is open. */
  get resendAt(): number {
    let at = Number.POSITIVE_INFINITY;
    for (const [resendMs, queue] of this.#transmissions) at = Math.min(at, this.#dueAt(resendMs, queue));
    return at;
  }

  /** Returns the time at which the first proposal of a queue must be sent again. Removes committed proposals from the queue. */
  #dueAt(resendMs: number, queue: Fifo<Transmission>): number {
    for (let { first } = queue; first !== undefined; { first } = queue) {
      if (this.open.has(first.round)) return first.sentAt + resendMs;
      queue.shift();
    }
    return Number.POSITIVE_INFINITY;
  }

  /**
   * True if further proposals would back up on the links. They should wait in the proposal queue instead, so that other messages, such as
   * commits, are not delayed.
   */
  get isCongested(): boolean {
    return this.#sentBytes >= this.#sentBytesMax;
  }

  /** Records that proposals are committed. The faster the commit, the more proposals may be in flight. Must be called before `learned`. */
  noteCommit({ openedAt }: OpenRound, now: number): void {
    const tookMs = Math.max(now - openedAt, 1);
    this.#fastestMs = Math.min(this.#fastestMs, tookMs);
    this.#sentBytesMax = Math.max((this.#sentBytes * (this.#fastestMs + delayMsMax)) / tookMs, sentBytesMin);
  }

  /** Records that another node has accepted proposals up to the round `to`. */
  noteAcceptance(node: NodeId, to: RoundNum, now: number): void {
    this.accepted.set(node, { through: Math.max(to, this.accepted.get(node)?.through ?? 0), at: now });
    const open = this.open.get(to);
    if (open !== undefined) this.acceptedInMs = now - open.openedAt;
  }

  /**
   * Returns true if a proposal is probably still on its way to a node: the node has recently accepted earlier rounds, and no later
   * one. On a slow link, proposals queue behind one another. `leastMs` and `mostMs` limit the time that may have passed since the last
   * acceptance.
   */
  isOnItsWay({ round }: OpenRound, node: NodeId, now: number, [leastMs, mostMs]: readonly [number, number]): boolean {
    const last = this.accepted.get(node);
    const gapMs = Math.min(Math.max(this.acceptedInMs * 2, leastMs), mostMs);
    return last !== undefined && last.through < round && now < last.at + gapMs;
  }

  /** Closes a round, because it is known to be committed. */
  learned(round: RoundNum): void {
    this.taken.add(round);
    const open = this.open.get(round);
    if (open === undefined) return;
    this.open.delete(round);
    this.openBytes -= open.entry.bytes.length;
    this.#sentBytes -= sentBytesOf(open);
  }

  privateFields(): object {
    return {
      '#reports': this.#reports,
      '#reported': this.#reported,
      '#transmissions': this.#transmissions,
      '#sentBytes': this.#sentBytes,
      '#sentBytesMax': this.#sentBytesMax,
      '#fastestMs': this.#fastestMs,
    };
  }
}

function sentBytesOf({ entry }: OpenRound): number {
  return entry.bytes.length < offeredBytesMin ? entry.bytes.length : 0;
}
