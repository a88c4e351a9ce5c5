import { DivergedError, verify } from '@paxakos/verify';
import { sumNode } from './sum-node.ts';

const start = (id: string) =>
  sumNode(id)
    .with(verify({ everyRounds: 10 }))
    .start();
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);
const appendTo = async (round: number) => {
  for (let id = a.round + 1; id <= round; id += 1)
    await (await a.append({ id: String(id), type: 'add', value: 1 })).applied();
};

c.on('eject', ({ reason }) => {
  if (reason instanceof DivergedError) console.log(`c went wrong in one of the rounds ${reason.from} to ${reason.to}`);
});

await appendTo(12);
while (c.verify.lastConfirmed !== 10) await new Promise((resolve) => setTimeout(resolve, 10));
await c.read((sum) => (sum.value += 1), { consistency: 'stale' }); // simulates damaged memory
await appendTo(20);
while (c.status !== 'disoriented') await new Promise((resolve) => setTimeout(resolve, 10));
await c.installSnapshot(await a.takeSnapshot()); // @paxakos/catch-up does this automatically

console.log(`a majority confirms c's state: ${await c.verify.confirms()}`);
console.log(`c reads ${await c.read((sum) => sum.value, { consistency: 'stale' })}`);
await Promise.all([a.stop(), b.stop(), c.stop()]);
