// Finds out what `thaw` does to a stored state, by freezing its result again.

import { nextMillisecond } from './next-millisecond.ts';
import { attempt, type StateCopies } from './state-copies.ts';
import {
  fieldsOf,
  hasLeaf,
  isSame,
  kindOf,
  type Leaf,
  leavesOf,
  shortened,
  valueAt,
  withLeaf,
} from './value-leaves.ts';

/** How the thawed state differs from the stored one. If nothing is lost, `thaw` has converted it. */
export interface ThawChange {
  /** The stored values that `thaw` has lost, with one example for each path pattern, such as `.orders.*.cents`. */
  readonly lost: readonly Leaf[];
}

/**
 * Of the values that differ after `thaw`, examine at most `leavesPerPattern` for each path pattern (such as `.orders.*.cents`),
 * and at most `patternsMax` patterns.
 */
const leavesPerPattern = 3;
const patternsMax = 32;
/** For a large state, compare only this many items of each collection, and this many values in total. */
const largeItemsMax = 100;
const largeLeavesMax = 100_000;

/** Matches a field such as `version`. A `thaw` that converts an old format may ignore that field, which is not a loss. */
const formatTag = /^\._*(v|(format|schema)?_?version|format|schema)$/i;

function byPattern(leaves: readonly Leaf[]): readonly (readonly Leaf[])[] {
  const patterns = new Map<string, Leaf[]>();
  for (const leaf of leaves) {
    const known = patterns.get(leaf.pattern) ?? [];
    const isNew = known.length < leavesPerPattern && known.every(({ value }) => value !== leaf.value);
    if (isNew && leaf.value !== null && !formatTag.test(leaf.pattern)) patterns.set(leaf.pattern, [...known, leaf]);
  }
  return [...patterns.values()].slice(0, patternsMax);
}

function otherThan(value: unknown): unknown {
  if (typeof value === 'number') return Math.abs(value) * 2 + 1_001;
  if (typeof value === 'string') return `1${value}`;
  return typeof value === 'boolean' ? !value : undefined;
}

/** Tries `thaw` on copies of a small state. A stored value counts as lost if neither changing it nor removing it affects the result. */
export function trySmallThaw(copies: StateCopies, bytes: Uint8Array): ThawChange | undefined {
  const thawed = (frozen: unknown): unknown => attempt(() => copies.recoded(copies.thawValue(frozen).freeze()));
  const stored = copies.decode(bytes);
  const result = thawed(copies.decode(bytes));
  if (isSame(stored, result) && fieldsOf(stored).length === fieldsOf(result).length) return undefined;
  nextMillisecond();
  const later = thawed(copies.decode(bytes));
  const isOfClock = ({ path }: Leaf): boolean =>
    path.length > 0 && !isSame(valueAt(result, path), valueAt(later, path));
  const changed = [...leavesOf(stored)].filter((leaf) => !hasLeaf(result, leaf));
  const equalsResult = (other: unknown): boolean =>
    [...leavesOf(result), ...leavesOf(other)].every(
      (leaf) => isOfClock(leaf) || (hasLeaf(result, leaf) && hasLeaf(other, leaf)),
    );
  const isIgnored = ({ path, value }: Leaf): boolean =>
    (path.length === 0 ? [otherThan(value)] : [otherThan(value), undefined]).every((other) =>
      equalsResult(thawed(withLeaf(copies.decode(bytes), path, other))),
    );
  const suspects = changed.filter((leaf) => !isOfClock(leaf));
  if (changed.length > 0 && suspects.length === 0) return undefined;
  return { lost: byPattern(suspects).flatMap((leaves) => (leaves.every(isIgnored) ? leaves.slice(0, 1) : [])) };
}

/**
 * Finds the stored values that `thaw` has lost in a state that is too large to thaw repeatedly. A value counts as lost if it appears nowhere in
 * `result`, and `result` has fewer values than `stored`.
 */
export function compareLargeThaw(stored: unknown, result: unknown): ThawChange | undefined {
  const changed: Leaf[] = [];
  let left = largeLeavesMax;
  for (const leaf of leavesOf(stored, largeItemsMax)) {
    if (left-- === 0) break;
    if (!hasLeaf(result, leaf)) changed.push(leaf);
  }
  if (changed.length === 0) return undefined;
  const patterns = byPattern(changed);
  const missing = new Set(patterns.flat().map(({ value }) => value));
  let growth = 0;
  for (const _ of leavesOf(stored)) growth -= 1;
  for (const { value } of leavesOf(result)) {
    growth += 1;
    missing.delete(value);
  }
  return { lost: growth < 0 ? patterns.flatMap((leaves) => leaves.find(({ value }) => missing.has(value)) ?? []) : [] };
}

/**
 * Detects a renamed field in a large state, by thawing a truncated copy. `compareLargeThaw` misses that loss if the new field gets a
 * default value. Only top-level scalar fields count, because converting a collection may need the items that were cut off.
 */
export function tryRenamedFields(copies: StateCopies, stored: unknown, initial: unknown): ThawChange | undefined {
  const [former, present] = [new Set(fieldsOf(stored)), new Set(fieldsOf(initial))];
  if ([...present].every((name) => former.has(name)) || [...former].every((name) => present.has(name)))
    return undefined;
  const bytes = copies.encode(shortened(stored, leavesPerPattern));
  if (bytes === undefined || attempt(() => copies.thaw(bytes)) === undefined) return undefined;
  const lost = trySmallThaw(copies, bytes)?.lost.filter(
    ({ path }) => path.length === 1 && !present.has(String(path[0])),
  );
  return lost?.length ? { lost } : undefined;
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
