import { setTimeout } from 'node:timers/promises';
import { connect, startNode } from 'paxakos';

const transport = 'memory:';
const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const nodes = await Promise.all(members.map(({ id }) => startNode({ id, members, transport, locks: true })));
const worker = await connect({ transport, members, locks: { label: 'importer 1' } });
const operator = await connect({ transport, members });

// This job hangs until its signal is aborted.
const job = worker.locks
  .using('job/import', ({ signal }) => setTimeout(3_600_000, undefined, { signal }), { holdMsMax: 600_000 })
  .catch((error) => console.log(`the job has lost its lock: ${error.reason}`));

for await (const { holders } of operator.locks.watch('job/import')) if (holders.length > 0) break;

for (const { name, holders, waiterCount } of await operator.locks.list({ prefix: 'job/' }))
  for (const { label, ageMs, token } of holders) {
    console.log(`${label} has held ${name} for ${ageMs} ms, and ${waiterCount} calls wait`);
    await operator.locks.revoke(name, { token }); // spares a holder that has taken over meanwhile
  }

await job;
console.log(`${(await operator.locks.list()).length} locks are held`);
await Promise.all([worker.stop(), operator.stop()]);
await Promise.all(nodes.map((node) => node.stop()));
