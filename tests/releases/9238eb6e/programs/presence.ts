import { connect, startNode } from 'paxakos';

const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const options = { members, transport: process.env.PAXAKOS_BUS ?? 'memory:', presence: true } as const;

// In production, each member and each client is a process of its own.
const nodes = await Promise.all(members.map(({ id }) => startNode({ ...options, id })));
const [server, gateway] = await Promise.all([connect(options), connect(options)]);

// The server is listed for as long as it lives.
await server.presence.join('api', { url: 'http://10.0.0.1:8080' });

// The gateway gets the servers now, and again after each change.
for await (const servers of gateway.presence.watch<{ url: string }>('api')) {
  console.log(`the servers are: ${servers.map(({ value }) => value.url).join(', ') || 'none'}`);
  if (servers.length === 0) break;
  await server.stop();
}

await gateway.stop();
await Promise.all(nodes.map((node) => node.stop()));
