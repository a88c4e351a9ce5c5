import { showText } from '@paxakos/core/contracts';
import type { LeaseCaller } from '@paxakos/leaser/internal';
import { groupOf, isReserved, jobNames, reservedNames } from '../state/entries/reserved-names.ts';

/**
 * Returns what the leaser must know about a lock of a built-in recipe, or `undefined` for any other lock. A program never sees the name of such a
 * lock, so messages must name its purpose.
 */
export function reservedUseOf(name: unknown): Pick<LeaseCaller, 'purpose' | 'keepsExpiredClaim' | 'isRun'> | undefined {
  if (typeof name !== 'string' || !isReserved(name)) return undefined;
  const group = groupOf(name);
  // An entry that has expired in an outage stays listed until its process has joined again.
  if (group !== undefined) return { purpose: `the entry in the group ${showText(group)}`, keepsExpiredClaim: true };
  const after = ({ prefix }: { readonly prefix: string }): string | undefined =>
    name.startsWith(prefix) ? name.slice(prefix.length) : undefined;
  const election = after(reservedNames.elections.locks);
  if (election !== undefined) return { purpose: `the term in the election ${showText(election)}` };
  const kind = after(jobNames.locks)?.split('\n', 1)[0];
  if (kind !== undefined) return { purpose: `the right to run the jobs ${showText(kind)}`, isRun: true };
  const schedule = after(reservedNames.schedules.locks)?.replace(/^\d+\//, '');
  return schedule ? { purpose: `the right to run the schedule ${showText(schedule)}`, isRun: true } : undefined;
}
