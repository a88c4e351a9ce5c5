import { applyWith, connectTransport, createNode, type LogEntry, type State } from 'paxakos';

type Op = LogEntry<'add', { value: number }, number>;

class Sum implements State<Op, number> {
  value: number;
  constructor(value = 0) {
    this.value = value;
  }
  apply = applyWith<Op>({ add: ({ value }) => (this.value += value) });
  freeze = () => this.value;
}

// The address of the bus, such as nats://…, redis://… or tcp://…. By default, it is a network within this process.
const bus = process.env['PAXAKOS_BUS'] ?? 'memory:';

const start = async (id: string) =>
  createNode({
    id,
    members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
    cluster: 'sums',
    state: { create: () => new Sum(), thaw: (value) => new Sum(value) },
    transport: await connectTransport(bus),
  }).start();
// Here, all three nodes run in one process. In production, each node has its own process.
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

const commit = await a.append({ id: crypto.randomUUID(), type: 'add', value: 2 });
console.log(`the sum is ${await commit.applied()}`);
await Promise.all([a.stop(), b.stop(), c.stop()]);
