import { startReplica } from 'paxakos';
import type { member } from './bank.ts';

const replica = await startReplica<typeof member>({
  storage: 'data',
  member: new URL('./bank.js', import.meta.url),
  stopOnSignals: true,
});

await replica.append({ id: crypto.randomUUID(), type: 'pay', to: 'ada', cents: 5 });
console.log(`ada has ${await replica.query('balance', 'ada')} cents`);

// This loop sees the payments of all processes.
for await (const balance of replica.watch('balance', 'ada')) console.log(`the balance is ${balance}`);
