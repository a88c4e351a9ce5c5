import { startNode } from 'paxakos';

const node = await startNode({ id: 'a', members: [{ id: 'a' }], transport: 'memory:', locks: true, metrics: true });
await node.locks.using('report', () => {});

// Serve this text at /metrics, with the type node.metrics.registry.contentType.
const text = await node.metrics.registry.metrics();
console.log(text.split('\n').find((line) => line.startsWith('paxakos_has_majority')));
await node.stop();
