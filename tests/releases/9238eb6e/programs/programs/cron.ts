import { setInterval } from 'node:timers/promises';
import { start } from './common-start.ts';

const node = await start();
await node.elections.run('cron', async ({ token, signal }) => {
  for await (const _ of setInterval(200, undefined, { signal }))
    console.log(`${node.id} runs the job with token ${token}`);
});
