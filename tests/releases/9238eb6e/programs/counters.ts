import { startNode } from 'paxakos';

const members = ['a', 'b', 'c'];
const start = (id: string) => startNode({ id, members, transport: 'memory:counters', maps: { visits: true } });
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

// All nodes count at the same time, and no visit is lost.
const pages = ['/docs/maps', '/blog/hello', '/docs/locks', '/docs/clients'];
await Promise.all([a, b, c].flatMap((node) => pages.map((page) => node.maps.visits.increment(page))));

// Reads the keys with a prefix in order, two at a time.
for (let after = ''; ; ) {
  const items = await b.maps.visits.entries({ prefix: '/docs/', after, limit: 2 });
  console.log(items.map(({ key, value }) => `${key}: ${String(value)}`).join(', '));
  if (items.length < 2) break;
  after = items.at(-1)?.key ?? after;
}

console.log(`deleted ${await c.maps.visits.delete({ prefix: '/docs/' })} keys`);
await Promise.all([a.stop(), b.stop(), c.stop()]);
