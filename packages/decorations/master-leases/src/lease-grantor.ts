import type { CoordNum, NodeId } from '@paxakos/core/contracts';
import { type DualClock, type Moment, momentAfter } from './dual-clock.ts';
import type { Grant } from './grant.ts';

/** The maximum number of renewals during one lease. A lease is renewed only after a sixteenth of its duration has passed. */
const renewals = 16;

/** A promise that currently prevents this node from voting for a candidate. */
export interface BlockingLease {
  /** The node that received the promise; `undefined` if this node may have made the promise before a restart. */
  readonly holder: NodeId | undefined;
  /** The remaining time on this node's clocks, in milliseconds. */
  readonly forMs: number;
}

interface GrantedLease {
  readonly holder: NodeId;
  readonly number: CoordNum;
  /** The earliest time of the next renewal, by the node's clock. */
  readonly renewableAt: number;
  /** The lease ends when both clocks have passed this moment. */
  readonly until: Moment;
}

/** Returns the time until both clocks have passed a moment, in milliseconds; 0 if they already have. */
export function msUntil(until: Moment, now: Moment): number {
  return Math.max(0, until.own - now.own, until.wall - now.wall);
}

/** The promises that this node has made to leaders: for a limited time, it votes for no other candidate. */
export class LeaseGrantor {
  readonly #time: DualClock;
  readonly #life: number;
  readonly #leaseMs: () => number;
  /**
   * The leases that this node has granted, one for each process of a leader. Several leases can exist at once, because a clone or an earlier process
   * of a leader may still read under its own lease.
   */
  readonly #leases = new Map<string, GrantedLease>();

  constructor(time: DualClock, life: number, leaseMs: () => number) {
    this.#time = time;
    this.#life = life;
    this.#leaseMs = leaseMs;
  }

  /**
   * Returns the promise that forbids a vote for the candidate with this `number` for the longest time, or `undefined` if none does. A promise to the
   * candidate's own process does not count (H27).
   */
  blockingLease(number: CoordNum): BlockingLease | undefined {
    const now = this.#time.now();
    let longest: BlockingLease | undefined;
    for (const [key, { holder, until }] of this.#leases) {
      const forMs = msUntil(until, now);
      if (forMs === 0) this.#leases.delete(key);
      else if (key !== keyOf(number) && forMs > (longest?.forMs ?? 0)) longest = { holder, forMs };
    }
    return longest;
  }

  /** Promises a lease to the leader. Returns the grant to send, or `undefined` if the leader has received one recently. */
  grant(number: CoordNum): Grant | undefined {
    const now = this.#time.now();
    const last = this.#leases.get(keyOf(number));
    if (last !== undefined && last.number.counter === number.counter && now.own < last.renewableAt) return undefined;
    const forMs = this.#leaseMs();
    const until = momentAfter(now, Math.max(forMs, last === undefined ? 0 : msUntil(last.until, now)));
    this.#leases.set(keyOf(number), { holder: number.node, number, renewableAt: now.own + forMs / renewals, until });
    return { forMs, at: now.own, life: this.#life };
  }
}

function keyOf({ node, life }: CoordNum): string {
  return `${life}/${node}`;
}
