import { appendFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { startReplica } from 'paxakos';

const { PORT = '3000', MEMBER: id, BUS: transport, ADMIN_PORT = '7400', PAXAKOS_TOKEN: token } = process.env;
const server = createServer();
const replica = await startReplica({
  storage: 'data',
  maps: { visits: true },
  // These two lines are for several machines, and for an admin endpoint at a port.
  ...(transport && { id, transport, members: ['a', 'b', 'c'] }),
  ...(token && { admin: { port: Number(ADMIN_PORT), token } }),
  // The open requests end first, while all calls still work.
  stopOnSignals: { drain: () => new Promise((resolve) => server.close(resolve)) },
});
// A damaged directory is permanent. The supervisor should see that.
replica.on('failure', () => process.exit(1));

// Each call on a map is atomic. A lock around it would only make the requests wait for each other.
const visit = async () => `visit ${await replica.maps.visits.increment('all')}\n`;

// A lock is for work outside the cluster, such as that on a file or a database.
const exportVisits = () =>
  replica.locks.using('export', async (lock) => {
    const visits = await replica.maps.visits.get('all');
    await appendFile('visits.log', `${Number(visits?.value ?? 0)}\n`);
    return `exported with token ${lock.token}\n`;
  });

server.on('request', ({ url }, response) => {
  // A busy connection would keep the drain from ending.
  const answer = (status: number, text: string) =>
    response.writeHead(status, server.listening ? {} : { connection: 'close' }).end(text);
  (url === '/export' ? exportVisits() : visit()).then(
    (text) => answer(200, text),
    (error) => answer(503, String(error)),
  );
});
server.listen(Number(PORT), () => process.send?.('ready'));
