import { clusterFromEnvironment, startReplica } from 'paxakos';

const cluster = clusterFromEnvironment(process.env); // empty on one machine
const replica = await startReplica({ storage: 'report-data', schedules: true, stopOnSignals: true, ...cluster });
console.log(`process ${process.pid} is ready`);

// Every second, one of the processes runs this job. If it stops or fails, another one takes over.
await replica.schedules.run('report', '* * * * * *', ({ scheduledAt }) => {
  console.log(`process ${process.pid} writes the report for ${scheduledAt.toISOString()}`);
});
