// A program of the signal test. It has two nodes, and drains in the way that its first argument names.
import { setTimeout as sleep } from 'node:timers/promises';
import { startNode } from 'paxakos';

const [way = '', signal = '', storage = ''] = process.argv.slice(2);
const raise = (): void => void process.kill(process.pid, signal);
const common = { id: 'a', members: ['a'], maps: { config: true } } as const;
const other = await startNode({ ...common, transport: 'memory:other', storage, stopOnSignals: true });

async function drain(): Promise<void> {
  raise();
  await sleep(50);
  for (const each of [node, other]) await each.maps.config.set('limit', 10);
  console.log('drains');
  if (way === 'fails') throw new Error('a bug');
}

function hang(limit: AbortSignal): Promise<void> {
  limit.addEventListener('abort', () => console.log('gives up'));
  return new Promise(() => {});
}

const stopOnSignals = way === 'hangs' ? { drain: hang, drainMs: 50 } : { drain, drainMs: 60_000 };
const waiting = { storage, storageWaitMs: Number.POSITIVE_INFINITY, logger: { warn: raise, error: raise } };
const node = await startNode({ ...common, transport: 'memory:', stopOnSignals, ...(way === 'waits' && waiting) });
node.on('statusChange', ({ to }) => to === 'stopped' && console.log('stops'));
raise();
await sleep(1e9);
