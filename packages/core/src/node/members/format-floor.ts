// The floor is the set of formats that release 0.10 reads. This release writes them without asking its peers.
import type { HealthProblem, NodeId } from '../../contracts/index.ts';
import { storageFormat, ticketFormat } from '../../internal/index.ts';
import { problem } from '../runtime/health-problem.ts';

/** The highest version of any format of the floor. `formatVersionMax` caps all formats with one number, so a new version is numbered above this one. */
export const formatFloor = 9;

/**
 * Tells a member of 0.10 that all members read tickets which name a predecessor. Such a member sends its appends one at a time while a member is down
 * that it has never heard, unless a peer declares this format.
 */
export const ticketsOfAll: ReadonlyMap<string, number> = /* @__PURE__ */ new Map([
  ['paxakos/tickets/all', formatFloor],
]);

/** Returns true if a member that declares these formats may run 0.10, which declares version 8 of the storage. Later releases declare 9 or more. */
export function isPreviousRelease(declared: ReadonlyMap<string, number>): boolean {
  return (declared.get(storageFormat.name) ?? 1) < formatFloor;
}

/** Returns true if a member that declares these formats cannot read the floor. Every process that reads the floor declares `ticketFormat`. */
export function isBelowFloor(declared: ReadonlyMap<string, number>): boolean {
  return (declared.get(ticketFormat.name) ?? 1) < ticketFormat.version;
}

/** Returns one problem for all members that cannot read the floor; `undefined` if there is none. */
export function floorProblem(members: readonly NodeId[]): HealthProblem | undefined {
  if (members.length === 0) return undefined;
  const cause = `a release of paxakos that is too old, or a formatVersionMax below ${formatFloor}`;
  return problem(
    'memberTooOld',
    `the formats of this release cannot be read by ${members.join(', ')}, because of ${cause}`,
  );
}
