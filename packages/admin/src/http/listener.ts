import { once } from 'node:events';
import { createServer, type RequestListener, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { InvalidError } from '@paxakos/core/contracts';
import { realTime } from '@paxakos/core/plugin-kit';
import { hostText } from '@paxakos/settings/internal';
import type { CheckedOptions } from '../admin-options.ts';
import { httpServer } from './http-server.ts';

const wildcards: Readonly<Record<string, string>> = { '0.0.0.0': '127.0.0.1', '::': '::1' };

/** The HTTP server of an endpoint that has a port. */
export class Listener {
  readonly #options: CheckedOptions;
  readonly #handle: RequestListener;
  #server: Server | undefined;
  #url: Promise<string | undefined> | undefined;
  #closed: Promise<void> | undefined;

  constructor(options: CheckedOptions, handle: RequestListener) {
    this.#options = options;
    this.#handle = handle;
  }

  /** Resolves to the URL. Further calls return the same promise. */
  listen(): Promise<string | undefined> {
    this.#url ??= this.#listen();
    return this.#url;
  }

  close(): Promise<void> {
    this.#closed ??= this.#close();
    return this.#closed;
  }

  async #listen(): Promise<string | undefined> {
    const { basePath, host, port } = this.#options;
    if (port === undefined) return undefined;
    const server = httpServer(createServer, this.#handle);
    await once(server.listen(port, host), 'listening').catch((error: unknown) => {
      throw listenError(error as NodeJS.ErrnoException, host, port);
    });
    // A connection that cannot be accepted, for example for lack of file descriptors, must not end the process.
    this.#server = server.on('error', () => {});
    const bound = server.address() as AddressInfo;
    return `http://${hostText(wildcards[bound.address] ?? bound.address, bound.port)}${basePath}`;
  }

  async #close(): Promise<void> {
    if (this.#server === undefined) await this.#url?.catch(() => {});
    const server = this.#server;
    if (server === undefined) return;
    const closed = new Promise((resolve) => server.close(resolve));
    // Wait for one turn of the event loop, so that the streams can send their last lines.
    realTime.setImmediate(() => server.closeAllConnections());
    await closed;
  }
}

function listenError({ code }: NodeJS.ErrnoException, host: string, port: number): InvalidError {
  if (code === 'EADDRINUSE')
    return new InvalidError(
      'admin.port',
      port,
      `${hostText(host, port)} is in use; give each node its own port, or pass 0`,
    );
  if (code === 'EACCES')
    return new InvalidError('admin.port', port, 'this process may not use it; pass one above 1023');
  return new InvalidError('admin.host', host, `nothing can listen there (${code}); pass an address of this machine`);
}
