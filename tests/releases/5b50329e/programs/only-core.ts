import { catchUp } from '@paxakos/catch-up';
import { applyWith, createNode, type LogEntry } from '@paxakos/core';
import { connectTransport } from '@paxakos/core/connect';
import { fsStorage } from '@paxakos/storage-fs';

const sum = (total = 0) => ({
  apply: applyWith<LogEntry<'add', { value: number }, number>>({ add: ({ value }) => (total += value) }),
  freeze: () => total,
});

// For example nats://127.0.0.1:4222, redis://127.0.0.1:6379 or zmq+ipc:///tmp/sums.
const bus = process.env['PAXAKOS_BUS'] ?? 'tcp://a@127.0.0.1:7301,b@127.0.0.1:7302,c@127.0.0.1:7303';
const start = async (id: string) =>
  createNode({
    id,
    members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
    state: { create: () => sum(), thaw: sum },
    transport: await connectTransport(bus),
    storage: fsStorage({ directory: `sum-data/${id}` }),
  })
    .with(catchUp())
    .start();

const nodes = await Promise.all([start('a'), start('b'), start('c')]);
const commit = await nodes[0].append({ id: crypto.randomUUID(), type: 'add', value: 2 });
console.log(`the sum is ${await commit.applied()}`);
await Promise.all(nodes.map((node) => node.stop()));
