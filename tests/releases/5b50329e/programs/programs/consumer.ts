import { setInterval } from 'node:timers/promises';
import { startReplica } from 'paxakos';

const [name] = process.argv.slice(2);
const replica = await startReplica({ storage: 'consumer-data', stopOnSignals: true });
await replica.elections.run('consumer', async ({ token, signal }) => {
  for await (const _ of setInterval(200, undefined, { signal }))
    console.log(`${name} runs the job with token ${token}`);
});
