// Unix sockets that carry no data of the application. They show whether a process runs.
import { connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { shareFile } from '../files/share-file.ts';
import { codeOf, isShortage, isUnsupported } from '../storage-errors.ts';
import { withShortPath } from './with-short-path.ts';

/** The result of an attempt to connect to a socket. */
export type SocketState = 'answers' | 'refuses' | 'missing' | 'unreachable';

/** A socket that listens, and does not keep its process alive. */
export interface SocketServer {
  readonly watchers: ReadonlySet<Socket>;
  close(): Promise<void>;
}

/** The maximum number of processes that can watch a socket, and are woken when it closes. Further processes must poll. */
const watchersMax = 256;

/** Maps connection errors to states. EAGAIN on Linux means that the backlog is full: the process is paused, but alive. */
const states: ReadonlyMap<string | undefined, SocketState> = new Map([
  ['EAGAIN', 'answers'],
  ['ECONNREFUSED', 'refuses'],
  ['ENOENT', 'missing'],
]);

/** Rejects if this process lacks the descriptor or the memory for the attempt. */
export function stateOf(directory: string, name: string): Promise<SocketState> {
  const probe = (path: string): Promise<SocketState> =>
    new Promise((resolve, reject) => {
      const socket = connect({ path }, () => {
        socket.destroy();
        resolve('answers');
      });
      socket.on('error', (error) =>
        isShortage(error) ? reject(error) : resolve(states.get(codeOf(error)) ?? 'unreachable'),
      );
    });
  return withShortPath(directory, name, probe);
}

/**
 * Connects to the socket `name`. Resolves when the other side hangs up or cannot be reached, or when `signal` is aborted. None of these events proves
 * that the other process has ended.
 */
export function watchSocket(
  directory: string,
  name: string,
  signal: AbortSignal,
  onSocket?: (socket: Socket) => void,
): Promise<void> {
  const watch = (path: string): Promise<void> =>
    new Promise((resolve) => {
      if (signal.aborted) return resolve();
      const socket = connect({ path }).on('error', () => {});
      const unwatch = whenAborted(signal, () => socket.destroy());
      socket.resume().on('close', () => resolve(unwatch()));
      onSocket?.(socket);
    });
  return withShortPath(directory, name, watch);
}

/**
 * Listens on a new Unix socket `name` in `directory`. Resolves to `undefined` if the system or the file system has no Unix sockets. Rejects with
 * EADDRINUSE if the file exists.
 */
export async function listenIn(
  directory: string,
  name: string,
  onWatcher?: (watcher: Socket) => void,
): Promise<SocketServer | undefined> {
  if (process.platform === 'win32') return undefined;
  const server = await withShortPath(directory, name, (path) => listen(path, onWatcher));
  if (server !== undefined) await shareFile(join(directory, name));
  return server;
}

function listen(path: string, onWatcher: ((watcher: Socket) => void) | undefined): Promise<SocketServer | undefined> {
  const watchers = new Set<Socket>();
  const server = createServer((watcher) => {
    watchers.add(watcher);
    watcher.on('error', () => {}).on('close', () => watchers.delete(watcher));
    watcher.unref().resume();
    onWatcher?.(watcher);
  });
  server.maxConnections = watchersMax;
  const close = (): Promise<void> =>
    new Promise((resolve) => {
      server.close(() => resolve());
      for (const watcher of watchers) watcher.destroy();
    });
  return new Promise((resolve, reject) => {
    // FUSE reports EIO if its file system creates an ordinary file instead of a socket.
    server.on('error', (error) =>
      isUnsupported(error) || codeOf(error) === 'EIO' ? resolve(undefined) : reject(error),
    );
    // Without `exclusive`, a worker of `node:cluster` would let its primary process hold the socket.
    server.listen({ path, exclusive: true }, () => {
      server.unref();
      resolve({ watchers, close });
    });
  });
}
