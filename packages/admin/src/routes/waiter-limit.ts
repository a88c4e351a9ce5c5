import { isPaxakosError, showText } from '@paxakos/core/contracts';
import { Refusal } from '../http/refusal.ts';

/**
 * The maximum number of HTTP callers that wait for locks, in total and per lock. Each uses a connection. Beyond these limits, a caller cannot wait,
 * and gets a lock only if it is free.
 */
const waitersMax = 512;
const waitersPerLockMax = 256;

/** Limits the number of callers that wait for locks, in total and per lock, so that the waiters of one lock cannot use up all connections. */
export class WaiterLimit {
  readonly #waiters = new Set<{ readonly name: string }>();

  /**
   * Calls `take`, and counts the caller as waiting meanwhile. If a limit is reached, passes `waitMs: 0` to `take`, and rejects with
   * `PAXAKOS_ADMIN_BUSY` unless the lock is free.
   */
  async admit<Taken>(name: string, take: (options: { readonly waitMs?: 0 }) => Promise<Taken>): Promise<Taken> {
    const all = [...this.#waiters];
    if (all.length < waitersMax && all.filter((each) => each.name === name).length < waitersPerLockMax) {
      const waiter = { name };
      this.#waiters.add(waiter);
      return take({}).finally(() => this.#waiters.delete(waiter));
    }
    return take({ waitMs: 0 }).catch((error: unknown) => {
      if (!isPaxakosError(error, 'PAXAKOS_LEASE_TIMEOUT')) throw error;
      const problem = `${showText(name)} is not free, and ${all.length} callers already wait at this node`;
      throw new Refusal('PAXAKOS_ADMIN_BUSY', problem, 'try again later, or ask another member', 'none');
    });
  }
}
