import { startNode } from 'paxakos';
import { register } from 'prom-client';

// With `metrics: true`, the node has a registry of its own: `node.metrics.registry`.
const node = await startNode({
  id: 'a',
  members: [{ id: 'a' }],
  transport: 'memory:',
  locks: true,
  metrics: { registry: register },
});
await node.locks.using('report', () => {});

// Serve this text at /metrics, with the type `register.contentType`.
const text = await register.metrics();
console.log(text.split('\n').find((line) => line.startsWith('paxakos_has_majority')));
await node.stop();
