// The socket through which the command line reaches a host. Only a user who may enter the folder `replicas` can connect.
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { operatorSocketName, placeSocket, type SocketAddress } from './meeting-place.ts';

/** The part of `node.admin` that serves these connections. An older `@paxakos/admin` lacks it. */
export interface OperatorApi {
  serveOperator?(this: void, socket: Socket): void;
}

/** Further connections are closed at once. Each `paxakos locks run` and each watch keeps one open. */
const connectionsMax = 2_048;

/** Passes each connection to `serve`, which also ends it. Resolves to a function that stops listening. */
export async function openOperatorSocket(
  directory: string,
  serve: (socket: Socket) => void,
): Promise<() => Promise<void>> {
  const server = createServer({ allowHalfOpen: true, pauseOnConnect: true }, serve);
  server.maxConnections = connectionsMax;
  let socket: SocketAddress | undefined;
  const close = async (): Promise<void> => {
    server.close();
    // Node.js deletes the original path, so the address must outlive the listener.
    await socket?.release();
  };
  const listen = async (draft: SocketAddress): Promise<void> => {
    socket = draft;
    // Without `exclusive`, a worker of `node:cluster` would ask its primary to listen.
    await once(server.listen({ path: draft.address.slice('unix://'.length), exclusive: true }), 'listening');
    // A connection that cannot be accepted, for lack of file descriptors, must not end the process.
    server.on('error', () => {});
  };
  try {
    const remove = await placeSocket(directory, listen, operatorSocketName);
    return () => {
      remove();
      return close();
    };
  } catch (error) {
    await close();
    throw error;
  }
}
