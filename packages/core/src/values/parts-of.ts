/** Yields the keys (0) or the values (1) of a map's entries. */
export function* partsOf<Pair extends readonly [string, unknown], At extends 0 | 1>(
  entries: Iterable<Pair>,
  at: At,
): IterableIterator<Pair[At]> {
  for (const entry of entries) yield entry[at];
}
