import { ensureLeadership } from '@paxakos/ensure-leadership';
import { sumNode } from './sum-node.ts';

const start = (id: string) =>
  sumNode(id)
    .with(ensureLeadership({ intervalMs: 100 }))
    .start();
const nodes = await Promise.all(['a', 'b', 'c'].map(start));

/** Resolves to the node that leads next. */
const nextLeader = () =>
  new Promise<(typeof nodes)[number]>((resolve) => {
    for (const node of nodes) node.on('statusChange', ({ to }) => to === 'leading' && resolve(node));
  });

// No client appends anything, but one node leads. After this node has stopped, another one leads.
const first = nodes.find(({ status }) => status === 'leading') ?? (await nextLeader());
const following = nextLeader();
await first.stop();
const second = await following;
console.log(`two leaders, one after the other: ${first !== second}`);
await Promise.all(nodes.map((node) => node.stop()));
