import { coordinated } from '@paxakos/coordination';
import { createNode } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { heartbeats } from '@paxakos/heartbeats';
import { logging } from '@paxakos/logging';

const node = await createNode({
  id: 'a',
  members: [{ id: 'a' }],
  state: coordinated(),
  transport: memoryNetwork().transport('a'),
})
  .with(heartbeats())
  .with(logging({ logger: console }))
  .start();

// Logs an error with the round, the reason and the remedy.
await node.eject('a drill');
await node.stop();
