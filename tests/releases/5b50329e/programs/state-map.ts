import { applyWith, createNode, type LogEntry, type State, StateMap } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';

interface Item {
  readonly name: string;
  readonly count: number;
}

type Op = LogEntry<'put', { item: Item }> | LogEntry<'take', { name: string }, boolean>;

class Stock implements State<Op, { items: StateMap<Item> }> {
  items: StateMap<Item>;
  constructor(items?: StateMap<Item>) {
    this.items = new StateMap(items);
  }
  apply = applyWith<Op>({
    put: ({ item }) => void this.items.set(item.name, item),
    take: ({ name }) => {
      const item = this.items.get(name);
      if (item === undefined || item.count === 0) return false;
      this.items.set(name, { ...item, count: item.count - 1 });
      return true;
    },
  });
  freeze = () => ({ items: this.items.freeze() });
}

const node = await createNode({
  id: 'a',
  members: [{ id: 'a' }],
  state: { create: () => new Stock(), thaw: ({ items }) => new Stock(items) },
  transport: memoryNetwork().transport('a'),
}).start();

await node.append({ id: '1', type: 'put', item: { name: 'lamp', count: 2 } });
const commit = await node.append({ id: '2', type: 'take', name: 'lamp' });
console.log(`taken: ${await commit.applied()}`);
console.log(`left: ${await node.read(({ items }) => items.get('lamp')?.count, { consistency: 'stale' })}`);

const snapshot = await node.takeSnapshot();
console.log(`a snapshot of round ${snapshot.round}`);
await node.stop();
