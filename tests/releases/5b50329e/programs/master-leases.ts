import { setTimeout as sleep } from 'node:timers/promises';
import { masterLeases } from '@paxakos/master-leases';
import { network, sumNode } from './sum-node.ts';

const start = (id: string) =>
  sumNode(id)
    .with(masterLeases({ leaseMs: 2_000 }))
    .start();
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

await a.append({ id: '1', type: 'add', value: 1 });
// Each heartbeat renews the leases. After the second one, the leader knows that the clocks run at the same rate.
while (a.masterLeases.strictForMs === 0) {
  await sleep(150);
  await a.masterLeases.renew();
}

network.cut('a'); // so a cannot ask any other node
const sum = await a.read((state) => state.value, { consistency: 'lease' });
console.log(`a reads ${sum} from memory`);
const refused = await b.read((state) => state.value, { consistency: 'lease' }).catch((error) => error.code);
console.log(`b: ${refused}`);
network.heal();
await Promise.all([a.stop(), b.stop(), c.stop()]);
