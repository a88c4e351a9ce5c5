import { once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { json } from 'node:stream/consumers';
import { Redis } from 'ioredis';
import { entriesOf } from './redis-ranges.ts';
import { prefix } from './workloads.ts';

async function answer(redis: Redis, request: IncomingMessage): Promise<unknown> {
  const { pathname, searchParams } = new URL(request.url ?? '', 'http://localhost');
  if (pathname === '/api/map/get') return redis.get(String(searchParams.get('key')));
  if (pathname === '/api/map/export') return entriesOf(redis, prefix);
  if (pathname === '/api/backup') return redis.save();
  if (pathname !== '/api/map/set') return redis.info();
  const { key, value } = (await json(request)) as { key: string; value: unknown };
  return redis.set(key, JSON.stringify(value));
}

/** The baseline of the admin routes: a bare HTTP server that passes each request on to Redis. */
export class RedisRoutes {
  readonly #port: number;

  private constructor(port: number) {
    this.#port = port;
  }

  static async start(socket: string): Promise<RedisRoutes> {
    const redis = new Redis(socket);
    const server = createServer((request, response) => {
      void answer(redis, request).then((result) => response.end(JSON.stringify(result)));
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return new RedisRoutes((server.address() as AddressInfo).port);
  }

  port(): number {
    return this.#port;
  }
}
