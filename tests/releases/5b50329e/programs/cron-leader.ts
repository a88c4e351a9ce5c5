import { EventEmitter, once } from 'node:events';
import { setInterval } from 'node:timers/promises';
import { coordinated, elections, locks } from '@paxakos/coordination';
import { createNode } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';

const network = memoryNetwork();
const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const start = (id: string) =>
  createNode({ id, members, state: coordinated(), transport: network.transport(id) })
    .with(locks())
    .with(elections())
    .start();
const nodes = await Promise.all([start('a'), start('b'), start('c')]);
const jobs = new EventEmitter();

// One node at a time runs the job, here every 20 ms. If it stops or fails, another node takes over.
for (const node of nodes)
  void node.elections.run('cron', async ({ signal }) => {
    for await (const _ of setInterval(20, undefined, { signal })) jobs.emit('run', node);
  });

const [elected] = await once(jobs, 'run');
console.log(`${elected.id} runs the job, and stops`);
await elected.stop();
const [next] = await once(jobs, 'run');
console.log(`${next.id} has taken over`);
await Promise.all(nodes.map((node) => node.stop()));
