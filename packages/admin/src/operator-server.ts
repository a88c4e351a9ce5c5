import type { Socket } from 'node:net';
import { realTime, whenAborted } from '@paxakos/core/plugin-kit';
import type { AdminNode } from './cluster/admin-node.ts';
import { Endpoint } from './http/endpoint.ts';
import type { Admission } from './http/guard.ts';
import { httpServer } from './http/http-server.ts';
import { allRoutes } from './routes/all-routes.ts';

/** Admits every request. A browser cannot reach a Unix socket, and the permission to open the socket replaces the token. */
const everyone: Admission = { checkSite: () => {}, admit: (_request, access) => access !== 'open' };

/** Resolves to a function that serves all routes on a paused connection, until the node stops. */
export async function operatorServer(node: AdminNode): Promise<(socket: Socket) => void> {
  const { createServer } = await import('node:http');
  const endpoint = new Endpoint('', everyone, allRoutes());
  endpoint.node = node;
  const server = httpServer(createServer, (request, response) => endpoint.handle(request, response));
  return (socket) => {
    // Wait for one turn of the event loop, so that the streams can send their last lines.
    const end = (): void => realTime.setImmediate(() => socket.destroy());
    if (node.host.signal.aborted || socket.destroyed) return end();
    socket.once('close', whenAborted(node.host.signal, end));
    server.emit('connection', socket);
    socket.resume();
  };
}
