import { heartbeats } from '@paxakos/heartbeats';
import { network, sumNode } from './sum-node.ts';

const start = (id: string) =>
  sumNode(id)
    .with(heartbeats({ intervalMs: 200, leaderIntervalMs: 50 }))
    .start();
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

/** Resolves when c is cut off, or when it is connected again. */
const change = () =>
  new Promise<void>((resolve) => {
    const stop = c.heartbeats.onChange((isCutOff) => {
      console.log(isCutOff ? 'c is cut off' : 'c is back');
      stop();
      resolve();
    });
  });

await a.append({ id: '1', type: 'add', value: 1 });
for (const cutOrHeal of [() => network.cut('c'), () => network.heal()]) {
  const changed = change();
  cutOrHeal();
  await changed;
}
await Promise.all([a.stop(), b.stop(), c.stop()]);
