// A process of the benchmark of replicas. It tells how long its import took, and answers each message with its memory or
// its processor time, or takes a lock.
import type { ReplicaOptions } from 'paxakos';

const startedAt = performance.now();
const { startReplica } = (await import(process.env['PAXAKOS_MODULE'] ?? 'paxakos')) as typeof import('paxakos');
const importMs = performance.now() - startedAt;
const options = JSON.parse(process.argv[2] ?? '') as ReplicaOptions;
const replica = await startReplica({ ...options, stopOnSignals: true });
process.on('disconnect', () => process.exit());
process.on('message', (message) => {
  if (message === 'memory') process.send?.(process.memoryUsage.rss());
  else if (message === 'cpu') process.send?.((process.cpuUsage().user + process.cpuUsage().system) / 1_000);
  else void replica.locks.take('lock').then(() => process.send?.('held'));
});
process.send?.(importMs);
