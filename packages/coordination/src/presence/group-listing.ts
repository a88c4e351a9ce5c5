// For plugins that show a node's state. Call these functions inside `node.read`, which also works without a majority if the read is stale.
import type { LeaseTable } from '@paxakos/leaser';
import { groupLocksAfter, groupOf, type LockHolder, leasesIn } from '../recipe/index.ts';
import type { PresenceEntry } from './presence-api.ts';
import { Roster } from './roster.ts';

/** A group of `presence`, and its live processes. */
export interface PresenceGroup {
  readonly name: string;
  readonly entries: readonly PresenceEntry[];
}

/** Returns the first `limit` groups after the name `after` in a coordinated state. */
export function groupsIn(state: unknown, after: string, limit: number): readonly PresenceGroup[] {
  const groups: PresenceGroup[] = [];
  for (const group of eachGroupIn(state, after)) {
    if (groups.length >= limit) break;
    groups.push(group);
  }
  return groups;
}

/** Yields the groups after the name `after` that begin with `prefix`, without the first `offset`. It builds each only when it is taken. */
export function* eachGroupIn(state: unknown, after: string, prefix = '', offset = 0): Iterable<PresenceGroup> {
  const leases = leasesIn(state);
  let position = 0;
  for (const lock of groupLocksAfter(leases, after, prefix)) {
    position += 1;
    if (position <= offset) continue;
    const roster = new Roster();
    roster.apply({ claims: holdersIn(leases, lock) });
    yield { name: groupOf(lock) as string, entries: roster.entries };
  }
}

/** Returns the holders of a lock. Their values are copies, so that a caller cannot change the state of its node. */
function holdersIn(table: LeaseTable, name: string): readonly LockHolder[] {
  const holders = table.holdersOf(name);
  return holders.map(({ holder, token = 0, value }) => ({ node: holder, token, value: structuredClone(value) }));
}
