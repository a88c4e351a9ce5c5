// Goal: a node that starts on the directory of a stopped node frees its locks at once, unless their holders may still work (H26). Method:
// real directories. The locks last for an hour, so none of them expires.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { dataFolder } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { startNode } from '../../src/index.ts';

const optionsIn = (storage: string) =>
  ({
    id: 'a',
    members: [{ id: 'a' }],
    transport: 'memory:',
    storage,
    locks: { durationMs: 3_600_000 },
    logger: false,
  }) as const;

async function takeAfterRestart(t: ExecutionContext, storage: string): Promise<void> {
  const node = await startNode(optionsIn(storage));
  t.teardown(() => node.stop().then(() => {}));
  await node.locks.using('x', () => {}, { waitMs: 0 });
}

test.serial('H26: a restart does not free the lock of a holder that goes on after the stop', async (t) => {
  const storage = dataFolder(t);
  const node = await startNode(optionsIn(storage));
  await node.locks.take('x', { graceMs: 10 });
  await node.stop();
  await t.throwsAsync(takeAfterRestart(t, storage), { code: 'PAXAKOS_LEASE_TIMEOUT' });
});

test.serial('a restart frees the lock of a holder that has finished during the stop', async (t) => {
  const storage = dataFolder(t);
  const node = await startNode(optionsIn(storage));
  const lock = await node.locks.take('x');
  lock.signal.onabort = () => void lock.release();
  await node.stop();
  await t.notThrowsAsync(takeAfterRestart(t, storage));
});

test.serial('a restart frees the lock of an unfinished holder whose process has exited', async (t) => {
  const storage = dataFolder(t);
  const program = `
    import { startNode } from ${JSON.stringify(new URL('../../src/index.js', import.meta.url))};
    const node = await startNode(${JSON.stringify(optionsIn(storage))});
    await node.locks.take('x', { graceMs: 10 });
    await node.stop();`;
  await promisify(execFile)(process.execPath, ['--input-type=module', '--eval', program]);
  await t.notThrowsAsync(takeAfterRestart(t, storage));
});
