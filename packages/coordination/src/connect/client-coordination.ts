import type { ClusterLink } from '@paxakos/link';
import { type Elections, elections } from '../elections/elections.ts';
import type { LocksOptions } from '../locks/locks.ts';
import type { Locks, ManagedLocks } from '../locks/locks-api.ts';
import type { ClusterMaps, MapsOptions } from '../maps/maps.ts';
import { presence } from '../presence/presence.ts';
import type { Presence } from '../presence/presence-api.ts';
import { clientFeatures } from './connect-coordinated.ts';

/** The locks, elections and maps of a client. */
export interface ClientCoordination<Values> {
  readonly locks: Locks;
  readonly elections: Elections;
  readonly maps: ClusterMaps<Values>;
  /** Ends all locks and terms, and waits for a limited time until the members have removed them. Never rejects. */
  handOver(this: void): Promise<void>;
}

/**
 * Creates the APIs of a client. Applications use `connect` from `@paxakos/client`.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if an option is unknown or invalid.
 */
export function clientCoordination<Values extends object>(
  link: ClusterLink,
  locks: LocksOptions,
  maps: MapsOptions<Values>,
): ClientCoordination<Values> & { readonly locks: ManagedLocks; readonly presence: Presence } {
  const { apis, handOver } = clientFeatures(link, { locks, maps }, [elections(), presence()]);
  return { ...apis, handOver } as never;
}
