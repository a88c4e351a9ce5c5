import { createServer } from 'node:net';

const given = new Set<number>();

/**
 * Resolves to a free port of the loopback interface. Never returns the same port twice. The port is below the range from which operating
 * systems choose ports for outgoing connections, so that no such connection can take it in the meantime.
 */
export async function freePort(): Promise<number> {
  for (;;) {
    const port = 10_240 + Math.floor(Math.random() * 20_000);
    const server = createServer();
    const isFree = await new Promise<boolean>((resolve) => {
      server.once('error', () => resolve(false)).listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
    });
    if (!isFree || given.has(port)) continue;
    given.add(port);
    return port;
  }
}
