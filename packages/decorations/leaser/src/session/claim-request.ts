import type { TakeLeaseOptions } from '../leaser-options.ts';
import type { ClaimRequest } from '../table/lease-entry.ts';
import { plainCopy } from '../table/plain-copy.ts';

/** Returns the claim for a call to `takeLease` with valid options. */
export function claimRequest(names: readonly string[], claim: string, options: TakeLeaseOptions): ClaimRequest {
  const { waitMs, limit = 1, value } = options;
  return { names, claim, limit, queue: waitMs !== 0, ...(value !== undefined && { value: plainCopy(value) }) };
}
