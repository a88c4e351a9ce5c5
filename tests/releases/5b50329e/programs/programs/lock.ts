import { setTimeout as sleep } from 'node:timers/promises';
import { startReplica } from 'paxakos';

const [name] = process.argv.slice(2);
const replica = await startReplica({ storage: 'lock-data', stopOnSignals: true });
for (;;) {
  await using lock = await replica.locks.take('report');
  console.log(`${name} reads the report with token ${lock.token}`);
  await sleep(200);
  console.log(`${name} writes the report with token ${lock.token}`);
}
