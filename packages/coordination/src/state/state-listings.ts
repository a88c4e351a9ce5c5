// For plugins that show a node's state. Call these functions inside `node.read`, which also works without a majority if the read is stale.
import type { Clock } from '@paxakos/core/contracts';
import { lockPage } from '../locks/lock-page.ts';
import { holdersIn } from '../locks/locks.ts';
import type { LockStatus } from '../locks/locks-api.ts';
import type { PresenceEntry } from '../presence/presence-api.ts';
import { groupOf } from '../presence/presence-claim.ts';
import { Roster } from '../presence/roster.ts';
import { combinedState } from './coordinated.ts';

/** A group of `presence`, and its live processes. */
export interface PresenceGroup {
  readonly name: string;
  readonly entries: readonly PresenceEntry[];
}

/** Returns a page of the locks in a coordinated state, ordered by name. A page ends early once it has 1,000 holders and waiters. */
export function locksIn(
  state: unknown,
  range: { readonly prefix: string; readonly after: string; readonly limit: number },
  clock: Clock,
): { readonly locks: readonly LockStatus[]; readonly hasMore: boolean } {
  return lockPage(combinedState(state).leases, range, clock);
}

/** Returns the first `limit` groups after the name `after` in a coordinated state. The cost grows with the number of locks. */
export function groupsIn(state: unknown, after: string, limit: number): readonly PresenceGroup[] {
  const groups: PresenceGroup[] = [];
  for (const group of eachGroupIn(state, after)) {
    if (groups.length >= limit) break;
    groups.push(group);
  }
  return groups;
}

/** Yields the groups after the name `after`, and builds each only when it is taken. */
export function* eachGroupIn(state: unknown, after: string): Iterable<PresenceGroup> {
  const { leases } = combinedState(state);
  const locks: string[] = [];
  for (const lock of leases.names()) if ((groupOf(lock) ?? '') > after) locks.push(lock);
  for (const lock of locks.sort()) {
    const roster = new Roster();
    roster.apply({ claims: holdersIn(leases, lock) });
    yield { name: groupOf(lock) as string, entries: roster.entries };
  }
}
