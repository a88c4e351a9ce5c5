import { isMarkedImmutable, markImmutable } from '../contracts/immutable-mark.ts';
import { isPlain } from '../contracts/is-plain.ts';

/** `isImmutable` marks an immutable object that contains at least this many values, so that later checks need not visit its content again. */
const rememberedFrom = 64;
/** `isImmutable` returns false for a value that is nested this deeply, so that it also ends for a circular value. */
const depthMax = 500;

/**
 * Returns true if nothing in a value can change. `Object.isFrozen` is not enough, because `Object.freeze` does not protect bytes, a `Map`, private
 * fields, or nested objects.
 */
export function isImmutable(value: unknown): boolean {
  return checkedCount(value, 0) !== undefined;
}

/** Returns the number of values that the check has visited, or `undefined` if one of them can change. */
function checkedCount(value: unknown, depth: number): number | undefined {
  if (typeof value !== 'object' || value === null || isMarkedImmutable(value)) return 1;
  if (depth >= depthMax || !(Array.isArray(value) || isPlain(value)) || !Object.isFrozen(value)) return undefined;
  let count = 1;
  for (const item of Object.values(value)) {
    const added = checkedCount(item, depth + 1);
    if (added === undefined) return undefined;
    count += added;
  }
  if (count < rememberedFrom) return count;
  markImmutable(value);
  return 1;
}
