import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { type NatsServer, natsServer, type RedisServer, redisServer, TcpProxy } from '@paxakos/servers';
import { livenessMs } from '@paxakos/testing';
import type { ExecutionContext } from 'ava';

/** A kind of broker. If `isHarsh` is set, the broker soon disconnects clients that stop reading from their connection. */
export interface Broker {
  readonly scheme: string;
  start(t: ExecutionContext, how?: { readonly isHarsh: boolean }): Promise<NatsServer | RedisServer>;
  /** Matches the message that the server prints when it disconnects a client that has stopped reading. */
  readonly cutOff: RegExp;
  /** Adds to the data that waits for each client, if the nodes themselves never send enough to a client that has stopped reading. */
  fill?(server: NatsServer | RedisServer): Promise<void>;
}

/** The brokers that all faults are tested with. */
export const brokers: Readonly<Record<'NATS' | 'Redis', Broker>> = {
  NATS: {
    scheme: 'nats',
    start: async (t, { isHarsh = false } = { isHarsh: false }) =>
      endsWith(
        t,
        await natsServer(isHarsh ? { config: 'max_payload: 64KB\nmax_pending: 128KB\nwrite_deadline: "1s"' } : {}),
      ),
    cutOff: /Slow Consumer/,
  },
  Redis: {
    scheme: 'redis',
    start: async (t, { isHarsh = false } = { isHarsh: false }) =>
      endsWith(t, await redisServer(isHarsh ? { args: ['--client-output-buffer-limit', 'pubsub 256kb 128kb 1'] } : {})),
    cutOff: /output buffer limits/,
    async fill(server) {
      const redis = server as RedisServer;
      // Every node drops this message, because its list of receivers names only `x`.
      const message = '\x01\x01\x01x'.padEnd(120 * 1_024);
      await redis.command('publish', await redis.command('pubsub', 'channels', '*:all'), message);
    },
  },
};

/** Disposes of the server at the end of the test. */
export function endsWith<T extends AsyncDisposable>(t: ExecutionContext, server: T): T {
  t.teardown(() => server[Symbol.asyncDispose]());
  return server;
}

/** Starts a proxy to the broker for each of three nodes. */
export async function proxies(t: ExecutionContext, port: number): Promise<readonly TcpProxy[]> {
  return Promise.all([0, 1, 2].map(async () => endsWith(t, await TcpProxy.start(port))));
}

/** Returns the address of the broker through each proxy. */
export function urlsOf({ scheme }: Broker, ways: readonly TcpProxy[]): readonly string[] {
  return ways.map(({ port }) => `${scheme}://127.0.0.1:${port}`);
}

/** Returns a list of all servers for each node. Each list begins with a different server. */
export function rotations(servers: readonly { readonly port: number }[]): readonly string[] {
  const hosts = servers.map(({ port }) => `127.0.0.1:${port}`);
  return hosts.map((_, index) => [...hosts.slice(index), ...hosts.slice(0, index)].join(','));
}

/**
 * Resolves when a NATS server has routes to all other servers of its cluster. The server lists them in its first line to each
 * client.
 */
export async function hasJoined({ port }: NatsServer, servers: readonly NatsServer[]): Promise<void> {
  const until = performance.now() + livenessMs;
  for (;;) {
    const info = await firstLine(port);
    if (servers.every((server) => info.includes(`127.0.0.1:${server.port}"`))) return;
    if (performance.now() > until)
      throw new Error(`the NATS server on port ${port} has not joined its cluster within ${livenessMs} ms: ${info}`);
    await sleep(20);
  }
}

async function firstLine(port: number): Promise<string> {
  const socket = connect(port, '127.0.0.1').setEncoding('utf8');
  let text = '';
  socket.on('data', (chunk: string) => {
    text += chunk;
    if (text.includes('\n')) socket.destroy();
  });
  await once(socket, 'close');
  return text;
}
