import { setTimeout } from 'node:timers/promises';
import { autofill } from '@paxakos/autofill';
import { catchUp } from '@paxakos/catch-up';
import { applyWith, createNode, flagsFromEnvironment, type LogEntry } from '@paxakos/core';
import { connectTransport } from '@paxakos/core/connect';
import { delegation } from '@paxakos/delegation';
import { ensureLeadership } from '@paxakos/ensure-leadership';
import { heartbeats } from '@paxakos/heartbeats';
import { leadership } from '@paxakos/leadership';
import { logging } from '@paxakos/logging';
import { fsStorage } from '@paxakos/storage-fs';
import { trackLeadership } from '@paxakos/track-leadership';
import { verify } from '@paxakos/verify';

const sum = (total = 0) => ({
  apply: applyWith<LogEntry<'add', { value: number }, number>>({ add: ({ value }) => (total += value) }),
  freeze: () => total,
});

const [id = 'a', bus = 'nats://127.0.0.1:4222'] = process.argv.slice(2);
const node = await createNode({
  id,
  members: ['a', 'b', 'c'],
  state: { create: sum, thaw: sum },
  transport: await connectTransport(bus),
  storage: fsStorage({ directory: `sum-data/${id}` }),
  flags: flagsFromEnvironment(process.env), // PAXAKOS_FLAG_VERIFY=off leaves that decoration out
})
  .with(trackLeadership())
  .with(heartbeats())
  .with(autofill())
  .with(ensureLeadership())
  .with(catchUp())
  .with(verify())
  .with(leadership())
  .with(delegation())
  .with(logging())
  .start();

// A new cluster takes entries once all its founders have started.
while (node.participation.type !== 'active') await setTimeout(100);
process.once('SIGTERM', () => void node.stop());
const commit = await node.append({ id: crypto.randomUUID(), type: 'add', value: 1 });
console.log(`${id} has made the sum ${await commit.applied()}`);
