// A Standard Schema does not list its fields. Only a comparison of its input with its output shows what it drops and what it adds.
import { isRecord } from '../../shared/plain-values.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The keys that lead to a field. `null` stands for any item of an array. */
export type FieldPath = readonly (string | null)[];

/** A field that one value has, and another one lacks. */
export interface MissingField {
  readonly path: FieldPath;
  readonly key: string;
  readonly value: unknown;
  /** The object that lacks the field. */
  readonly owner: Record<string, unknown>;
  /** The corresponding object in the other value, which has the field. */
  readonly holder: object;
  /** The innermost item of an array that is or contains `owner`. Outside of arrays, the whole value. */
  readonly item: unknown;
}

/** Values are compared down to this level of nesting. The default codec refuses a deeper value anyway. */
const depthMax = 500;
/** If more array items than this differ, assume that the schema has changed them without moving them, and do not search for moved items. */
const movedMax = 1_000;

/** Returns a text such as `items[].gift`. */
export const textOf = (path: FieldPath): string =>
  path.map((step, at) => (step === null ? '[]' : at === 0 ? step : `.${step}`)).join('');

/** Returns the fields, at any depth, that `whole` has and `part` lacks. */
export function missingFields(whole: unknown, part: unknown): readonly MissingField[] {
  const found: MissingField[] = [];
  const path: (string | null)[] = [];
  const enter = (step: string | null, full: unknown, lacking: unknown, item: unknown): void => {
    if (typeof full !== 'object' || full === lacking || path.length >= depthMax) return;
    path.push(step);
    compare(full, lacking, item);
    path.pop();
  };
  const compare = (full: unknown, lacking: unknown, item: unknown): void => {
    if (Array.isArray(full) && Array.isArray(lacking))
      for (const [at, partner] of partnersOf(full, lacking).entries()) enter(null, full[at], partner, partner);
    else if (isRecord(full) && isRecord(lacking))
      for (const key of Object.keys(full)) {
        const [value, other] = [full[key], Object.hasOwn(lacking, key) ? lacking[key] : undefined];
        if (other !== undefined) enter(key, value, other, item);
        else if (value !== undefined && key !== '__proto__')
          found.push({ path: [...path, key], key, value, owner: lacking, holder: full, item });
      }
  };
  compare(whole, part, part);
  return found;
}

/** Returns all values at a path. There can be several if the path leads through an array. */
export function valuesAt(value: unknown, path: FieldPath): readonly unknown[] {
  let found = [value];
  for (const step of path)
    found = found.flatMap((each): readonly unknown[] => {
      if (step === null) return Array.isArray(each) ? each : [];
      return isRecord(each) && Object.hasOwn(each, step) ? [each[step]] : [];
    });
  return found;
}

/** Returns for each item of `full` the corresponding item of `other`. The indexes can differ, because a schema may sort or filter an array. */
function partnersOf(full: readonly unknown[], other: readonly unknown[]): readonly unknown[] {
  if (full.length === other.length && full.every((item, at) => isLike(item, other[at]))) return other;
  const isUnmoved = (at: number): boolean => full.length === other.length && isLike(full[at], other[at]);
  const free = new Set([...other.keys()].filter((at) => !isUnmoved(at)));
  const isSearched = free.size <= movedMax;
  const positions = full.map((item, at) => {
    if (isUnmoved(at)) return at;
    if (isSearched)
      for (const position of free) if (isLike(item, other[position]) && free.delete(position)) return position;
    return undefined;
  });
  if (full.length !== other.length)
    return positions.map((position) => (position === undefined ? undefined : other[position]));
  // The schema has changed the items that have no partner yet, and may have moved them too. Pair each with the most similar free item.
  const marks = new Map(isSearched ? Array.from(free, (position) => [position, marksOf(other[position])]) : []);
  return positions.map((position, at) => {
    if (position !== undefined) return other[position];
    const nearest = isSearched ? nearestOf(marksOf(full[at]), marks, at) : at;
    marks.delete(nearest);
    return other[nearest];
  });
}

/**
 * Returns the "marks" of an item: each primitive value with its path. They are trimmed and in lower case, so that common schema transforms keep
 * them.
 */
export function marksOf(item: unknown, path = '', marks: Set<string> = new Set()): ReadonlySet<string> {
  if (typeof item !== 'object' || item === null) marks.add(`${path}=${String(item).trim().toLowerCase()}`);
  else if (path.length < depthMax && !ArrayBuffer.isView(item))
    for (const [key, value] of Object.entries(item)) marksOf(value, `${path}.${key}`, marks);
  return marks;
}

/**
 * Returns the index of the item in `others` that has the most marks (primitive values with their paths) in common with `own`. In a tie, prefers the
 * index `at`.
 */
function nearestOf(own: ReadonlySet<string>, others: ReadonlyMap<number, ReadonlySet<string>>, at: number): number {
  let [nearest, most] = [at, -1];
  for (const [position, marks] of others) {
    let shared = position === at ? 0.5 : 0;
    for (const mark of own) if (marks.has(mark)) shared += 1;
    if (shared > most) [nearest, most] = [position, shared];
  }
  return nearest;
}

/** Returns false if two values have different primitives at the same path. Fields that only one of them has are ignored. */
function isLike(one: unknown, other: unknown, depth = 0): boolean {
  if (typeof one !== 'object' || typeof other !== 'object' || one === null || other === null) return one === other;
  if (one === other || depth >= depthMax || ArrayBuffer.isView(one)) return true;
  for (const key of Object.keys(one)) {
    const [mine, theirs] = [(one as Fields)[key], Object.hasOwn(other, key) ? (other as Fields)[key] : undefined];
    if (mine !== undefined && theirs !== undefined && !isLike(mine, theirs, depth + 1)) return false;
  }
  return true;
}
