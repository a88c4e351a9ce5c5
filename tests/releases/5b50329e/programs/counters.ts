import { startReplica } from 'paxakos';

const replica = await startReplica({ storage: 'visit-data', maps: { visits: true } });
const { visits } = replica.maps;

// Any number of calls and processes can count at the same time, without a lock, and no visit is lost.
const pages = ['/docs/maps', '/blog/hello', '/docs/locks', '/docs/clients'];
await Promise.all([...pages, ...pages, ...pages].map((page) => visits.increment(page)));

// Reads the keys with a prefix in order, two at a time.
for (let after = ''; ;) {
  const items = await visits.entries({ prefix: '/docs/', after, limit: 2 });
  console.log(items.map(({ key, value }) => `${key}: ${String(value)}`).join(', '));
  if (items.length < 2) break;
  after = items.at(-1)?.key ?? after;
}

console.log(`deleted ${await visits.delete({ prefix: '/docs/' })} keys`);
await replica.stop();
