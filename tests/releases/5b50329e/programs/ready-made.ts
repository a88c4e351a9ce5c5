import { startNode } from 'paxakos';

const start = (id: string) =>
  startNode({
    id,
    members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
    transport: process.env['PAXAKOS_BUS'] ?? 'memory:ready-made',
    storage: false, // forgets everything at the end; in production, pass a directory such as `data/${id}`
    locks: true,
    maps: { config: true },
  });
// Here, all three nodes run in one process. In production, each node has its own process.
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

// Only one node at a time runs this function.
await a.locks.using('report', async () => console.log('a writes the report'));

// All nodes share the values of a map.
await b.maps.config.set('limit', 10);
const limit = await c.maps.config.get('limit');
console.log('c uses the limit', limit?.value);

await Promise.all([a.stop(), b.stop(), c.stop()]);
