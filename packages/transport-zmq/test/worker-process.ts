// Runs two transports in a worker thread, three times in a row. Each worker exchanges a frame, closes its transports, and reports this.
//
//   node worker-process.js return|exit|terminate
//
// The argument says how each worker then ends.
import { EventEmitter, once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

if (isMainThread) {
  const [, , end] = process.argv;
  for (let times = 0; times < 3; times += 1) {
    const worker = new Worker(new URL(import.meta.url), { workerData: end });
    if (end === 'terminate') worker.once('message', () => void worker.terminate());
    await once(worker, 'exit');
  }
} else {
  const { zmqTransport } = await import('../src/index.ts');
  const [a, b] = [zmqTransport({ bind: 'tcp://127.0.0.1:*' }), zmqTransport({ bind: 'tcp://127.0.0.1:*' })];
  const frames = new EventEmitter();
  await a.open({ id: 'a' }, () => {}, 'main');
  await b.open({ id: 'b' }, () => frames.emit('frame'), 'main');
  a.send([{ id: 'b', address: b.endpoint ?? '' }], Uint8Array.of(1));
  await once(frames, 'frame');
  await Promise.all([a.close(), b.close()]);
  if (workerData === 'exit') process.exit();
  if (workerData === 'terminate') setInterval(() => {}, 1_000);
  parentPort?.postMessage('closed');
}
