/** A binary search. All items for which `isBefore` is true must come first. */
export function countWhile<Item>(items: ArrayLike<Item>, isBefore: (item: Item, at: number) => boolean): number {
  let low = 0;
  for (let high = items.length; low < high;) {
    const middle = (low + high) >>> 1;
    if (isBefore(items[middle] as Item, middle)) low = middle + 1;
    else high = middle;
  }
  return low;
}
