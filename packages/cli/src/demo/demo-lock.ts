import { once } from 'node:events';
import { unlink } from 'node:fs/promises';
import { connect, createServer, type Server } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { CommandError } from '../command-error.ts';
import type { DataDirectory } from './data-directory.ts';

const waitMsMax = 3_000;

/**
 * Locks a data directory by listening on a socket in it, until the server is closed or the process ends. Rejects with a `CommandError` if another
 * demonstration still holds the lock after `waitMsMax`.
 */
export async function lockDirectory(directory: DataDirectory): Promise<Server> {
  const path = directory.lockPath;
  const until = performance.now() + waitMsMax;
  while (performance.now() < until) {
    const server = await listenAt(path);
    if (server !== undefined) return server;
    // Another demonstration may still be stopping. If it was killed, its socket still exists, but does not answer.
    if (await isAnswered(path)) await sleep(100);
    else await removeSocket(path);
  }
  throw new CommandError(
    `another demonstration uses ${directory.path}: stop it, or choose another directory with --data DIR`,
  );
}

async function listenAt(path: string): Promise<Server | undefined> {
  const server = createServer((socket) => socket.destroy());
  server.listen({ path });
  try {
    await once(server, 'listening');
    return server.unref();
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return undefined;
    throw error;
  }
}

function isAnswered(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ path });
    socket.once('connect', () => resolve(true)).once('error', () => resolve(false));
    socket.once('connect', () => socket.destroy());
  });
}

/**
 * Deletes a socket file, if it exists. It uses `unlink`, because `rm` would `lstat` the socket, and a bug in Node.js then stops it from resolving
 * symbolic links in later imports.
 */
async function removeSocket(path: string): Promise<void> {
  await unlink(path).catch((error: NodeJS.ErrnoException) => {
    if (error.code !== 'ENOENT') throw error;
  });
}
