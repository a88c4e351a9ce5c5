// Opens a transport, or connects to a peer, while only a few file descriptors are free.
//
//   node short-process.js open|openCurve|connect FREE
//
// Then frees all descriptors, and sends a frame. The process must end by itself. It fails if the shortage was reported as a wrong setting.
import { closeSync, openSync } from 'node:fs';
import { devNull } from 'node:os';
import { curveKeyPair, zmqTransport } from '../src/index.ts';
import { anyPort, pause, until } from './open-node.ts';

const [, , step, free] = process.argv;

async function whileShort(work: () => Promise<unknown>): Promise<void> {
  const hoarded: number[] = [];
  try {
    for (;;) hoarded.push(openSync(devNull, 'r'));
  } catch {
    // The limit is reached.
  }
  for (const descriptor of hoarded.splice(0, Number(free))) closeSync(descriptor);
  await work();
  for (const descriptor of hoarded) closeSync(descriptor);
}

if (step !== 'connect') {
  const keys = curveKeyPair();
  const first = zmqTransport({ bind: anyPort, ...(step === 'openCurve' && { curve: { ...keys, peers: {} } }) });
  await whileShort(() => first.open({ id: 'a' }, () => {}, 'main').catch(() => {}));
  await first.close();
}

const [a, b] = [zmqTransport({ bind: anyPort }), zmqTransport({ bind: anyPort })];
let hasArrived = false;
a.onTrouble?.((trouble) => {
  if ('isRefusal' in trouble && trouble.isRefusal) process.exitCode = 1;
});
await a.open({ id: 'a' }, () => {}, 'main');
await b.open({ id: 'b' }, () => (hasArrived = true), 'main');
const send = (): void => a.send([{ id: 'b', address: b.endpoint as string }], Uint8Array.of(1));
if (step === 'connect') await whileShort(() => Promise.resolve(send()).then(() => pause(50)));
await until(() => hasArrived, send);
await Promise.all([a.close(), b.close()]);
