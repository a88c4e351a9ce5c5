import { startNode } from 'paxakos';

const [id = 'a'] = process.argv.slice(2);
const node = await startNode({
  id,
  members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
  transport: 'tcp://a@127.0.0.1:7201,b@127.0.0.1:7202,c@127.0.0.1:7203',
  storage: `report-data/${id}`,
  schedules: true,
  stopOnSignals: true,
});

// Every second, one of the three nodes runs this job. If it stops or fails, another one takes over.
await node.schedules.run('report', '* * * * * *', ({ scheduledAt }) => {
  console.log(`${id} writes the report for ${scheduledAt.toISOString()}`);
});
