import type { CoordNum, NodeId, VoteSeen } from '@paxakos/core/contracts';
import type { GoverningCluster, IncarnationId, MandateSeen, OpenRounds } from '@paxakos/core/internal';
import { ClockRateMonitor } from './clock-rate-monitor.ts';
import { type DualClock, type Moment, momentAfter } from './dual-clock.ts';
import { grantOf } from './grant.ts';

/** The time over which the rate of a clock is measured, as a multiple of the lease duration. */
const spanLeases = 64;

export interface LeaseHolderParts {
  readonly self: { readonly id: NodeId; readonly incarnation: IncarnationId };
  readonly time: DualClock;
  /** The maximum rate of a grantor's clock relative to this node's clock. */
  readonly ratioMax: number;
  /** If true, a voter's lease grant counts only once measurements show that the voter's clock stays within `ratioMax`. */
  readonly measures: boolean;
}

/** The maximum number of nodes whose clocks are remembered. */
const clocksMax = 256;

interface MonitoredClock {
  readonly incarnation: IncarnationId;
  readonly rateMonitor: ClockRateMonitor;
}

interface HeldPromise {
  readonly incarnation: IncarnationId;
  /** The promise ends when either clock has passed this moment. */
  readonly until: Moment;
  readonly rateMonitor: ClockRateMonitor;
}

/** The promises that this node has received as a leader. This node's clocks determine when the promises end. */
export class LeaseHolder {
  readonly #parts: LeaseHolderParts;
  #number: CoordNum | undefined;
  #held = new Map<NodeId, HeldPromise>();
  readonly #clocks = new Map<NodeId, MonitoredClock>();

  constructor(parts: LeaseHolderParts) {
    this.#parts = parts;
  }

  /**
   * Records the lease grant in a vote, if it has one. The lease is counted from just before this node sent the request, because the voter cannot have
   * granted it earlier.
   */
  onVote({ kind, voter, incarnation, number, data, requestedAt }: VoteSeen): void {
    const grant = kind === 'acceptance' || kind === 'support' ? grantOf(data) : undefined;
    if (grant === undefined) return;
    if (!sameNumber(number, this.#number)) {
      this.#number = number;
      this.#held = new Map();
    }
    const { time, ratioMax } = this.#parts;
    const rateMonitor = this.#rateMonitorOf(voter, incarnation, grant.forMs);
    rateMonitor.note({ theirs: grant.at, earliest: requestedAt, latest: time.now().own }, grant.life);
    const until = momentAfter(time.at(requestedAt), grant.forMs / ratioMax);
    const last = this.#held.get(voter);
    const isNews = last?.incarnation !== incarnation || until.own > last.until.own;
    this.#held.set(voter, { incarnation, rateMonitor, until: isNews ? until : last.until });
  }

  #rateMonitorOf(voter: NodeId, incarnation: IncarnationId, forMs: number): ClockRateMonitor {
    const known = this.#clocks.get(voter);
    if (known?.incarnation === incarnation) return known.rateMonitor;
    const rateMonitor = new ClockRateMonitor(this.#parts.ratioMax, forMs * spanLeases);
    this.#clocks.delete(voter);
    this.#clocks.set(voter, { incarnation, rateMonitor });
    const [first] = this.#clocks.keys();
    // Drops the oldest record, because the number of former members has no limit.
    if (this.#clocks.size > clocksMax && first !== undefined) this.#clocks.delete(first);
    return rateMonitor;
  }

  /**
   * Returns how much longer a majority will refuse to vote for other candidates, in milliseconds; 0 or less if there is no such majority. During a
   * change of members, the open rounds have different sets of voters, and each set needs such a majority. If `isLax` is true, only the voters of the
   * next round count.
   */
  forMs({ number }: MandateSeen, { clusters }: OpenRounds, isLax: boolean): number {
    const held = sameNumber(number, this.#number) ? this.#held : none;
    const now = this.#parts.time.now();
    const last = isLax ? 1 : clusters.length;
    let forMs = clusters.length === 0 ? 0 : Number.POSITIVE_INFINITY;
    for (let index = 0; index < last && index < clusters.length; index += 1)
      forMs = Math.min(forMs, this.#forMsIn(clusters[index] as GoverningCluster, held, now));
    return forMs;
  }

  #forMsIn({ members, incarnations }: GoverningCluster, held: ReadonlyMap<NodeId, HeldPromise>, now: Moment): number {
    const { self, measures } = this.#parts;
    const all: number[] = [];
    for (const { id } of members) {
      const incarnation = incarnations.get(id) as IncarnationId;
      const promise = held.get(id);
      // This node's own vote counts without a time limit, because this node stops leading the moment it votes for another candidate.
      if (id === self.id && incarnation === self.incarnation) all.push(Number.POSITIVE_INFINITY);
      else if (promise?.incarnation === incarnation && (promise.rateMonitor.isWithinLimit || !measures))
        all.push(Math.min(promise.until.own - now.own, promise.until.wall - now.wall));
    }
    all.sort((a, b) => b - a);
    return all[Math.floor(members.length / 2)] ?? 0;
  }
}

const none: ReadonlyMap<NodeId, HeldPromise> = new Map();

function sameNumber(a: CoordNum, b: CoordNum | undefined): boolean {
  return a.counter === b?.counter && a.life === b.life && a.node === b.node;
}
