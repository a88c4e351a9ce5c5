import { coordinated, locks } from '@paxakos/coordination';
import { createNode } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';

const network = memoryNetwork();
const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const start = (id: string) =>
  createNode({ id, members, state: coordinated(), transport: network.transport(id) })
    .with(locks())
    .start();
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

// Only one node at a time runs this function. The lock is released when the function returns or throws.
const report = (node: typeof a) =>
  node.locks.using('report', async (lock) => {
    console.log(`${node.id} writes the report`);
    lock.check(); // throws if the lock was lost
  });
await Promise.all([report(a), report(b)]);

await Promise.all([a.stop(), b.stop(), c.stop()]);
