import { type ScheduledRun, startNode } from 'paxakos';

const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const start = (id: string) => startNode({ id, members, transport: 'memory:invoices', schedules: true });
// Here, all three nodes run in one process. In production, each node has its own process, and a storage.
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

const sent = new EventTarget();
function sendInvoices({ scheduledAt, attempt }: ScheduledRun): void {
  console.log(`sends the invoices for ${scheduledAt.toISOString()}, attempt ${attempt}`);
  sent.dispatchEvent(new Event('sent'));
}

// Each node takes part. If one dies during a run, another one repeats that run.
const options = { timeZone: 'Europe/Berlin', missed: 'all', interrupted: 'retry' } as const;
const runs = [a, b, c].map((node) => node.schedules.run('invoices', '0 3 1 * *', sendInvoices, options));

for (const { name, nextAt } of await a.schedules.list()) console.log(`${name}: next at ${nextAt}`);

const wasSent = new Promise((resolve) => sent.addEventListener('sent', resolve));
await b.schedules.trigger('invoices');
await wasSent;

await Promise.all([a.stop(), b.stop(), c.stop(), ...runs]);
