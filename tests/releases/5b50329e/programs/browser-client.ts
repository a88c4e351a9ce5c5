import { clients, connect } from '@paxakos/client';
import { coordinated, locks, maps } from '@paxakos/coordination';
import { createNode } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';

const network = memoryNetwork();
const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const start = (id: string) =>
  createNode({ id, members, state: coordinated(), transport: network.transport(id) })
    .with(clients())
    .with(locks())
    .with(maps({ config: true }))
    .start();
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

const id = 'worker';
const client = await connect({ id, members, transport: network.transport(id), maps: { config: true } });
await client.locks.using('report', () => console.log(`${client.id} writes the report`));
await client.maps.config.set('limit', 10);
console.log(`the member reads the limit ${String((await c.maps.config.get('limit'))?.value)}`);

await client.stop();
await Promise.all([a.stop(), b.stop(), c.stop()]);
