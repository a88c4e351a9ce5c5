import { catchUp } from '@paxakos/catch-up';
import { volatileStorage } from '@paxakos/core/memory';
import { network, sumNode } from './sum-node.ts';

const start = (id: string) =>
  sumNode(id, {
    // The nodes retain almost nothing for peers that fall behind, so node c will need a snapshot.
    storage: volatileStorage({ retain: 0 }),
    snapshotEveryBytes: 1_024,
    tuning: { recentBytesMax: 1 },
  })
    .with(catchUp())
    .start();
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);
await a.append({ id: '0', type: 'add', value: 0 });

network.cut('c');
for (let id = 1; id <= 100; id += 1) await (await a.append({ id: String(id), type: 'add', value: 1 })).applied();

c.on('stranded', ({ round }) => console.log(`the other nodes no longer have round ${round}`));
c.on('install', ({ round }) => console.log(`c has a snapshot of round ${round}`));
network.heal();
while (c.round < a.round) await new Promise((resolve) => setTimeout(resolve, 10));

console.log(`c reads ${await c.read((sum) => sum.value, { consistency: 'stale' })}`);
await Promise.all([a.stop(), b.stop(), c.stop()]);
