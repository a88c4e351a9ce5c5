import { applyWith, createNode, type LogEntry, type NodeBuilder, type NodeOptions, type State } from '@paxakos/core';
import { type MemoryNetwork, memoryNetwork } from '@paxakos/core/memory';

type Op = LogEntry<'add', { value: number }, number>;

export class Sum implements State<Op, number> {
  value: number;
  constructor(value = 0) {
    this.value = value;
  }
  apply: State<Op>['apply'] = applyWith<Op>({ add: ({ value }) => (this.value += value) });
  freeze = (): number => this.value;
}

// Three nodes in one process, as in a test. In production, each node has a real transport and durable storage.
export const network: MemoryNetwork = memoryNetwork();
export const sumNode = (id: string, options: Partial<NodeOptions<Sum>> = {}): NodeBuilder<Sum, object> =>
  createNode({
    id,
    members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }],
    state: { create: () => new Sum(), thaw: (value) => new Sum(value) },
    transport: network.transport(id),
    ...options,
  });
