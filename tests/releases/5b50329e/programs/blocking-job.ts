import { once } from 'node:events';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { type ScheduledRun, startReplica } from 'paxakos';

async function inThread({ scheduledAt, signal }: ScheduledRun): Promise<void> {
  const worker = new Worker(new URL(import.meta.url), { workerData: scheduledAt });
  // Rejects if the thread throws, or if the signal is aborted.
  await once(worker, 'exit', { signal }).finally(() => void worker.terminate());
}

if (isMainThread) {
  const replica = await startReplica({ storage: 'render-data', schedules: true, stopOnSignals: true });
  await replica.schedules.run('render', 1_000, inThread, { timeoutMs: 60_000 });
} else {
  console.log(`renders the report for ${workerData.toISOString()}, and may block this thread`);
}
