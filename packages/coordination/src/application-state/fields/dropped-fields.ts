// A Standard Schema does not list its fields. So this file finds the fields that a schema does not know by comparing an entry with the schema's
// output.
import { type AnyLogEntry, type NodeId, showText, UpgradeError } from '@paxakos/core/contracts';
import { andThen } from '../../shared/and-then.ts';
import { isRecord } from '../../shared/plain-values.ts';
import type { EntryCheck } from '../member-version.ts';

/** The limits of `droppedFields`: how deep it compares an entry, how many paths it returns, and how many characters of each path it keeps. */
export const depthMax = 32;
const pathsMax = 256;
const pathLengthMax = 256;

/** Returns the paths of the fields that `given` has and `kept` lacks, such as `guests[].diet`. */
export function droppedFields(given: unknown, kept: unknown): readonly string[] {
  let paths: Set<string> | undefined;
  const compare = (before: unknown, after: unknown, path: string, depth: number): void => {
    if (before === after || depth > depthMax) return;
    if (Array.isArray(before) && Array.isArray(after))
      for (let at = 0; at < before.length; at += 1) compare(before[at], after[at], `${path}[]`, depth + 1);
    else if (before instanceof Map && after instanceof Map)
      for (const [key, item] of before) compare(item, after.get(key), `${path}[]`, depth + 1);
    else if (before instanceof Set && after instanceof Set) compare([...before], [...after], path, depth);
    else if (isRecord(before) && isRecord(after))
      for (const key of Object.keys(before)) {
        if (before[key] === after[key] || before[key] === undefined) continue;
        const inner = path === '' ? key : `${path}.${key}`;
        if (key in after) compare(before[key], after[key], inner, depth + 1);
        else if ((paths?.size ?? 0) < pathsMax) paths = (paths ?? new Set()).add(inner.slice(0, pathLengthMax));
      }
  };
  compare(given, kept, '', 0);
  return paths === undefined ? [] : [...paths];
}

/** Returns true if a value has a field with a path from `droppedFields`. */
export function hasField(value: unknown, path: string): boolean {
  const itemsOf = (list: unknown): unknown[] =>
    Array.isArray(list) || list instanceof Map || list instanceof Set ? [...list.values()] : [];
  let found = [value];
  for (const step of path.split(/\.|(?=\[\])/))
    found = found.flatMap((each) => (step === '[]' ? itemsOf(each) : [Object(each)[step]]));
  return found.some((each) => each !== undefined);
}

/** Returns the paths of the fields that the schema `check` drops from an entry; `undefined` if the schema refuses the entry. */
export function droppedBy(
  check: EntryCheck | undefined,
  entry: AnyLogEntry,
): readonly string[] | undefined | Promise<readonly string[] | undefined> {
  if (check === undefined) return [];
  return andThen<AnyLogEntry, readonly string[] | undefined>(
    () => check(entry),
    (kept) => droppedFields(entry, kept),
    () => undefined,
  );
}

/** Returns the error for an entry, or one of its fields, that the definition in force on `member` does not know. */
export function tooNewFor(member: NodeId, version: number, type: string, field?: string): UpgradeError {
  const error = new UpgradeError(type, version, new Map([[member, version]]));
  const what = field === undefined ? 'this entry' : `the field ${showText(field)}`;
  error.message = `the definition in force on ${showText(member)} (version ${version}) does not know ${what} of type ${showText(type)}: reload all members with the same definition. paxakos status shows who holds a new version back`;
  return error;
}
