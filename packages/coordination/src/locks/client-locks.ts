import type { AnyLogEntry, Commit } from '@paxakos/core/contracts';
import { checkNames } from '@paxakos/core/plugin-kit';
import { RemoteLeaser, type RemoteTable, type SessionReport } from '@paxakos/leaser/internal';
import type { ClusterLink } from '@paxakos/link';
import type { LocalMember } from '@paxakos/link/internal';
import { ClusterLocks } from './cluster-locks.ts';
import { defaultLabel } from './default-label.ts';
import { checkFreeOnDeath, type LocksOptions } from './locks.ts';
import type { Locks } from './locks-api.ts';
/** Creates the locks of a client. `close` ends them, and waits for a limited time until the members have removed them. */
export function clientLocks(
  link: ClusterLink,
  options: LocksOptions,
  local?: LocalMember,
): { readonly locks: Locks; close(this: void): Promise<void> } {
  checkNames('locks', options, ['durationMs', 'label', 'freeOnDeath']);
  checkFreeOnDeath(options);
  const { durationMs, label = defaultLabel() } = options;
  const leaser = new RemoteLeaser(remoteTable(link), link.random, durationMs, label, local?.lifeMark);
  link.onLoss?.((error) => leaser.abandon(error));
  const close = async (): Promise<void> => {
    if (!(await leaser.close())) local?.onLocksLeft?.();
  };
  return { locks: new ClusterLocks({ leaser, link }, link.createAppender()), close };
}

function remoteTable(link: ClusterLink): RemoteTable {
  const append = link.createAppender();
  const report: RemoteTable['report'] = (request, signal) =>
    link.query<SessionReport>('locks/session', request, {
      mode: request.seen === undefined ? 'stale' : 'waiting',
      isVital: true,
      signal,
    });
  let isServed = false;
  const appendServed = async (entry: AnyLogEntry, signal: AbortSignal): Promise<Commit<unknown>> => {
    // A member that has maps but no locks would apply a request for a lock, and never remove it once it expires. So before the first append, send a
    // query that fails on such a member.
    if (!isServed) await report({ session: '' }, signal);
    isServed = true;
    // Strip the client's id from the entry's id, which could otherwise exceed the length limit.
    return append({ ...entry, id: entry.id.slice(link.id.length + 1) }, signal);
  };
  return {
    id: link.id,
    clock: link.clock,
    report,
    append: appendServed,
    roundTripMs: () => link.roundTripMs ?? 0,
    hasMajority: (waitMs, signal) => hasMajority(link, waitMs, signal),
    reportTrouble: (trouble) => link.reportTrouble?.(trouble),
  };
}

/**
 * Resolves to true if either a linearizable read or a direct poll of the members (`canvass`) finds a majority. Neither is enough alone: the read is
 * delayed by slow disks and by a failover to another member, and the poll fails if the client reaches only some members.
 */
function hasMajority(link: ClusterLink, waitMs: number, signal: AbortSignal): Promise<boolean> {
  return new Promise((resolve, reject) => {
    link.query('round', null, { mode: 'linearizable', signal }).then(() => resolve(true), reject);
    link.canvass?.(waitMs, signal).then((isServed) => isServed && resolve(true), reject);
  });
}
