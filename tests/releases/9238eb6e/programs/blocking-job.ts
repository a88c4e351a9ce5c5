import { once } from 'node:events';
import { isMainThread, Worker, workerData } from 'node:worker_threads';
import { type ScheduledRun, startNode } from 'paxakos';

async function inThread({ scheduledAt, signal }: ScheduledRun): Promise<void> {
  const worker = new Worker(new URL(import.meta.url), { workerData: scheduledAt });
  // Rejects if the thread throws, or if the signal is aborted.
  await once(worker, 'exit', { signal }).finally(() => void worker.terminate());
}

if (isMainThread) {
  await using node = await startNode({
    id: 'a',
    members: ['a'],
    transport: 'memory:',
    storage: false,
    schedules: true,
  });
  const done = new AbortController();
  const job = (run: ScheduledRun) => inThread(run).then(() => done.abort());
  await node.schedules.run('render', 1_000, job, { timeoutMs: 60_000, signal: done.signal });
} else {
  console.log(`renders the report for ${workerData.toISOString()}, and may block this thread`);
}
