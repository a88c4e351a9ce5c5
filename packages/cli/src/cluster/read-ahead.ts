/** Yields the items of `source`, and lets it produce the next item while the caller uses the current one. Errors keep their order. */
export async function* readAhead<Item>(source: AsyncGenerator<Item>): AsyncGenerator<Item> {
  try {
    for (let current = await source.next(); current.done !== true;) {
      const next = source.next();
      next.catch(() => {});
      yield current.value;
      current = await next;
    }
  } finally {
    await source.return(undefined);
  }
}
