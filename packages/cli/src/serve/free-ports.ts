import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { integerOf } from '../cli/settings.ts';
import { CommandError } from '../command-error.ts';

const host = '127.0.0.1';

/** Resolves to `count` ports of the loopback interface: those from the value of the flag `name` on, or any for 0. */
export async function freePorts(name: string, text: string, count: number): Promise<readonly number[]> {
  const first = integerOf({ name, text }, 0, 65_536 - count);
  const servers = Array.from({ length: count }, (_, at) => createServer().listen(first === 0 ? 0 : first + at, host));
  try {
    await Promise.all(servers.map((server) => once(server, 'listening')));
    if (first === 0) await Promise.all(servers.map(reserve));
    return servers.map(portOf);
  } catch (cause) {
    throw new CommandError(`${(cause as Error).message}: choose other ports with ${name}, or any with ${name} 0`, {
      cause,
    });
  } finally {
    for (const server of servers) server.close();
  }
}

const portOf = (server: Server): number => (server.address() as AddressInfo).port;

/**
 * Keeps the operating system from giving the port to another program before a member listens on it. An idle connection achieves that: it stays
 * open after its server has closed, and does not block a new server that binds this port explicitly.
 */
async function reserve(server: Server): Promise<void> {
  const keep = (socket: Socket): Socket => socket.on('error', () => {}).unref();
  const caller = connect(portOf(server), host);
  await Promise.all([once(server.on('connection', keep), 'connection'), once(caller, 'connect')]);
  keep(caller);
}
