import { createServer, type IncomingMessage } from 'node:http';
import { hostname } from 'node:os';
import { IdentityError, startNode } from 'paxakos';

const node = await startNode({
  // A pod of a StatefulSet keeps its host name and its volume, but not its IP address.
  id: hostname(),
  members: ['orders-0', 'orders-1', 'orders-2'].map((id) => ({ id, address: `tcp://${id}.orders-peers:7000` })),
  transport: 'tcp://0.0.0.0:7000',
  storage: 'data/node',
  maps: { orders: true },
  stopOnSignals: true,
});
node.on('failure', ({ error }) => console.error(error));

async function answer({ method, url = '' }: IncomingMessage): Promise<[status: number, body: unknown]> {
  if (url === '/live') {
    // A restart does not repair a cloned or restored volume. An operator must look at such a node.
    const mustRestart = node.status === 'failed' && !(node.failure instanceof IdentityError);
    return [mustRestart ? 503 : 200, node.status];
  }
  if (url === '/ready') {
    const health = await node.health();
    const isReady = health.isHealthy && health.participation.type === 'active' && health.lagRounds < 1_000;
    return [isReady ? 200 : 503, health];
  }
  // Your application goes here. This one records orders, and looks them up.
  if (method === 'PUT') return [200, await node.maps.orders.set(url, true)];
  const order = await node.maps.orders.get(url);
  return [order === undefined ? 404 : 200, order];
}

createServer((request, response) => {
  void answer(request)
    .catch((error: unknown) => [503, String(error)] as const)
    .then(([status, body]) => response.writeHead(status).end(JSON.stringify(body)));
}).listen(8080);
