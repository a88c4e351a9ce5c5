// Opens a life socket in the given directory, on the main thread or in a worker that then ends. Prints its name, and waits.
import { once } from 'node:events';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';
import { openLifeSocket } from '../src/lock/life-socket.ts';

const [directory = '', place] = process.argv.slice(2);
if (!isMainThread) parentPort?.postMessage((await openLifeSocket(directory))?.name);
else if (place === 'worker') {
  const worker = new Worker(new URL(import.meta.url), { argv: [directory] });
  const [[name]] = await Promise.all([once(worker, 'message'), once(worker, 'exit')]);
  console.log(name);
} else console.log((await openLifeSocket(directory))?.name);
if (isMainThread) process.stdin.resume();
