// A process of the benchmark of replicas. It answers each message with its memory.
import { type ReplicaOptions, startReplica } from 'paxakos';

await startReplica({ ...(JSON.parse(process.argv[2] ?? '') as ReplicaOptions), logger: false, stopOnSignals: true });
process.on('disconnect', () => process.exit());
process.on('message', () => process.send?.(process.memoryUsage.rss()));
process.send?.('runs');
