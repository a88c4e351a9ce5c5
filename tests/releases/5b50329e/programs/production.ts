import { createServer } from 'node:http';
import { clusterFromEnvironment, startReplica } from 'paxakos';

const { PORT, ADMIN_PORT, PAXAKOS_TOKEN: token } = process.env;
const server = createServer();
const replica = await startReplica({
  storage: '/var/lib/shop',
  admin: { port: Number(ADMIN_PORT), ...(token && { token }) },
  stopOnSignals: { drain: () => new Promise((resolve) => server.close(resolve)) },
  // Reads PAXAKOS_ID, PAXAKOS_MEMBERS, PAXAKOS_BUS and PAXAKOS_DATA.
  ...clusterFromEnvironment(process.env),
});
replica.on('failure', () => process.exit(1));

// The health check of this process. Add your own routes here.
server.on('request', (_, response) => {
  void replica.health().then(({ isHealthy }) => response.writeHead(isHealthy ? 200 : 503).end());
});
server.listen(Number(PORT));
