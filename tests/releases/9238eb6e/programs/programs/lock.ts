import { setTimeout as sleep } from 'node:timers/promises';
import { start } from './common-start.ts';

const node = await start();
for (;;) {
  await using lock = await node.locks.take('report');
  console.log(`${node.id} reads the report with token ${lock.token}`);
  await sleep(200);
  console.log(`${node.id} writes the report with token ${lock.token}`);
}
