import { applyWith, createNode, type LogEntry, type State } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';

type Op = LogEntry<'pay', { cents: number }, number>;

class Account implements State<Op, number> {
  cents: number;
  constructor(cents = 1_000) {
    this.cents = cents;
  }
  apply = applyWith<Op>({ pay: ({ cents }) => (this.cents -= cents) });
  freeze = () => this.cents;
}

const network = memoryNetwork();
const members = [{ id: 'a' }, { id: 'b' }];
const state = { create: () => new Account(), thaw: (cents: number) => new Account(cents) };
const start = (id: string) => createNode({ id, members, state, transport: network.transport(id) }).start();
const [a, b] = await Promise.all([start('a'), start('b')]);

const session = await a.session();
const ticket = session.next();
for (const node of [a, b]) {
  const commit = await node.append({ id: 'rent', type: 'pay', cents: 300 }, { session: ticket });
  console.log(`${node.id}: ${await commit.applied()} cents are left`); // 700 both times
}
session.acknowledge(ticket);
await Promise.all([a.stop(), b.stop()]);
