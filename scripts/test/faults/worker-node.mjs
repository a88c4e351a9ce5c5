// Runs a node in a worker thread, three times on the same directory and port. The main thread terminates the first two workers.
// A test copies this file into a folder in which `paxakos` is installed:
//
//   node worker-node.mjs PORT
import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

/** Imports a package that is next to the copy of this file. In the repository itself, no package is there. */
const importPackage = (name) => import(name);

if (isMainThread) {
  for (const mustStop of [false, false, true]) {
    const worker = new Worker(new URL(import.meta.url), { workerData: { port: process.argv[2], mustStop } });
    const exited = once(worker, 'exit');
    const [version] = await once(worker, 'message');
    if (!mustStop) await worker.terminate();
    console.log(`version ${version}, exit code ${(await exited)[0]}`);
  }
} else {
  const { startNode } = await importPackage('paxakos');
  const transport = `tcp://a@127.0.0.1:${workerData.port}`;
  const node = await startNode({
    id: 'a',
    members: [{ id: 'a' }],
    transport,
    storage: 'worker-data',
    maps: { config: true },
  });
  parentPort.postMessage((await node.maps.config.set('limit', 10)).version);
  if (workerData.mustStop) await node.stop();
}
