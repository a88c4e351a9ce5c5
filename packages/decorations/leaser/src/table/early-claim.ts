import type { LeaseClaim, LeaseSession } from './lease-entry.ts';

/** Adds the deprecated fields to a claim. They are not enumerable, so they never reach a snapshot or a message. */
export function earlyClaim(claim: LeaseClaim, session: LeaseSession | undefined): LeaseClaim {
  if (session !== undefined && claim.extension !== session.renewal && Object.isExtensible(claim))
    Object.defineProperties(claim, {
      name: { value: claim.names[0] },
      durationMs: { value: session.durationMs },
      extension: { value: session.renewal, writable: true },
    });
  return claim;
}
