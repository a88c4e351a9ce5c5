import { connect, startNode } from 'paxakos';

const transport = process.env.PAXAKOS_BUS ?? 'memory:';
const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const maps = { config: true } as const;

// In production, each member is a process of its own, with a storage.
const nodes = await Promise.all(members.map(({ id }) => startNode({ id, members, transport, locks: true, maps })));

// A worker needs no id and no storage.
const client = await connect({ transport, members, maps });
await client.locks.using('report', async (lock) => {
  await nodes.find(({ id }) => id === client.member)?.stop();
  await client.maps.config.set('limit', 10);
  console.log(`the worker has set the limit to ${String((await client.maps.config.get('limit'))?.value)}`);
  console.log(`the worker still holds the lock: ${lock.isHeld}`);
});

await client.stop();
await Promise.all(nodes.map((node) => node.stop()));
