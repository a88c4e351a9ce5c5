import { trackLeadership } from '@paxakos/track-leadership';
import { sumNode } from './sum-node.ts';

const start = (id: string) => sumNode(id).with(trackLeadership()).start();
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

const { strict } = c.trackLeadership;
const stop = strict.onChange(({ leader }) => console.log(`the leader, as seen by c: ${leader ?? 'unknown'}`));

await a.append({ id: '1', type: 'add', value: 1 });
await (await b.append({ id: '2', type: 'add', value: 2 })).applied();

for (const { leader, from, to } of b.trackLeadership.strict.ranges)
  console.log(`${leader} leads ${from} to ${to ?? '…'}`);
stop();
await Promise.all([a.stop(), b.stop(), c.stop()]);
