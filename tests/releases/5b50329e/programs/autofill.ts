import { autofill } from '@paxakos/autofill';
import { sumNode } from './sum-node.ts';

const start = (id: string) =>
  sumNode(id)
    .with(autofill({ delayMs: 50 }))
    .start();
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

await a.append({ id: '1', type: 'add', value: 1 });

// This entry is committed in round 100, but cannot be applied yet, because rounds 2 to 99 are still empty.
const commit = await a.append({ id: '2', type: 'add', value: 2 }, { round: { from: 100 } });
console.log(`committed in round ${commit.round}, applied up to ${a.round}`);
await commit.applied();
console.log(`${a.autofill.filled} rounds filled, applied up to ${a.round}`);
await Promise.all([a.stop(), b.stop(), c.stop()]);
