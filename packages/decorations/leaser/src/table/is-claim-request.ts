import { exceedsAsJson } from '@paxakos/core/internal';
import type { ClaimRequest } from './lease-entry.ts';
import { plainCopy } from './plain-copy.ts';

/** The maximum length of a name or an id, in characters. */
const textMax = 1_024;
/** The maximum length of a value's JSON, in characters. */
const valueTextMax = 1_024;
export const namesMax = 64;

/** Returns true for a string of 1 to 1,024 characters. */
export function isText(value: unknown): value is string {
  return typeof value === 'string' && value !== '' && value.length <= textMax;
}

/** Returns true for a list of 1 to 64 distinct names. */
function isNames(value: unknown): value is readonly string[] {
  return (
    Array.isArray(value) &&
    value.length > 0 &&
    value.length <= namesMax &&
    value.every(isText) &&
    (value.length === 1 || new Set(value).size === value.length)
  );
}

/** Returns true for a positive integer. */
export function isLimit(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) > 0;
}

/** Returns true for plain data whose JSON is at most 1,024 characters long. */
export function isPublishable(value: unknown): boolean {
  try {
    return !exceedsAsJson(value, valueTextMax) && JSON.stringify(plainCopy(value)).length <= valueTextMax;
  } catch {
    return false;
  }
}

/** Returns true if the value is a well-formed claim request. */
export function isClaimRequest(value: unknown): value is ClaimRequest {
  if (typeof value !== 'object' || value === null) return false;
  const { names, claim, limit, value: published, queue } = value as Partial<ClaimRequest>;
  return (
    isNames(names) &&
    isText(claim) &&
    isLimit(limit) &&
    typeof queue === 'boolean' &&
    (published === undefined || isPublishable(published))
  );
}
