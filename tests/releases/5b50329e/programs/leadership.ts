import { leadership } from '@paxakos/leadership';
import { sumNode } from './sum-node.ts';

const start = (id: string) =>
  sumNode(id)
    .with(leadership({ stepMs: 10_000 }))
    .start();
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

await a.append({ id: '1', type: 'add', value: 1 });
console.log(`${await a.leadership.transfer('b')} leads now`);
await Promise.all([a.stop(), b.stop(), c.stop()]);
