import { type NodeId, PaxakosError } from '@paxakos/core/contracts';

/**
 * The reason why this node cannot read under a lease.
 * - `'notLeading'`: this node does not lead.
 * - `'behind'`: this node leads, but has not yet applied every entry that an earlier leader may have committed.
 * - `'noMajority'`: too few members have granted this node a lease, their grants have expired, or it is not known yet whether their clocks are
 *   correct.
 * - `'expired'`: the lease ended before the read was complete.
 */
export type LeaseRefusal = 'notLeading' | 'behind' | 'noMajority' | 'expired';

/** Either a lease read was refused because its result might have been stale, or a lease renewal failed. Code: `PAXAKOS_NO_LEASE`. */
export class LeaseError extends PaxakosError {
  readonly reason: LeaseRefusal;
  /** The node that last led, as in `node.leader`. */
  readonly leader: NodeId | undefined;

  constructor(reason: LeaseRefusal, leader: NodeId | undefined) {
    super('PAXAKOS_NO_LEASE', `no master lease: ${texts[reason]}`);
    this.reason = reason;
    this.leader = leader;
  }
}

const texts: Readonly<Record<LeaseRefusal, string>> = {
  notLeading: 'this node does not lead: repeat the read on the leader',
  behind: 'this node has not yet applied all entries of earlier leaders: try again soon',
  noMajority:
    'too few members have granted this node a lease, or their clocks are not checked yet: call masterLeases.renew(), then retry',
  expired: 'the lease expired during the read: try again',
};

declare global {
  interface PaxakosPluginErrors {
    PAXAKOS_NO_LEASE: LeaseError;
  }
}
