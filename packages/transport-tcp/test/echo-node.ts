// Runs a node in a process or a worker thread. It forwards each short frame to the node `home`. The argument is `[self, home]` as JSON.
import { parentPort } from 'node:worker_threads';
import type { NodeInfo } from '@paxakos/core/contracts';
import { tcpTransport } from '../src/index.ts';

const [self, home] = JSON.parse(process.argv.at(-1) ?? '') as [NodeInfo, NodeInfo];
const transport = tcpTransport();
await transport.open(self, (frame) => frame.length <= 1_000 && transport.send([home], frame.slice()), 'main');
if (parentPort === null) process.on('disconnect', () => process.exit()).send?.('open');
else parentPort.postMessage('open');
