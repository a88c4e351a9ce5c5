/** Collects items until their iterator ends or throws. */
export function collect<Item>(source: AsyncIterable<Item>): { readonly items: Item[]; readonly end: Promise<unknown> } {
  const items: Item[] = [];
  const read = async (): Promise<void> => {
    for await (const item of source) items.push(item);
  };
  return { items, end: read().catch((error: unknown) => error) };
}
