import { applyWith, createNode, type LogEntry, type State } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { leadership } from '@paxakos/leadership';

type Op = LogEntry<'note', { text: string }>;

class Notes implements State<Op, string[]> {
  readonly texts: string[];
  constructor(texts: string[] = []) {
    this.texts = [...texts];
  }
  apply = applyWith<Op>({ note: ({ text }) => void this.texts.push(text) });
  freeze = () => [...this.texts];
}

const network = memoryNetwork();
const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const state = { create: () => new Notes(), thaw: (texts: string[]) => new Notes(texts) };
const start = (id: string) =>
  createNode({ id, members, state, transport: network.transport(id) })
    .with(leadership({ stepMs: 10_000 }))
    .start();
const [a, b, c] = await Promise.all([start('a'), start('b'), start('c')]);

await a.append({ id: '1', type: 'note', text: 'a leads' });
console.log(`${await a.leadership.transfer('b')} leads now`);
await Promise.all([a.stop(), b.stop(), c.stop()]);
