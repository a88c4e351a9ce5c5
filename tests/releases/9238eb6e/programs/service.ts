import { createServer } from 'node:http';
import { startReplica } from 'paxakos';

const { PORT = '3000', MEMBER: id, BUS: transport, ADMIN_PORT = '7400', PAXAKOS_TOKEN: token } = process.env;
const server = createServer();
const replica = await startReplica({
  storage: 'data',
  maps: { visits: true },
  // These two lines are for several machines, and for the command line.
  ...(transport && { id, transport, members: ['a', 'b', 'c'] }),
  ...(token && { admin: { port: Number(ADMIN_PORT), token } }),
  // The open requests end first, while all calls still work.
  stopOnSignals: { drain: () => new Promise((resolve) => server.close(resolve)) },
});
// A damaged directory is permanent. The supervisor should see that.
replica.on('failure', () => process.exit(1));

const visit = () =>
  replica.locks.using('visit', async (lock) => `${await replica.maps.visits.increment('all')} ${lock.token}\n`);

server.on('request', (_, response) => {
  // A busy connection would outlast the drain.
  const answer = (status: number, text: string) =>
    response.writeHead(status, server.listening ? {} : { connection: 'close' }).end(text);
  visit().then(
    (text) => answer(200, text),
    (error) => answer(503, String(error)),
  );
});
server.listen(Number(PORT), () => process.send?.('ready'));
