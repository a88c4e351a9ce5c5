import { contentOf } from '../../shared/plain-values.ts';
import { marksOf } from './missing-fields.ts';

/**
 * If more array items than this have the same content in a field, that content is not used to recognise an item. This bounds the work for each
 * item.
 */
const sharersMax = 16;

/**
 * Matches the items of a written array with those of the stored array. Returns for each item its stored predecessor, if any; no stored item is used
 * twice. Items are compared by their marks: their primitive values with their paths. `known` has each item's marks without the fields that the
 * schema has dropped. Dropped fields weigh less, because a caller may have made them up.
 */
export function predecessorsOf(
  items: readonly unknown[],
  stored: readonly unknown[],
  known: ReadonlyMap<unknown, ReadonlySet<string>>,
): readonly unknown[] {
  const pairs = new Map<number, number>();
  const free = new Set(stored.keys());
  const pair = (at: number, position: number): void => {
    if (!pairs.has(at) && free.delete(position)) pairs.set(at, position);
  };
  const open = (): readonly number[] => [...items.keys()].filter((at) => !pairs.has(at));
  const [contents, storedContents] = [items.map(contentOf), stored.map(contentOf)];
  for (const at of items.keys()) if (contents[at] === storedContents[at]) pair(at, at);
  const equals = positionsBy([...free].reverse(), (position) => [storedContents[position]]);
  for (const at of open()) pair(at, equals.get(contents[at])?.pop() ?? -1);
  const sharers = positionsBy(free, (position) => marksOf(stored[position]));
  const likenesses = open().flatMap((at) => {
    const scores = new Map<number, number>();
    for (const mark of marksOf(items[at])) {
      const positions = sharers.get(mark) ?? [];
      const weight = known.get(items[at])?.has(mark) === false ? 0.1 : 1;
      if (positions.length <= sharersMax)
        for (const position of positions) scores.set(position, (scores.get(position) ?? 0) + weight / positions.length);
    }
    return Array.from(scores, ([position, score]) => ({ at, position, score: score + (position === at ? 1e-6 : 0) }));
  });
  for (const { at, position } of likenesses.sort((one, other) => other.score - one.score)) pair(at, position);
  // Pair the remaining items by their order, because they have nothing in common.
  const rest = [...free];
  for (const [next, at] of open().entries()) pair(at, rest[next] ?? -1);
  return items.map((_, at) => stored[pairs.get(at) ?? -1]);
}

function positionsBy<Key>(
  positions: Iterable<number>,
  keysOf: (position: number) => Iterable<Key>,
): ReadonlyMap<Key, number[]> {
  const found = new Map<Key, number[]>();
  for (const position of positions)
    for (const key of keysOf(position)) {
      found.getOrInsert(key, []).push(position);
    }
  return found;
}
