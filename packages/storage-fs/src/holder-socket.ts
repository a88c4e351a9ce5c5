import { connect, createServer, type Server, type Socket } from 'node:net';
import { join } from 'node:path';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { fileIdOf } from './ended-holder.ts';
import { lstat, rename, unlink } from './file-calls.ts';
import { codeOf, isUnsupported } from './storage-errors.ts';
import { withShortPath } from './with-short-path.ts';

/** The result of an attempt to connect to a socket. */
export type SocketState = 'answers' | 'refuses' | 'missing' | 'unreachable';

/** The name of the socket of the process that holds the directory. */
export const holderName = 'holder.sock';
const candidateName = /^candidate-[0-9a-f]{16}\.(sock|new)$/;
const attemptsMax = 5;
/** The number of processes that the end of the holder wakes. Further ones poll. */
const watchersMax = 256;

/**
 * A Unix socket in a directory, which shows that this process is running. The kernel accepts connections even while the process is paused,
 * and refuses them once the process or its worker thread has ended. This works across containers, because the file identifies the socket.
 */
export class HolderSocket {
  readonly #directory: string;
  /** Undefined if the system or the file system has no Unix sockets. */
  readonly #server: Server | undefined;
  readonly #watchers: ReadonlySet<Socket>;
  #name: string;

  private constructor(directory: string, name: string, server: Server | undefined, watchers: ReadonlySet<Socket>) {
    this.#directory = directory;
    this.#name = name;
    this.#server = server;
    this.#watchers = watchers;
  }

  /** Opens the socket of a candidate, which is a process that is about to claim the directory. */
  static async open(directory: string, id: string): Promise<HolderSocket> {
    const [draft, name] = [`candidate-${id}.new`, `candidate-${id}.sock`];
    const watchers = new Set<Socket>();
    for (let attempt = 1; ; attempt += 1) {
      const server =
        process.platform === 'win32'
          ? undefined
          : await withShortPath(directory, draft, (path) => listen(path, watchers));
      try {
        // Node.js deletes the original path when a thread ends. The file must remain, because only its refusal proves that end.
        if (server !== undefined) await rename(join(directory, draft), join(directory, name));
        else await unlink(join(directory, draft)).catch(() => {});
        return new HolderSocket(directory, name, server, watchers);
      } catch (error) {
        server?.close();
        // A new holder deletes the file if it finds the socket before the socket listens.
        if (codeOf(error) !== 'ENOENT' || attempt === attemptsMax) throw error;
      }
    }
  }

  get exists(): boolean {
    return this.#server !== undefined;
  }

  /** Resolves to the `fileIdOf` the socket, or to an empty string. */
  fileId(): Promise<string> {
    return lstat(join(this.#directory, this.#name)).then(fileIdOf, () => '');
  }

  /** Makes this socket the holder's. Deletes the sockets among `names` that dead candidates have left. */
  async promote(names: readonly string[]): Promise<void> {
    if (this.#server === undefined) return;
    await rename(join(this.#directory, this.#name), join(this.#directory, holderName));
    this.#name = holderName;
    for (const name of names.filter((each) => candidateName.test(each))) {
      if ((await stateOf(this.#directory, name)) === 'refuses') await this.#remove(name);
    }
  }

  /**
   * Closes the socket. The file must remain if the directory is lost, because its path may belong to another holder now. The file must also
   * remain if a claim may still name this process, because only a refusal proves that the claim is void.
   */
  async close(keepsFile: boolean): Promise<void> {
    const server = this.#server;
    if (server === undefined) return;
    if (!keepsFile) await this.#remove(this.#name);
    const closed = new Promise((resolve) => server.close(resolve));
    for (const watcher of this.#watchers) watcher.destroy();
    await closed;
  }

  async #remove(name: string): Promise<void> {
    // A socket that remains does no harm, because it refuses connections.
    await unlink(join(this.#directory, name)).catch(() => {});
  }
}

/** Connects to the socket of the claimant with this id. Without an id, connects to the socket of the holder. */
export async function probeSocket(directory: string, id?: string): Promise<SocketState> {
  if (process.platform === 'win32') return 'missing';
  // The names are tried in the order in which a socket has them, so a concurrent rename cannot hide the socket.
  const state = id === undefined ? 'missing' : await stateOf(directory, `candidate-${id}.sock`);
  return state === 'missing' ? await stateOf(directory, holderName) : state;
}

/** Resolves when the holder hangs up, cannot be reached, or `signal` is aborted. The holders of earlier releases hang up at once. */
export function watchHolder(directory: string, signal: AbortSignal): Promise<void> {
  const watch = (path: string): Promise<void> =>
    new Promise((resolve) => {
      if (signal.aborted) return resolve();
      const socket = connect({ path }).on('error', () => {});
      const unwatch = whenAborted(signal, () => socket.destroy());
      socket.resume().on('close', () => resolve(unwatch()));
    });
  return withShortPath(directory, holderName, watch);
}

/** A paused holder accepts no connections, so its queue can fill up. Linux then reports EAGAIN. */
const states: ReadonlyMap<string | undefined, SocketState> = new Map([
  ['EAGAIN', 'answers'],
  ['ECONNREFUSED', 'refuses'],
  ['ENOENT', 'missing'],
]);

function stateOf(directory: string, name: string): Promise<SocketState> {
  const probe = (path: string): Promise<SocketState> =>
    new Promise((resolve) => {
      const socket = connect({ path }, () => {
        socket.destroy();
        resolve('answers');
      });
      socket.on('error', (error) => resolve(states.get(codeOf(error)) ?? 'unreachable'));
    });
  return withShortPath(directory, name, probe);
}

function listen(path: string, watchers: Set<Socket>): Promise<Server | undefined> {
  return new Promise((resolve, reject) => {
    const server = createServer((watcher) => {
      watchers.add(watcher);
      watcher.on('error', () => {}).on('close', () => watchers.delete(watcher));
      watcher.unref().resume();
    });
    server.maxConnections = watchersMax;
    // FUSE reports EIO if its file system creates an ordinary file instead of a socket.
    server.on('error', (error) =>
      isUnsupported(error) || codeOf(error) === 'EIO' ? resolve(undefined) : reject(error),
    );
    // Without `exclusive`, a worker of `node:cluster` would let its primary process hold the socket.
    server.listen({ path, exclusive: true }, () => resolve(server.unref()));
  });
}
