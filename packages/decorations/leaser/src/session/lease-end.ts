import type { CommunicatorTrouble } from '@paxakos/core/contracts';
import { isError } from '@paxakos/core/internal';
import type { LeaseLostReason } from '@paxakos/errors';

/** The way in which a lease ends. */
export interface LeaseEnd {
  readonly reason: LeaseLostReason;
  readonly why: string;
  /** What the operator can do about a loss. */
  readonly remedy?: string;
  /** True if the remedy is only to take the lease again. A library that has taken a lease for the application does that by itself. */
  readonly isPassing?: boolean;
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
  revoked: {
    reason: 'revoked',
    why: 'it was revoked',
    remedy: 'Take it again if the work must go on',
    isPassing: true,
  },
  overdue: {
    reason: 'overdue',
    why: 'it was held for longer than holdMsMax',
    remedy: 'Find out why the job hangs, or raise holdMsMax',
  },
  ejected: {
    reason: 'lost',
    why: 'the node ejected its state',
    remedy: 'Take it again once the node has a state',
    isPassing: true,
  },
  removed: {
    reason: 'lost',
    why: 'the node was removed from the cluster',
    remedy: 'Stop this process, or add its node again',
  },
  failed: { reason: 'lost', why: 'the node has failed', remedy: 'Remove the cause, and restart the process' },
};

/** What a message needs to know about a lease. */
interface Named {
  readonly names: readonly string[];
  readonly caller: { readonly purpose?: string | undefined } | undefined;
}

/** One message lists at most this many lock names, and as many purposes. */
const namedMax = 8;

const listOf = (texts: readonly string[]): string =>
  texts.slice(0, namedMax).join(', ') + (texts.length > namedMax ? ` and ${texts.length - namedMax} more` : '');

/** Returns a text such as `the locks "a", "b"`. A lease that a library has taken for the application appears as its purpose. */
export function leasesText(leases: readonly Named[]): string {
  const names = leases.flatMap(({ names, caller }) => (caller?.purpose === undefined ? names : []));
  const purposes = [...new Set(leases.flatMap(({ caller }) => caller?.purpose ?? []))];
  const locks = `the ${names.length > 1 ? 'locks' : 'lock'} ${listOf(names.map((name) => JSON.stringify(name)))}`;
  return [names.length > 0 && locks, listOf(purposes)].filter(Boolean).join(', ');
}

/** Returns the `trouble` event that tells the operator about leases that were lost together. */
export function lossTrouble(
  leases: readonly Named[],
  { why, remedy, isPassing, cause }: LeaseEnd,
): CommunicatorTrouble {
  const detail = isError(cause) ? ` (${cause.message})` : '';
  const isRetaken = isPassing === true && leases.every(({ caller }) => caller?.purpose !== undefined);
  return {
    type: 'lost',
    count: leases.reduce((sum, { names }) => sum + names.length, 0),
    reason: `this process has lost ${leasesText(leases)}: ${why}${detail}. ${isRetaken ? 'It asks for that again by itself' : remedy}`,
  };
}
