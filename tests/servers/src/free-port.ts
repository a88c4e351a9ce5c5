import { createServer, type Server } from 'node:net';

/** These ports are below the range from which operating systems choose ports for outgoing connections, so no such connection takes one. */
const [firstPort, blockCount, blockSize] = [10_240, 400, 50];

/** Resolves to a server at this port of the loopback interface, or to undefined if the port is in use. */
const listenAt = (port: number): Promise<Server | undefined> =>
  new Promise((resolve) => {
    const server = createServer();
    server.once('error', () => resolve(undefined)).listen(port, '127.0.0.1', () => resolve(server));
  });

/** A process owns a block of ports for as long as it listens at the first one. So no other test gets the port of a node that restarts. */
async function* ownPorts(): AsyncGenerator<number, never> {
  for (;;) {
    const first = firstPort + blockSize * Math.floor(Math.random() * blockCount);
    const claim = await listenAt(first);
    if (claim === undefined) continue;
    claim.unref();
    for (let port = first + 1; port < first + blockSize; port += 1) {
      const server = await listenAt(port);
      if (server !== undefined) yield await new Promise<number>((resolve) => server.close(() => resolve(port)));
    }
  }
}

const ports = ownPorts();

/** Resolves to a free port of the loopback interface. While this process lives, no call in any process gets that port again. */
export const freePort = async (): Promise<number> => (await ports.next()).value;
