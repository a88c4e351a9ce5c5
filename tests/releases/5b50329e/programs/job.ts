import { setInterval } from 'node:timers/promises';
import { startNode } from 'paxakos';

const [id = 'a'] = process.argv.slice(2);
const node = await startNode({
  id,
  members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
  transport: 'tcp://a@127.0.0.1:7201,b@127.0.0.1:7202,c@127.0.0.1:7203',
  storage: `job-data/${id}`,
  elections: true,
  stopOnSignals: true,
});

// Only one of the three nodes runs this job. If it stops or fails, another one takes over.
await node.elections.run('report', async ({ signal }) => {
  for await (const _ of setInterval(1_000, undefined, { signal })) console.log(`${id} writes the report`);
});
