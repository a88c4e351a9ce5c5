import { startReplica } from 'paxakos';

const replica = await startReplica({ storage: 'limit-data', maps: { requests: true } });

/** Permits three requests of a user in a minute, across all processes. */
async function isPermitted(user: string): Promise<boolean> {
  // The first request begins the minute. Without keepTtl, each later one would begin it anew.
  return (await replica.maps.requests.increment(user, 1, { ttlMs: 60_000, keepTtl: true })) <= 3;
}

for (let request = 1; request <= 4; request += 1) console.log((await isPermitted('ada')) ? 200 : 429);
await replica.stop();
