import { startReplica } from 'paxakos';

const [port = '8080'] = process.argv.slice(2);
const replica = await startReplica({ storage: 'presence-data', stopOnSignals: true });

// This process is listed for as long as it lives.
await replica.presence.join('api', { url: `http://127.0.0.1:${port}` });

// The loop gets the servers now, and again after each change.
for await (const servers of replica.presence.watch<{ url: string }>('api'))
  console.log(`the servers are: ${servers.map(({ value }) => value.url).join(', ')}`);
