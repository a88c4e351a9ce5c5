import { once } from 'node:events';
import { lstatSync, unlinkSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { type AddressInfo, connect, type Server } from 'node:net';
import { dirname } from 'node:path';
import { TransportError } from '@paxakos/core/contracts';
import { showText } from '@paxakos/settings';
import { type Endpoint, endpointText, showAddress } from './parse-endpoint.ts';

/**
 * Makes a server listen, and resolves to its endpoint, with the IP address and the actual port. Replaces a Unix socket that a dead process
 * has left behind.
 */
export async function listenAt(server: Server, endpoint: Endpoint): Promise<Endpoint> {
  // The file calls here are synchronous, because the application may keep libuv's thread pool busy. They block no longer than `listen` does on
  // the same path.
  if ('path' in endpoint && (await isAbandoned(endpoint.path))) removeSocket(endpoint.path);
  const listening = once(server, 'listening');
  // Without `exclusive`, the workers of `node:cluster` would share one port, and each of them would get some of the connections.
  server.listen({ ...endpoint, exclusive: true });
  await listening;
  if ('path' in endpoint) return endpoint;
  const { address, port } = server.address() as AddressInfo;
  return { host: address, port };
}

const remedies: Readonly<Record<string, string>> = {
  EACCES: 'choose a port from 1024 up, or a directory that this user can write to',
  EMFILE: 'raise the limit on open files (ulimit -n)',
  ENFILE: 'raise the limit on open files of the system',
  ENOMEM: 'free some memory',
};

/** Explains why `listenAt` has failed. */
export async function cannotListen(endpoint: Endpoint, cause: unknown): Promise<TransportError> {
  const start = `this node cannot listen at ${showAddress(endpointText(endpoint))}`;
  const directory = 'path' in endpoint ? dirname(endpoint.path) : undefined;
  // Node.js reports a missing directory as EACCES.
  const isMissing = ({ code }: NodeJS.ErrnoException): boolean => code === 'ENOENT' || code === 'ENOTDIR';
  if (directory !== undefined && (await stat(directory).then((stats) => !stats.isDirectory(), isMissing)))
    return new TransportError(`${start}, because the directory ${showText(directory)} does not exist: create it`, {
      cause,
      isRefusal: true,
    });
  const { code = String(cause) } = cause as NodeJS.ErrnoException;
  const remedy = remedies[code] ?? 'use an address of this machine at which no other process listens';
  // These errors are temporary (the name server is down, or the process is out of resources), so they do not mean that a setting is wrong.
  const isRefusal = !['EAI_AGAIN', 'EMFILE', 'ENFILE', 'ENOMEM'].includes(code);
  return new TransportError(`${start} (${code}): ${remedy}`, { cause, isRefusal });
}

/**
 * Returns true if the file at `path` is a Unix socket. The option `bigint` avoids a bug: after a plain `lstatSync` of a socket, Node.js stops
 * following symbolic links in its imports. Under pnpm, the next lazy import would then load a second copy of a package.
 */
function isSocket(path: string): boolean {
  try {
    return lstatSync(path, { bigint: true }).isSocket();
  } catch {
    return false;
  }
}

/**
 * Deletes a socket file, if it exists. Uses `unlinkSync`, because `rmSync` would call a plain `lstatSync`, which breaks later imports (see
 * `isSocket`).
 */
function removeSocket(path: string): void {
  try {
    unlinkSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error;
  }
}

async function isAbandoned(path: string): Promise<boolean> {
  if (!isSocket(path)) return false;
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
