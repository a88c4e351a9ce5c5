import { isPaxakosError } from '@paxakos/core';

/** A disk fault that can make a storage fail: an error code, a flipped bit, or a call that is answered too late or never. */
export type Harm = 'EIO' | 'ENOSPC' | 'flip' | 'hang';

/** The disk faults that can cause each storage error. */
const causes: Readonly<Record<string, readonly Harm[]>> = {
  PAXAKOS_STORAGE_FULL: ['ENOSPC'],
  PAXAKOS_STORAGE_POISONED: ['EIO'],
  PAXAKOS_STORAGE_FAILED: ['EIO', 'hang'],
  PAXAKOS_STORAGE_CORRUPT: ['flip'],
  PAXAKOS_STORAGE_VERSION: ['flip'],
};

/** Returns true if one of these disk faults could have caused this error. */
export function isCausedBy(harms: ReadonlySet<Harm>, error: unknown): boolean {
  return isPaxakosError(error) && (causes[error.code] ?? []).some((harm) => harms.has(harm));
}
