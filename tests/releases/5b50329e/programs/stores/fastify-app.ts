import cookie from '@fastify/cookie';
import session from '@fastify/session';
import fastify from 'fastify';
import { startReplica } from 'paxakos';
import { sessionStore } from 'paxakos/stores';

declare module 'fastify' {
  interface Session {
    visits?: number;
  }
}

const app = fastify();
// On a signal, the open requests end first, while the store still works.
function drain() {
  app.server.keepAliveTimeout = 1;
  return app.close();
}
const replica = await startReplica({ storage: 'web-data', maps: { sessions: true }, stopOnSignals: { drain } });

await app.register(cookie);
await app.register(session, {
  store: sessionStore(replica.maps.sessions),
  secret: process.env.SESSION_SECRET ?? 'for a trial on this machine, and for no other one',
  cookie: { maxAge: 3_600_000, secure: 'auto' },
  saveUninitialized: false,
});
app.get('/', (request) => {
  request.session.visits = (request.session.visits ?? 0) + 1;
  return `visit ${request.session.visits}\n`;
});
await app.listen({ port: Number(process.argv[2]), host: '127.0.0.1' });
console.log('listens');
