import { connect, startNode } from 'paxakos';
import { queues } from './queues.ts';

const cluster = { members: ['a'], transport: 'memory:' };
await using node = await startNode({
  ...cluster,
  id: 'a',
  storage: false,
  locks: true,
  decorations: [queues],
  features: { clients: { authorize: ({ operation, name }) => operation === 'queues.take' && name === 'mail' } },
});
await using client = await connect({ ...cluster, decorations: [queues] });

await node.queues.push('mail', 'Hello');
await client.queues.next('mail', (job) => console.log(job));
