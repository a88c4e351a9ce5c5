// A node of the hand-over benchmark. It holds the lock from the request 'take' until the request 'release' or until SIGTERM.
import { startNode } from 'paxakos';

const [id = '', bus = '', storage = ''] = process.argv.slice(2);
const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
const node = await startNode({ id, members, transport: bus, storage, locks: true, stopOnSignals: true });
let release = (): void => {};

function hold({ signal }: { readonly signal: AbortSignal }): Promise<unknown> {
  process.send?.('holds');
  return new Promise((resolve) => {
    release = () => resolve(undefined);
    signal.addEventListener('abort', resolve);
  });
}

async function handle(request: unknown): Promise<void> {
  if (request === 'release') release();
  if (request === 'take') await node.locks.using('job', hold, { onPlace: () => process.send?.('waits') });
  if (request !== 'status') return;
  await node.locks.holdersOf('job');
  process.send?.(node.status);
}

process.on('disconnect', () => process.exit());
process.on('message', (request) => void handle(request));
process.send?.('runs');
