// A socket of the host in the folder `replicas`. Only a user who may enter that folder can connect.
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { installSocket, type SocketAddress } from './replicas-folder.ts';

/** The maximum number of open connections. Further ones are closed at once. Each replica, each `paxakos locks run` and each watch keeps one open. */
const connectionsMax = 2_048;

/** Passes each connection to `serve`, which also ends it. Resolves to a function that stops listening. */
export async function serveSocket(
  directory: string,
  name: string,
  serve: (socket: Socket) => void,
): Promise<() => Promise<void>> {
  const server = createServer({ allowHalfOpen: true, pauseOnConnect: true }, serve);
  server.maxConnections = connectionsMax;
  let socket: SocketAddress | undefined;
  const close = async (): Promise<void> => {
    server.close();
    // Node.js deletes the socket's original path on close, so release the address only afterwards.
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
    const remove = await installSocket(directory, listen, name);
    return () => {
      remove();
      return close();
    };
  } catch (error) {
    await close();
    throw error;
  }
}
