// Uses the example recipe as a stranger's package, and prints what a client, `authorize` and an operator see.
import { execFile } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
// biome-ignore lint/correctness/noUndeclaredDependencies: the test installs this package
import { queues } from 'acme-queues';
import { connect, startNode } from 'paxakos';

const token = 'a-token-of-more-than-32-characters';
const shared = { members: ['a'], transport: 'memory:', decorations: [queues], logger: false };
const operations = new Set();
const authorize = ({ operation, name }) => operations.add(operation) && name !== 'secret';
const node = await startNode({
  ...shared,
  id: 'a',
  storage: false,
  elections: true,
  presence: true,
  schedules: true,
  admin: { port: 0, token },
  features: { clients: { authorize } },
});
const client = await connect(shared);
const get = (path) => fetch(node.admin.url + path, { headers: { authorization: `Bearer ${token}` } });
const list = async (query) => (await get(`/api/recipes/list?recipe=${query}`)).json();
const seen = { calls: [] };
for (const call of [
  () => node.queues.push('mail', 1),
  () => client.queues.push('mail', 2),
  () => client.queues.push('mail', 3),
  () => node.queues.push('secret', 4),
  () => client.queues.push('secret', 5),
  () => client.queues.next('mail', () => Promise.reject({ code: 'failed' })),
  () => client.queues.next('mail', (job) => job),
  () => node.queues.next('mail', (job) => job),
  () => client.queues.size('mail'),
  () => node.queues.size('secret'),
])
  seen.calls.push((await call().catch(({ code }) => code)) ?? 'done');
seen.operations = [...operations];
let scrape = '';
// The two pushes of the client reach the member a moment later.
for (const end = Date.now() + 60_000; Date.now() < end; await sleep(20)) {
  scrape = await (await get('/metrics')).text();
  if (!/^paxakos_queue_pushes_total\S* [23]$/m.test(scrape)) break;
}
seen.metrics = Array.from(scrape.matchAll(/^(paxakos_queue_\w+)\S* (.*)/gm), ([, name, value]) => `${name} ${value}`);
seen.firstPage = await list('queues&limit=1');
seen.nextPage = await list('queues&after=mail');
const command = ['recipes', 'list', 'queues', '--url', node.admin.url, '--token', token];
seen.table = (await promisify(execFile)('node_modules/.bin/paxakos', command).catch((error) => error)).stdout;

await Promise.all([node.presence.join('api'), node.locks.take('election/cron')]);
void node.schedules.run('report', '0 3 * * *', () => {});
await node.schedules.list();
seen.firstItems = {};
for (const { name } of (await (await get('/api/recipes')).json()).recipes)
  seen.firstItems[name] = (await list(name)).items[0].name;
await client.stop();
await node.stop();
console.log(JSON.stringify(seen));
