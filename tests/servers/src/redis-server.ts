import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Certificates } from './certificates.ts';
import { freePort } from './free-port.ts';
import { ServerProcess } from './server-process.ts';

/** The options of a Redis server. */
export interface RedisServerOptions {
  /** Default: a free port. */
  readonly port?: number;
  /** Makes the server accept only TLS, with this certificate. Clients need no certificate. */
  readonly tls?: Certificates;
  /** More arguments for the command line, such as `['--requirepass', 'secret']`. */
  readonly args?: readonly string[];
}

/** A real Redis server on the loopback interface. It stores nothing. */
export class RedisServer extends ServerProcess {
  readonly port: number;
  readonly url: string;
  readonly #folder: string;

  constructor(port: number, { tls, args = [] }: RedisServerOptions, folder: string) {
    const listen = tls === undefined ? ['--port', `${port}`] : tlsArgs(port, tls);
    const common = ['--bind', '127.0.0.1', '--dir', folder, '--save', '', '--appendonly', 'no'];
    super({ command: 'redis-server', args: [...common, ...listen, ...args], ready: /Ready to accept connections/ });
    this.port = port;
    this.url = `${tls === undefined ? 'redis' : 'rediss'}://127.0.0.1:${port}`;
    this.#folder = folder;
  }

  /** Runs a command over a connection without TLS or login. Resolves to the reply. */
  async command(...words: string[]): Promise<string> {
    const { stdout } = await promisify(execFile)('redis-cli', ['-e', '-p', `${this.port}`, ...words]);
    return stdout.trim();
  }

  override async [Symbol.asyncDispose](): Promise<void> {
    await super[Symbol.asyncDispose]();
    rmSync(this.#folder, { recursive: true, force: true });
  }
}

/** Starts a Redis server. After `kill`, `start` restarts it at the same address. */
export async function redisServer(options: RedisServerOptions = {}): Promise<RedisServer> {
  const { port = await freePort() } = options;
  const server = new RedisServer(port, options, mkdtempSync(join(tmpdir(), 'paxakos-redis-')));
  await server.start();
  return server;
}

function tlsArgs(port: number, { certificateFile, keyFile }: Certificates): readonly string[] {
  const files = ['--tls-cert-file', certificateFile, '--tls-key-file', keyFile, '--tls-ca-cert-file', certificateFile];
  return ['--port', '0', '--tls-port', `${port}`, ...files, '--tls-auth-clients', 'no'];
}
