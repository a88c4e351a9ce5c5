import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { renameSync, rmSync } from 'node:fs';
import { connect, createServer, type Server, type Socket } from 'node:net';
import { dirname } from 'node:path';

const pathBytesMax = process.platform === 'linux' ? 107 : 103;
const fits = (path: string): boolean => Buffer.byteLength(path) <= pathBytesMax;
const ignore = (): void => {};

/** A write fails if the peer has closed the connection. Node.js would then discard the unread bytes. Now the connection ends after the last of them. */
function ignoreFailedWrites(socket: Socket): void {
  const [write, writeMany] = [socket._write.bind(socket), socket._writev?.bind(socket)];
  socket._write = (chunk, encoding, done) => write(chunk, encoding, () => done());
  if (writeMany !== undefined) socket._writev = (chunks, done) => writeMany(chunks, () => done());
}

/**
 * Accepts the connections of an IPC endpoint in place of ZeroMQ. libzmq 4.3.5 aborts the process if a peer connects over IPC while no file descriptor
 * is free (H126). Node.js closes such a connection instead, and the peer tries again.
 */
export class IpcServer {
  onConnection: (connection: Socket) => void = (connection) => connection.destroy();
  readonly #server: Server;
  readonly #connections = new Set<Socket>();

  /**
   * Listens at the path of an IPC endpoint, and replaces any file there. Resolves to `undefined` for any other endpoint, and if Node.js cannot listen
   * there. ZeroMQ then listens itself, or names the cause.
   */
  static async listen(endpoint: string): Promise<IpcServer | undefined> {
    // Node.js has other sockets than ZeroMQ for a wildcard, for an abstract name, and on Windows. It would also cut a long path short.
    const path = /^ipc:\/\/([^*@].*)$/s.exec(endpoint)?.[1];
    if (path === undefined || process.platform === 'win32' || !fits(path)) return undefined;
    // When a server closes, Node.js removes the name at which it has listened. By then, the path may belong to a successor. So the server listens at
    // another name, unless the directory is too long for that name.
    const draft = `${dirname(path)}/.${randomBytes(4).toString('base64url').slice(0, 5)}`;
    const name = fits(draft) ? draft : path;
    const ipc = new IpcServer();
    try {
      if (name === path) rmSync(path, { force: true });
      // Without `exclusive`, the primary process would listen in place of a worker of `node:cluster`.
      await once(ipc.#server.listen({ path: name, exclusive: true }), 'listening');
      renameSync(name, path);
      return ipc;
    } catch {
      ipc.close();
      return undefined;
    }
  }

  private constructor() {
    this.#server = createServer((connection) => {
      this.#connections.add(connection);
      ignoreFailedWrites(connection);
      connection.on('error', ignore).on('close', () => this.#connections.delete(connection));
      this.onConnection(connection);
    }).on('error', ignore);
  }

  /** Passes the bytes of each connection to and from a port on loopback. */
  relayTo(port: number): void {
    this.onConnection = (outer) => {
      const inner = connect({ host: '127.0.0.1', port, noDelay: true }).on('error', ignore);
      inner.on('close', () => outer.destroySoon());
      outer.on('close', () => inner.destroySoon());
      outer.pipe(inner).pipe(outer);
    };
  }

  /** Closes all connections. The socket file stays, as with ZeroMQ, if it was renamed. */
  close(): void {
    this.#server.close();
    for (const connection of this.#connections) connection.destroy();
  }
}
