// An Express service with sessions, a limiter, a cache and jobs. It prints its port.
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { livenessMs } from '@paxakos/testing';
import express from 'express';
import { rateLimit } from 'express-rate-limit';
import session from 'express-session';
import { Keyv } from 'keyv';
import { startReplica } from 'paxakos';
import { keyvStore, rateLimitStore, sessionStore } from 'paxakos/stores';

declare module 'express-session' {
  interface SessionData {
    items: string[];
  }
}

const app = express();
const server = createServer(app);
function drain(): Promise<unknown> {
  server.keepAliveTimeout = 1;
  return new Promise((resolve) => server.close(resolve));
}
const { maps, schedules } = await startReplica({
  storage: 'data',
  maps: { sessions: true, requests: true, cache: true, mails: true },
  schedules: true,
  locks: { freeOnDeath: true },
  stopOnSignals: { drain, drainMs: livenessMs },
});
const patient = { timeoutMs: livenessMs };
const cache = new Keyv({ store: keyvStore(maps.cache, { ...patient, whenFull: 'evict' }), throwOnErrors: true });
void schedules.handle('mail', async ({ key }) => void (await maps.mails.set(key, true)), { concurrency: 16 });

app.use((_request, response, next) => {
  if (!server.listening) response.set('connection', 'close');
  next();
});
app.get('/mails', async (_request, response) => response.json((await maps.mails.entries()).map(({ key }) => key)));
const keyGenerator = (request: express.Request): string => String(request.get('visitor'));
app.use(rateLimit({ windowMs: 3_600_000, limit: 1e6, keyGenerator, store: rateLimitStore(maps.requests, patient) }));
const store = sessionStore(maps.sessions, { session, ...patient });
app.use(session({ store, secret: 'test', cookie: { maxAge: 3_600_000 }, resave: false, saveUninitialized: false }));
app.post('/items/:item', async ({ session, params: { item } }, response) => {
  await Promise.all([cache.set(item, true), schedules.plan('mail', item)]);
  // So most signals meet requests whose sessions are not saved yet.
  await sleep(200);
  session.items = [...(session.items ?? []), item];
  response.json(item);
});
app.get('/items', async ({ session: { items = [] } }, response) => {
  const cached = await cache.getMany(items);
  response.json({ items, cached: items.filter((_, at) => cached[at]) });
});
server.listen(0, '127.0.0.1', () => console.log(`port ${(server.address() as AddressInfo).port}`));
