import { once } from 'node:events';
import { lstat, rm } from 'node:fs/promises';
import { type AddressInfo, connect, type Server } from 'node:net';
import type { Endpoint } from './parse-endpoint.ts';

/** Makes a server listen, and resolves to its address. Replaces a Unix socket that a dead process has left behind. */
export async function listenAt(server: Server, endpoint: Endpoint): Promise<string> {
  if ('path' in endpoint && (await isAbandoned(endpoint.path))) await rm(endpoint.path, { force: true });
  const listening = once(server, 'listening');
  // Without `exclusive`, the workers of `node:cluster` would share one port, and each of them would get some of the connections.
  server.listen({ ...endpoint, exclusive: true });
  await listening;
  if ('path' in endpoint) return `unix://${endpoint.path}`;
  const { address, port } = server.address() as AddressInfo;
  return `tcp://${address.includes(':') ? `[${address}]` : address}:${port}`;
}

async function isAbandoned(path: string): Promise<boolean> {
  const stats = await lstat(path).catch(() => undefined);
  if (stats?.isSocket() !== true) return false;
  const socket = connect({ path });
  try {
    await once(socket, 'connect');
    return false;
  } catch (error) {
    // Bun reports ENOENT for a socket at which no process listens.
    return ['ECONNREFUSED', 'ENOENT'].includes(String((error as NodeJS.ErrnoException).code));
  } finally {
    socket.on('error', () => {}).destroy();
  }
}
