import { AbortedError, type AnyLogEntry, type DecorationHost, InvalidError } from '@paxakos/core/contracts';
import { unlessAborted } from '@paxakos/core/plugin-kit';
import { LeaseTableFullError } from '@paxakos/errors';
import type { TakeLeaseOptions } from './leaser-options.ts';
import { lifeNote } from './table/claim-notes.ts';
import type { LeaseTable } from './table/lease-table.ts';

/**
 * Leases for a holder outside the cluster. No node renews such a lease, or frees it when it stops. The holder renews it through any member, which
 * costs one entry each time. A cluster supports about 2,048 holders and waiters of this kind.
 *
 * Plugins find this object at a member's `leaser` or `locks`, under `Symbol.for('paxakos.portable')`. Applications do not need it.
 */
export interface PortableLeases {
  /** Waits for the lease, and rejects, as `takeLease` does. Call `renew` to learn for how long the lease is valid. */
  take(
    name: string,
    options?: Pick<TakeLeaseOptions, 'durationMs' | 'waitMs' | 'signal' | 'limit' | 'label' | 'onPlace'>,
  ): Promise<{ readonly id: string; readonly token: number }>;
  /**
   * Resolves to the milliseconds for which the lease is valid, counted from before the call, or to the reason why it has ended. Rejects with
   * the errors of `node.append`.
   */
  renew(id: string, signal?: AbortSignal): Promise<number | 'revoked' | 'gone'>;
  /** Frees the lease, if it still exists. Rejects with the errors of `node.append`. */
  release(id: string, signal?: AbortSignal): Promise<void>;
  /**
   * Frees the leases of a dead client, apart from those that were taken with `outlivesProcess`. `lifeMark` is the value that the client passed to its
   * `RemoteLeaser`. The caller must have proof that the client's process is dead (H26). Rejects with the errors of `node.read` and `node.append`.
   */
  endAllOf?(lifeMark: string, signal?: AbortSignal): Promise<void>;
}

interface PortableParts {
  readonly driftMax: number;
  nextId(): string;
  table(): LeaseTable | undefined;
  /** Takes a lease in a new session whose id has this suffix. This node then stops renewing that session. */
  takeAlone(name: string, options: TakeLeaseOptions, suffix: string): Promise<{ session: string; token: number }>;
}

/**
 * The end of the id of each session that holds a portable lease. Callers may renew or end only these sessions: if a caller ended a node's own
 * session, the node would not notice in time.
 */
const suffix = '@portable';
/**
 * The limit of portable sessions, so that half of the table's sessions remain for members and clients. Beyond it, `take` rejects with a
 * `LeaseTableFullError`.
 */
const sessionsMax = 2_048;

function partsOf(id: string): { readonly session: string; readonly token: number } {
  const [, token, session] = /^(\d+):(.{1,1024})$/s.exec(id) ?? [];
  if (session?.endsWith(suffix)) return { session, token: Number(token) };
  throw new InvalidError('id', id, 'pass the id of a portable lease');
}

export function portableLeases({ node }: DecorationHost<AnyLogEntry>, parts: PortableParts): PortableLeases {
  const apply = async (type: 'lease/extend' | 'lease/end', session: string, signal?: AbortSignal): Promise<unknown> => {
    const entry = { id: parts.nextId(), type, version: 1, session };
    const commit = await node.append(entry, { ...(signal && { signal }) });
    return unlessAborted(commit.applied(), signal, (reason) => new AbortedError('unknown', reason));
  };
  return {
    async take(name, options = {}) {
      const others = [...(parts.table()?.sessions() ?? [])].filter(({ session }) => session.endsWith(suffix));
      if (others.length >= sessionsMax) throw new LeaseTableFullError([name]);
      const { session, token } = await parts.takeAlone(name, options, suffix);
      return { id: `${token}:${session}`, token };
    },
    async renew(id, signal) {
      const { session, token } = partsOf(id);
      await apply('lease/extend', session, signal);
      // Check for a revocation after the renewal is applied. If there is none, any revocation comes later in the log than this renewal. A revoked
      // claim is kept for a full duration after its revocation, so it survives the validity that is returned here (H26).
      const table = parts.table();
      if (table?.revokedOf(session) !== undefined) return 'revoked';
      const [claim = ''] = table?.claimsOf(session) ?? [];
      // A delayed duplicate of an entry can recreate an expired claim, but with another token.
      if (table?.find(claim)?.token !== token) return 'gone';
      return Math.floor((table.session(session)?.durationMs ?? 0) * (1 - parts.driftMax));
    },
    async release(id, signal) {
      await apply('lease/end', partsOf(id).session, signal);
    },
    async endAllOf(lifeMark, signal) {
      // A member that has just started may not have applied the last claims of the process.
      await node.read(() => {}, { consistency: 'linearizable', ...(signal && { signal }) });
      const dead = [...(parts.table()?.sessions() ?? [])].filter(({ session }) => session.endsWith(lifeNote(lifeMark)));
      await Promise.all(dead.map(({ session }) => apply('lease/end', session, signal)));
    },
  };
}
