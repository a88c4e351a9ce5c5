import { createInterface } from 'node:readline';
import { type MapsOptions, startReplica } from 'paxakos';

const [receiver = ''] = process.argv.slice(2);
const maps: MapsOptions<{ orders: string }> = { orders: true };
const replica = await startReplica({ storage: 'webhook-data', maps, jobs: { webhook: true }, stopOnSignals: true });

// A webhook can arrive twice. The receiver ignores a key that it knows, and a token that is lower than the last one of that customer.
replica.schedules
  .handle(
    'webhook',
    async ({ key, group: customer, token, signal }) => {
      const response = await fetch(receiver, {
        method: 'POST',
        body: JSON.stringify({ key, customer, token }),
        signal,
      });
      await response.body?.cancel();
      if (!response.ok) throw new Error(`the receiver has answered ${response.status}`);
    },
    { failed: 'retry', timeoutMs: 30_000 },
  )
  .catch(console.error);

// Each line of the input changes an order, such as "ada 17 paid". The webhooks of a customer keep the order of these commits.
console.log('ready');
for await (const line of createInterface(process.stdin)) {
  const [customer = '', id = '', status = ''] = line.split(' ');
  await replica.maps.transaction(({ orders }, { plan }) => {
    orders.set(id, status);
    plan('webhook', `${id}/${status}`, { group: customer });
  });
  console.log(`stored ${line}`);
}
