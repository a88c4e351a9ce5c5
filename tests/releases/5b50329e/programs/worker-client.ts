import { setTimeout as sleep } from 'node:timers/promises';
import { connect } from 'paxakos';

// A worker needs no id and no storage.
const client = await connect({
  members: ['a', 'b', 'c'],
  transport: 'tcp://a@127.0.0.1:7201,b@127.0.0.1:7202,c@127.0.0.1:7203?keyFile=bus.key',
  maps: { progress: true },
  stopOnSignals: true,
});

await client.locks.using('import', async (lock) => {
  while (lock.isHeld) {
    const step = await client.maps.progress.increment('import');
    console.log(`step ${step} with token ${lock.token}, through member ${client.member}`);
    await sleep(500);
  }
});
