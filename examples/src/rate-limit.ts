import { startNode } from 'paxakos';

const options = { id: 'a', members: ['a'], transport: 'memory:', storage: false } as const;
await using node = await startNode({ ...options, maps: { requests: true } });

/** Permits three requests of a user in a minute, across all processes. */
async function isPermitted(user: string): Promise<boolean> {
  // The first request begins the minute. Without keepTtl, each later one would begin it anew.
  return (await node.maps.requests.increment(user, 1, { ttlMs: 60_000, keepTtl: true })) <= 3;
}

for (let request = 1; request <= 4; request += 1) console.log((await isPermitted('ada')) ? 200 : 429);
