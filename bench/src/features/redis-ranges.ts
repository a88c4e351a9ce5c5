import type { Redis } from 'ioredis';

const batchesOf = (redis: Redis, prefix: string): AsyncIterable<string[]> =>
  redis.scanStream({ match: `${prefix}*`, count: 1_000 });

/** Resolves to the keys with a prefix and their values, in no order. */
export async function entriesOf(redis: Redis, prefix: string): Promise<{ key: string; value: unknown }[]> {
  const entries: { key: string; value: unknown }[] = [];
  for await (const keys of batchesOf(redis, prefix)) {
    const values = keys.length === 0 ? [] : await redis.mget(keys);
    entries.push(...keys.map((key, at) => ({ key, value: values[at] })));
  }
  return entries;
}

export async function deletePrefix(redis: Redis, prefix: string): Promise<void> {
  for await (const keys of batchesOf(redis, prefix)) if (keys.length > 0) await redis.unlink(keys);
}
