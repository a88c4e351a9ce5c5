import type { Socket } from 'node:net';
import { realTime, whenAborted } from '@paxakos/core/plugin-kit';
import type { AdminNode } from './cluster/admin-node.ts';
import { Endpoint } from './http/endpoint.ts';
import type { Admission } from './http/guard.ts';
import { httpServer } from './http/http-server.ts';
import { allRoutes } from './routes/all-routes.ts';

/** No browser reaches a Unix socket, and the right to open this one stands for the token. */
const everyone: Admission = { checkSite: () => {}, admit: (_request, access) => access !== 'open' };

/** Resolves to a function that serves all routes on a paused connection, until the node stops. */
export async function operatorServer(node: AdminNode): Promise<(socket: Socket) => void> {
  const { createServer } = await import('node:http');
  const endpoint = new Endpoint('', everyone, allRoutes());
  endpoint.node = node;
  const server = httpServer(createServer, (request, response) => endpoint.handle(request, response));
  return (socket) => {
    // In the turn of the stop, the streams still send their last lines.
    const end = (): void => realTime.setImmediate(() => socket.destroy());
    if (node.host.signal.aborted || socket.destroyed) return end();
    socket.once('close', whenAborted(node.host.signal, end));
    server.emit('connection', socket);
    socket.resume();
  };
}
