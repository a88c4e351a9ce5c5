import { startReplica } from 'paxakos';

// A script ends soon, so it leaves the member to the processes of the service.
const replica = await startReplica({ storage: 'import-data', canHost: false });

for (const { name, holders, waiterCount } of await replica.locks.list({ prefix: 'job/' }))
  for (const { label, ageMs, token } of holders) {
    console.log(`${label} has held ${name} for ${ageMs} ms, and ${waiterCount} calls wait`);
    await replica.locks.revoke(name, { token }); // spares a holder that has taken over meanwhile
  }

await replica.stop();
