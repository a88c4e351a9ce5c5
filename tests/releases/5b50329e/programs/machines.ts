import { startReplica } from 'paxakos';

const [id = 'a'] = process.argv.slice(2);
const replica = await startReplica({
  id,
  members: ['a', 'b', 'c'],
  transport: 'tcp://a@127.0.0.1:7201,b@127.0.0.1:7202,c@127.0.0.1:7203?keyFile=bus.key',
  storage: `machine-data/${id}`,
  schedules: true,
  stopOnSignals: true,
});
console.log(`process ${process.pid} is ready`);

await replica.schedules.run('report', '* * * * * *', ({ scheduledAt }) => {
  console.log(`process ${process.pid} writes the report for ${scheduledAt.toISOString()}`);
});
