import { delegation } from '@paxakos/delegation';
import { trackLeadership } from '@paxakos/track-leadership';
import { sumNode } from './sum-node.ts';

const start = (id: string) => sumNode(id).with(trackLeadership()).with(delegation()).start();
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

// After the first append, node a leads. Node b sends its append to node a, so node a continues to lead.
await (await a.append({ id: '1', type: 'add', value: 1 })).applied();
const commit = await b.append({ id: '2', type: 'add', value: 2 });
console.log(`the sum is ${await commit.applied()} after round ${commit.round}; a is ${a.status}`);

await Promise.all([a.stop(), b.stop(), c.stop()]);
