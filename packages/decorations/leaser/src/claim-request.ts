import type { ClaimRequest } from './lease-entry.ts';
import type { TakeLeaseOptions } from './leaser-options.ts';
import { plainCopy } from './plain-copy.ts';

/** Returns the claim for a call to `takeLease` with valid options. */
export function claimRequest(names: readonly string[], claim: string, options: TakeLeaseOptions): ClaimRequest {
  const { waitMs, limit = 1, value } = options;
  return { names, claim, limit, queue: waitMs !== 0, ...(value !== undefined && { value: plainCopy(value) }) };
}
