import { setTimeout as sleep } from 'node:timers/promises';
import { startReplica } from 'paxakos';

const replica = await startReplica({ storage: 'import-data', locks: { label: 'importer 1' } });

// This job hangs until its signal is aborted.
async function importFiles({ signal }: { signal: AbortSignal }): Promise<void> {
  console.log('the job has its lock');
  await sleep(3_600_000, undefined, { signal });
}

await replica.locks
  .using('job/import', importFiles, { holdMsMax: 600_000 })
  .catch((error) => console.log(`the job has lost its lock: ${error.reason}`));
console.log(`${(await replica.locks.list()).length} locks are held`);
await replica.stop();
