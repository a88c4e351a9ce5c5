import type { MapChange } from './map-entry.ts';
import type { MapTable } from './map-table.ts';

/** One key of a map, or all keys that begin with `key`. */
export interface KeySelection {
  readonly map: string;
  readonly key: string;
  readonly isPrefix: boolean;
}

export function isSelected(change: MapChange, { map, key, isPrefix }: KeySelection): boolean {
  return change.map === map && (isPrefix ? change.key.startsWith(key) : change.key === key);
}

/** Returns the changes to the selected keys after a version, or `undefined` if the table no longer remembers all of them. */
export function changesIn(table: MapTable, selection: KeySelection, after: number): readonly MapChange[] | undefined {
  const changes = table.changesAfter(after);
  if (changes !== undefined) return changes.filter((change) => isSelected(change, selection));
  // The history has overflowed, but a single key has not changed if its current version is old enough.
  const current = selection.isPrefix ? undefined : table.get(selection.map, selection.key);
  return current !== undefined && current.version <= after ? [] : undefined;
}
