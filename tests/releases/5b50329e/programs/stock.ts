import { once } from 'node:events';
import { start } from 'node:repl';
import { catchUp } from '@paxakos/catch-up';
import { applyWith, createNode, type LogEntry, type State } from '@paxakos/core';
import { fsStorage } from '@paxakos/storage-fs';
import { tcpTransport } from '@paxakos/transport-tcp';

// The entries of the log. Each entry has a type, fields, and an outcome that the appender receives.
type Op =
  LogEntry<'put', { item: string; count: number }, number> | LogEntry<'take', { item: string; count: number }, boolean>;

// The state is the same on every node, because every node applies the same entries in the same order.
class Stock implements State<Op, Record<string, number>> {
  readonly #counts: Map<string, number>;

  constructor(counts: Record<string, number> = {}) {
    this.#counts = new Map(Object.entries(counts));
  }

  readonly apply = applyWith<Op>({
    put: ({ item, count }) => this.#change(item, count),
    take: ({ item, count }) => (this.#counts.get(item) ?? 0) >= count && this.#change(item, -count) >= 0,
  });

  #change(item: string, by: number): number {
    const count = (this.#counts.get(item) ?? 0) + by;
    this.#counts.set(item, count);
    return count;
  }

  freeze = () => Object.fromEntries(this.#counts);
}

// The listener exists before the node starts, so that no signal is lost.
const terminated = new Promise((resolve) => process.on('SIGTERM', resolve));

const [id = 'a', port = '7101'] = process.argv.slice(2);
const node = await createNode({
  id,
  address: `tcp://127.0.0.1:${port}`,
  // These three nodes are the founders of the cluster. `node.members` can add and remove nodes later.
  members: [
    { id: 'a', address: 'tcp://127.0.0.1:7101' },
    { id: 'b', address: 'tcp://127.0.0.1:7102' },
    { id: 'c', address: 'tcp://127.0.0.1:7103' },
  ],
  state: { create: () => new Stock(), thaw: (counts) => new Stock(counts) },
  transport: tcpTransport({}),
  storage: fsStorage({ directory: `stock-data/${id}` }),
})
  // Sends a snapshot to a node that is new, or that has missed more than the others retain.
  .with(catchUp())
  .start();

node.on('apply', ({ round, entry, outcome }) => entry && console.log(round, entry.type, outcome));

// Any node may append. The entry is committed when a majority has it on disk.
async function put(item: string, count: number) {
  const commit = await node.append({ id: crypto.randomUUID(), type: 'put', item, count });
  return await commit.applied();
}

// A prompt at which you can call `put`. Ctrl-D or SIGTERM stops the node.
const prompt = start(`${id}> `);
Object.assign(prompt.context, { node, put });
await Promise.race([once(prompt, 'exit'), terminated]);
await node.stop();
process.exit();
