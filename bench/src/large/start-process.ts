// A process of the benchmark of large starts. It makes one write, fills its store if asked to, and reports each step.
import { randomBytes } from 'node:crypto';
import { callAll, keyOf } from '../maps-load.ts';

export type Store = 'replica' | 'node' | 'redis';

interface Opened {
  set(key: string, value: string): Promise<unknown>;
  count(): Promise<number>;
  stop(): Promise<unknown>;
}

async function open(store: Store, place: string): Promise<Opened> {
  if (store === 'redis') {
    const { Redis } = await import('ioredis');
    const redis = new Redis(place, { retryStrategy: () => 10, maxRetriesPerRequest: null, maxLoadingRetryTime: 10 });
    redis.on('error', () => {});
    return { set: (key, value) => redis.set(key, value), count: () => redis.dbsize(), stop: () => redis.quit() };
  }
  const { startNode, startReplica } = await import('paxakos');
  const options = { storage: place, maps: { m: true } } as const;
  const started =
    store === 'replica'
      ? await startReplica<{ m: string }>(options)
      : await startNode({ ...options, id: 'a', members: ['a'], transport: 'memory:' });
  const { maps } = started;
  return {
    set: (key, value) => maps.m.set(key, value),
    count: async () => (await maps.setLimits({ keysMax: 4_000_000, bytesMax: 2 ** 31 })).keyCount,
    stop: () => started.stop(),
  };
}

const [store, place = '', keys = '', valueLength = ''] = process.argv.slice(2);
const opened = await open(store as Store, place);
await opened.set(keyOf(0), 'first');
process.send?.('written');
const count = await opened.count();
const pool = randomBytes(1 << 20).toString('base64');
const textOf = (at: number): string => pool.slice(at % 1_000_003, (at % 1_000_003) + Number(valueLength));
if (count === 1) await callAll(Number(keys), (at) => opened.set(keyOf(at), textOf(at * 499)));
else if (count !== Number(keys)) throw new Error('a start has lost keys');
process.send?.(process.resourceUsage().maxRSS * 1_024);
process.on('message', () => void opened.stop().then(() => process.exit()));
process.on('disconnect', () => process.exit());
