import type { NodeId } from '@paxakos/core/contracts';
import type { MigrationDigests } from '../../state/combined/migration.ts';

/** The versions of a member definition in its cluster. */
export interface VersionStatus {
  readonly inForce: number;
  /** The version of this member's definition. */
  readonly newest: number;
  /** The members for which the next switch waits. */
  readonly heldBackBy: readonly { readonly member: NodeId; readonly reason: string }[];
  /** `'deletable'` once every member has stored a snapshot of the newest version; `'absent'` if the definition has no `previous`. */
  readonly previous: 'needed' | 'deletable' | 'absent';
}

/** `node.memberVersion`, which exists if the definition has a state and a version above 1. */
export interface MemberVersionApi {
  /** Asks the other members, for about a second at most. Resolves to `undefined` while this member has no state. */
  status(): Promise<VersionStatus | undefined>;
  /** Runs each pending `migrate` on a copy of the state, and throws if one fails. */
  tryMigrations(): void;
}

/** What a member tells the others about its readiness for the next version switch. */
export interface VersionReport {
  readonly inForce: number;
  /** The version to which the member would switch next, if its definition has one. */
  readonly next?: number | undefined;
  /** True if the next `migrate` has failed when the member last tried it on a copy of the state. */
  readonly hasFailed: boolean;
  readonly digests?: MigrationDigests | undefined;
  /** The version of the state in the member's stored snapshot. Absent until the member has stored one after a switch. */
  readonly stored?: number | undefined;
  readonly isLeading: boolean;
}

/** Returns true if two members got different results from migrating the same state. */
export function migratesDifferently(report: VersionReport | undefined, own: VersionReport): boolean {
  const isSameStep = report?.next === own.next && report?.digests?.argument === own.digests?.argument;
  return isSameStep && report?.digests?.result !== own.digests?.result;
}

/** Returns why another member is not ready for the same switch as this one; `undefined` if it is ready. The caller checks its formats. */
export function objectionOf(report: VersionReport | undefined, own: VersionReport): string | undefined {
  if (report === undefined) return 'does not answer';
  if (report.inForce !== own.inForce) return `has version ${report.inForce} in force`;
  if (report.next !== own.next) return `lacks the step from version ${own.inForce} to ${own.next}`;
  if (migratesDifferently(report, own)) return 'gets another result from migrate';
  return report.hasFailed ? 'cannot migrate the state: see its log' : undefined;
}
