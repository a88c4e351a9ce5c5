import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import express from 'express';
import { rateLimit, type Store } from 'express-rate-limit';
import session from 'express-session';

declare module 'express-session' {
  interface SessionData {
    visits: number;
  }
}

/** The directory of a replica, or the address of a Redis. */
type Place = { readonly storage: string } | { readonly url: string };

async function storesAt(place: Place): Promise<[sessions: session.Store, requests: Store]> {
  if ('storage' in place) {
    const [{ startReplica }, stores] = [await import('paxakos'), await import('paxakos/stores')];
    const { maps } = await startReplica({ storage: place.storage, maps: { sessions: true, requests: true } });
    return [stores.sessionStore(maps.sessions, { session }), stores.rateLimitStore(maps.requests)];
  }
  const [redis, sessions, requests] = [
    await import('redis'),
    await import('connect-redis'),
    await import('rate-limit-redis'),
  ];
  const client = await redis.createClient({ url: place.url }).connect();
  const sendCommand = (...args: string[]): Promise<never> => client.sendCommand(args);
  return [new sessions.RedisStore({ client }), new requests.RedisStore({ sendCommand })];
}

/** An Express server with a limiter and a session. The limiter refuses nothing, and a header names the visitor. */
export class WebServer {
  readonly #port: number;

  private constructor(port: number) {
    this.#port = port;
  }

  static async start(place: Place): Promise<WebServer> {
    const [sessions, requests] = await storesAt(place);
    const keyGenerator = (request: express.Request): string => String(request.get('visitor'));
    const app = express()
      .use(rateLimit({ windowMs: 3_600_000, limit: 1e9, keyGenerator, store: requests }))
      .use(
        session({
          store: sessions,
          secret: 'bench',
          cookie: { maxAge: 3_600_000 },
          resave: false,
          saveUninitialized: false,
        }),
      )
      .get('/read', (request, response) => response.send(`${request.session.visits}`))
      .get('/change', (request, response) => {
        request.session.visits = (request.session.visits ?? 0) + 1;
        response.send(`${request.session.visits}`);
      });
    const server = app.listen(0, '127.0.0.1');
    server.keepAliveTimeout = 0;
    await once(server, 'listening');
    return new WebServer((server.address() as AddressInfo).port);
  }

  port(): number {
    return this.#port;
  }
}
