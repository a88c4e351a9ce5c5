// Finds out what `thaw` has done to a stored state, by comparing that state with the frozen result. It calls no function of the application.
import { digestOf } from './value-digest.ts';
import { fieldsOf, hasLeaf, kindOf, type Leaf, leavesOf, valueAt } from './value-leaves.ts';

/** How the thawed state differs from the stored one. If nothing is lost, `thaw` has converted it. */
export interface ThawChange {
  /** The stored values that `thaw` has lost, with one example for each field. */
  readonly lost: readonly Leaf[];
}

/** The frozen initial states of the code that has stored a state, and of the present code. Each version of a member has one. */
export interface Initials {
  readonly former: readonly unknown[];
  readonly present: readonly unknown[];
}

/** Of a large state, compare only this many items of each collection, and this many values in total. */
const largeItemsMax = 100;
const leavesMax = 100_000;

/** Matches a field such as `version`. A `thaw` that converts an old format may ignore that field, which is not a loss. */
const formatTag = /^\._*(v|(format|schema)?_?version|format|schema)$/i;

/** The same field of all items of a collection has one name, also if the keys of the items are part of the pattern. */
const fieldOf = ({ pattern }: Leaf): string => pattern.slice(pattern.lastIndexOf('.'));
const textOf = (value: unknown): string => {
  const plain: unknown = typeof value === 'object' ? digestOf(value) : value;
  return String(plain);
};

/**
 * Compares a stored state with `result`, which is that state after `thaw` and `freeze`. Returns `undefined` if they are equal. A stored value is lost
 * if it is nowhere in the result, and only defaults have taken its place.
 *
 * For a small state, `twin` is the result of a second `thaw`. A value in which the two differ comes from the clock or from chance, and does not count.
 */
export function thawChange(
  stored: unknown,
  result: unknown,
  initials: Initials,
  twin?: unknown,
): ThawChange | undefined {
  const isNoise = ({ path }: Leaf): boolean =>
    twin !== undefined && path.length > 0 && digestOf(valueAt(result, path)) !== digestOf(valueAt(twin, path));
  const isNew = (leaf: Leaf): boolean => !hasLeaf(stored, leaf) && !isNoise(leaf);
  const gone = leavesOf(stored, twin === undefined ? largeItemsMax : Number.POSITIVE_INFINITY)
    .take(leavesMax)
    .filter((leaf) => !hasLeaf(result, leaf) && !isNoise(leaf))
    .toArray();
  if (gone.length > 0) return { lost: lostAmong(gone, result, initials, isNew) };
  const hasGrown =
    twin !== undefined && (fieldsOf(stored).length !== fieldsOf(result).length || leavesOf(result).some(isNew));
  return hasGrown ? { lost: [] } : undefined;
}

function lostAmong(gone: readonly Leaf[], result: unknown, initials: Initials, isNew: (leaf: Leaf) => boolean): Leaf[] {
  const byText = Map.groupBy(gone, ({ value }) => textOf(value));
  const missing = new Map(byText);
  /** For each field, its first two different new values that `thaw` has computed, and how many such values it has. */
  const made = new Map<string, { values: Set<unknown>; count: number }>();
  for (const leaf of leavesOf(result)) {
    const text = textOf(leaf.value);
    if (!isNew(leaf)) {
      // A collection that has lost its duplicates still has each value.
      if (byText.get(text)?.some((each) => each.pattern === leaf.pattern)) missing.delete(text);
      continue;
    }
    for (const each of [text, ...leaf.path]) if (typeof each === 'string') missing.delete(each);
    if (byText.has(text) || isInitial(leaf, initials)) continue;
    const field = made.getOrInsertComputed(fieldOf(leaf), () => ({ values: new Set(), count: 0 }));
    if (field.values.size < 2) field.values.add(leaf.value);
    field.count += 1;
  }
  const isReplaced = (leaves: readonly Leaf[]): boolean => {
    const [{ value: first }] = leaves as [Leaf];
    const varies = leaves.some(({ value }) => textOf(value) !== textOf(first));
    // One value in place of different ones is a default, and so is an empty value in place of one of its type.
    return made.values().some(({ values: [value, ...others], count }) => {
      const isEmpty = value === null || (!value && value !== false && typeof value === typeof first);
      return others.length > 0 || !(isEmpty || (varies && count > 1));
    });
  };
  const candidates = [...missing.values()].flat().filter((leaf) => isWorthKeeping(leaf, initials));
  return [...Map.groupBy(candidates, fieldOf).values()].flatMap((leaves) =>
    isReplaced(leaves) ? [] : leaves.slice(0, 1),
  );
}

/** Returns true if `create` gives a field this value. If it gave another one before, it reads something outside, and its value is no default. */
function isInitial(leaf: Leaf, { former, present }: Initials): boolean {
  const known = former.filter((initial) => valueAt(initial, leaf.path) !== undefined);
  return (
    present.some((initial) => hasLeaf(initial, leaf)) &&
    (known.length === 0 || known.some((initial) => hasLeaf(initial, leaf)))
  );
}

/** Returns false for a value that no entry has changed, and for an empty field of an item. */
function isWorthKeeping(leaf: Leaf, { former }: Initials): boolean {
  const { path, pattern, value } = leaf;
  if (value === null || formatTag.test(pattern) || former.some((initial) => hasLeaf(initial, leaf))) return false;
  return Boolean(value) || path.length < 2 || former.some((initial) => valueAt(initial, path) !== undefined);
}

/**
 * Reports the whole state as lost if its kind differs from that of the initial state. After a rollback, for example, `thaw` may get an
 * object where it expects a number. It keeps that object, but the next entry destroys it.
 */
export function misreadKind(stored: unknown, initialKind: string): ThawChange | undefined {
  const kinds = [kindOf(stored), initialKind];
  if (kinds[0] === kinds[1] || kinds.includes('nothing')) return undefined;
  return { lost: [{ path: [], pattern: '', value: stored }] };
}
