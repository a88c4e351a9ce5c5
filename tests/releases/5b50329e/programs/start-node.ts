import { applyWith, type LogEntry, type State, startNode } from 'paxakos';

type Op = LogEntry<'add', { value: number }, number>;

class Sum implements State<Op, number> {
  value: number;
  constructor(value = 0) {
    this.value = value;
  }
  apply = applyWith<Op>({ add: ({ value }) => (this.value += value) });
  freeze = () => this.value;
}

const start = (id: string) =>
  startNode({
    id,
    members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
    state: { create: () => new Sum(), thaw: (value) => new Sum(value) },
    transport: process.env['PAXAKOS_BUS'] ?? 'memory:features',
    storage: false, // forgets everything at the end; in production, pass a directory such as `data/${id}`
    features: {
      ensureLeadership: { intervalMs: 300 }, // replaces a dead leader sooner; default 500
      verify: { digest: (sum) => `${sum.value}` },
      masterLeases: true,
      autofill: false, // its package is not loaded
    },
  });
// Here, all three nodes run in one process. In production, each node has its own process.
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

// Each node accepts appends, and sends them to the leader.
for (const node of [a, b, c]) await node.append({ id: crypto.randomUUID(), type: 'add', value: 2 });
const commit = await b.append({ id: crypto.randomUUID(), type: 'add', value: 1 });
console.log(`the sum is ${await commit.applied()}; ${b.trackLeadership.lax.leader} leads`);
await Promise.all([a.stop(), b.stop(), c.stop()]);
