import { coordinated, maps } from '@paxakos/coordination';
import { createNode } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';

const network = memoryNetwork();
const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const start = (id: string) =>
  createNode({ id, members, state: coordinated(), transport: network.transport(id) })
    .with(maps<{ config: number }>({ config: true }))
    .start();
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

const { version } = await a.maps.config.set('limit', 10);
for await (const { value } of b.maps.config.watch('limit')) {
  console.log(`b uses the limit ${value}`);
  if (value === 20) break;
  await c.maps.config.set('limit', 20, { if: version }); // rejects if another node has changed the limit meanwhile
}

await Promise.all([a.stop(), b.stop(), c.stop()]);
