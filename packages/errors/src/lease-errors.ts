import { isPaxakosError, PaxakosError } from '@paxakos/core/contracts';

/**
 * Why a call did not get its leases.
 *
 * - `'held'`: the cluster has answered, and other callers hold one of the leases or are ahead in its queue.
 * - `'noMajority'`: no majority of the members has answered in time. The leases may be free.
 * - `'noState'`: this node has discarded its state, and waits for a snapshot. The leases may be free.
 */
export type LeaseTimeoutReason = 'held' | 'noMajority' | 'noState';

const obstacles: Readonly<Record<LeaseTimeoutReason, string>> = {
  held: 'it is held by another caller: pass a larger waitMs, or try again',
  noMajority: 'no majority of the members answered in time: check that they run, and that this process reaches them',
  noState: 'this node has no state: try again once it has installed a snapshot',
};

/** A call could not acquire its leases in time. Code: `PAXAKOS_LEASE_TIMEOUT`. */
export class LeaseTimeoutError extends PaxakosError {
  /** The name of the lease, or the first one if the call asked for several leases. */
  readonly lease: string;
  /** Unless the reason is `'held'`, `cause` is the error that prevented the request from reaching the cluster. */
  readonly reason: LeaseTimeoutReason;

  constructor(
    name: string | readonly string[],
    waitMs: number,
    options?: { readonly cause?: unknown },
    reason: LeaseTimeoutReason = 'held',
  ) {
    const names = [name].flat();
    const time = waitMs === 0 ? 'without waiting' : `within ${waitMs} ms`;
    const cause = options?.cause;
    const hasThrown = isPaxakosError(cause, 'PAXAKOS_DISORIENTED') && cause.entryType !== undefined;
    const message = `${described(names)} could not be acquired ${time}, because ${hasThrown ? cause.message : obstacles[reason]}`;
    super('PAXAKOS_LEASE_TIMEOUT', message, options);
    this.lease = names[0] as string;
    this.reason = reason;
  }
}

/** The table of lease holders and waiters is full, so new requests are refused. Code: `PAXAKOS_LEASE_TABLE_FULL`. */
export class LeaseTableFullError extends PaxakosError {
  /** The name of the lease, or the first one if the call asked for several leases. */
  readonly lease: string;

  constructor(names: readonly string[]) {
    super(
      'PAXAKOS_LEASE_TABLE_FULL',
      `${described(names)} could not be acquired, because the lease table is full. It holds 65,536 holders and waiters, and 4,096 sessions, and a process needs one session for each value of durationMs: use fewer different values of durationMs, or fewer leases and waiting calls`,
    );
    this.lease = names[0] as string;
  }
}

/**
 * Why a lease has ended.
 *
 * - `'released'`: its holder has released it.
 * - `'ended'`: its holder must end its work, because of a stop, an `endSignal`, or the end of the enclosing lock.
 * - `'lost'`: it has expired or was cleared, or its node has discarded its state or has failed.
 * - `'revoked'`: a process has called `locks.revoke`.
 * - `'overdue'`: it was held for longer than its `holdMsMax`.
 */
export type LeaseLostReason = 'released' | 'ended' | 'lost' | 'revoked' | 'overdue';

/** The lease is no longer held, or may no longer be held. Code: `PAXAKOS_LEASE_LOST`. */
export class LeaseLostError extends PaxakosError {
  /** The name of the lease, or the first one if there are several. */
  readonly lease: string;
  /** The fencing token of the lease. */
  readonly token: number;
  readonly reason: LeaseLostReason;

  /** `subject` replaces the name of the lease in the message, if a library has taken the lease for the application. */
  constructor(
    name: string | readonly string[],
    token: number,
    why: string,
    options?: { readonly cause?: unknown; readonly subject?: string | undefined },
    reason: LeaseLostReason = 'lost',
  ) {
    const names = [name].flat();
    super('PAXAKOS_LEASE_LOST', `${options?.subject ?? described(names)} is no longer held: ${why}`, options);
    this.lease = names[0] as string;
    this.token = token;
    this.reason = reason;
  }
}

function described(names: readonly string[]): string {
  const first = `lease ${JSON.stringify(names[0])}`;
  return names.length > 1 ? `${first} (with ${names.length - 1} more)` : first;
}

declare global {
  interface PaxakosPluginErrors {
    PAXAKOS_LEASE_TIMEOUT: LeaseTimeoutError;
    PAXAKOS_LEASE_TABLE_FULL: LeaseTableFullError;
    PAXAKOS_LEASE_LOST: LeaseLostError;
  }
}
