import type { CommunicatorTrouble } from '@paxakos/core/contracts';
import type { LeaseLostReason } from '@paxakos/errors';

/** The way in which a lease ends. */
export interface LeaseEnd {
  readonly reason: LeaseLostReason;
  readonly why: string;
  /** What the operator can do about a loss. */
  readonly remedy?: string;
  readonly cause?: unknown;
}

export const leaseEnds: Readonly<
  Record<
    | 'released'
    | 'withdrawn'
    | 'nodeStops'
    | 'clientStops'
    | 'expired'
    | 'cleared'
    | 'ejected'
    | 'failed'
    | 'removed'
    | 'revoked'
    | 'overdue',
    LeaseEnd
  >
> = {
  released: { reason: 'released', why: 'it was released' },
  withdrawn: { reason: 'ended', why: 'the signal that ends it was aborted' },
  nodeStops: { reason: 'ended', why: 'the node is stopping' },
  clientStops: { reason: 'ended', why: 'the client is stopping' },
  expired: {
    reason: 'lost',
    why: 'it could not be extended in time',
    remedy: 'Check that this process reaches a majority and is not paused or blocked, or raise durationMs',
  },
  cleared: {
    reason: 'lost',
    why: 'it was cleared',
    remedy: 'Check that the clocks of all processes run at the same rate, and that no other process has this id',
  },
  revoked: { reason: 'revoked', why: 'it was revoked', remedy: 'Take it again if the work must go on' },
  overdue: {
    reason: 'overdue',
    why: 'it was held for longer than holdMsMax',
    remedy: 'Find out why the job hangs, or raise holdMsMax',
  },
  ejected: { reason: 'lost', why: 'the node ejected its state', remedy: 'Take it again once the node has a state' },
  removed: {
    reason: 'lost',
    why: 'the node was removed from the cluster',
    remedy: 'Stop this process, or add its node again',
  },
  failed: { reason: 'lost', why: 'the node has failed', remedy: 'Remove the cause, and restart the process' },
};

/** The maximum number of lock names that one message lists. */
const namedMax = 8;

/** Returns a text such as `locks "a", "b"`. */
export function lockList(names: readonly string[]): string {
  const named = names.slice(0, namedMax).map((name) => JSON.stringify(name));
  const more = names.length > namedMax ? ` and ${names.length - namedMax} more` : '';
  return `${names.length > 1 ? 'locks' : 'lock'} ${named.join(', ')}${more}`;
}

/** Returns the `trouble` event that tells the operator about leases that were lost together. */
export function lossTrouble(names: readonly string[], { why, remedy, cause }: LeaseEnd): CommunicatorTrouble {
  const detail = cause instanceof Error ? ` (${cause.message})` : '';
  return {
    type: 'lost',
    count: names.length,
    reason: `this process has lost the ${lockList(names)}: ${why}${detail}. ${remedy}`,
  };
}
