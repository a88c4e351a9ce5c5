import express from 'express';
import { rateLimit } from 'express-rate-limit';
import session from 'express-session';
import { startReplica } from 'paxakos';
import { rateLimitStore, sessionStore } from 'paxakos/stores';

declare module 'express-session' {
  interface SessionData {
    visits: number;
  }
}

const replica = await startReplica({
  storage: 'web-data',
  maps: { sessions: true, requests: true },
  stopOnSignals: true,
});

const app = express();
app.use(rateLimit({ windowMs: 900_000, limit: 100, store: rateLimitStore(replica.maps.requests) }));
app.use(
  session({
    store: sessionStore(replica.maps.sessions, { session }),
    secret: process.env.SESSION_SECRET ?? 'for a trial on this machine',
    cookie: { maxAge: 3_600_000 },
    resave: false,
    // Otherwise, each request of a robot would take a key.
    saveUninitialized: false,
  }),
);
app.get('/', (request, response) => {
  request.session.visits = (request.session.visits ?? 0) + 1;
  response.send(`visit ${request.session.visits}\n`);
});
app.listen(Number(process.argv[2]), '127.0.0.1', () => console.log('listens'));
