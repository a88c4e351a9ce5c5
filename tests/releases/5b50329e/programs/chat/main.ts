// A terminal chat without a server. Everybody sees the same messages in the same order, as long as two of the three processes run.
import { createInterface } from 'node:readline';
import { indefinitely, isPaxakosError, type RetryPolicy, startNode } from 'paxakos';
import { clusterOptions } from '../launch/cluster-options.ts';
import { History, type Message, said } from './history.ts';

const node = await startNode({
  ...clusterOptions('chat'),
  state: { create: () => new History(), thaw: (messages: readonly Message[]) => new History(messages) },
  schemas: { say: said },
  stopOnSignals: true,
});

// The messages come from the state, not from the entries: a node that was away for long gets a snapshot instead of entries.
let shown = 0;
function showNews(history: History): void {
  for (const { number, author, text } of history.after(shown)) {
    console.log(`#${number} ${author}: ${text}`);
    shown = number;
  }
}
// A read fails while the node has no state. The next event shows what it would have shown.
const refresh = (): void => void node.read(showNews, { consistency: 'stale' }).catch(() => {});
node.on('apply', refresh);
node.on('install', refresh);
refresh();

// A line waits as long as it takes: for a majority, and at the first start also for all founders.
const patient = indefinitely();
const retry: RetryPolicy = (attempt) => (attempt.error.code === 'PAXAKOS_UNFOUNDED' ? 0 : patient(attempt));

for await (const text of createInterface(process.stdin)) {
  try {
    await node.append({ id: crypto.randomUUID(), type: 'say', author: node.id, text }, { retry });
  } catch (error) {
    if (!isPaxakosError(error)) throw error;
    const isInDoubt = 'effect' in error && error.effect === 'unknown';
    console.log(`${isInDoubt ? 'may still arrive' : 'not sent'}: ${error.message}`);
  }
}
await node.stop();
