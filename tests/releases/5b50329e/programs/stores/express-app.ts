import { createServer } from 'node:http';
import express, { type ErrorRequestHandler } from 'express';
import { rateLimit } from 'express-rate-limit';
import session from 'express-session';
import { startReplica } from 'paxakos';
import { rateLimitStore, sessionStore } from 'paxakos/stores';

declare module 'express-session' {
  interface SessionData {
    visits: number;
    user: string;
  }
}

const app = express();
const server = createServer(app);
// On a signal, the open requests end first, while the stores still work.
function drain() {
  server.keepAliveTimeout = 1;
  return new Promise((resolve) => server.close(resolve));
}
const replica = await startReplica({
  storage: 'web-data',
  maps: { sessions: true, requests: true },
  stopOnSignals: { drain },
});

app.use((_request, response, next) => {
  // A busy connection would never let the drain end.
  if (!server.listening) response.set('connection', 'close');
  next();
});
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
app.post('/login/:user', (request, response, next) => {
  // Check the password here, and call `request.session.regenerate`.
  request.session.user = request.params.user;
  // The browser follows a redirect at once, perhaps to another process, so save first.
  request.session.save((error) => (error ? next(error) : response.redirect(303, '/user')));
});
app.get('/user', (request, response) => response.type('text').send(`${request.session.user ?? 'nobody'}\n`));
// A save may fail after the answer. The default handler of Express would then reset the connection.
const onError: ErrorRequestHandler = (error, _request, response, next) =>
  response.writableEnded ? console.error(error) : next(error);
app.use(onError);
server.listen(Number(process.argv[2]), '127.0.0.1', () => console.log('listens'));
