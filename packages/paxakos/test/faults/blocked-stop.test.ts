// Goal: a stop succeeds although the event loop is blocked for longer than `persistMsMax`. Method: real directories, and a real block. The
// disk has the default time after it, as in any other test.
import { fsStorage } from '@paxakos/storage-fs';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { startNode, startReplica } from '../../src/index.ts';

const common = { maps: { config: true }, logger: false } as const;
const block = (): void => void Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 6_000);

test.serial('startNode: stop resolves after a block of 6 s, and has stored everything', async (t) => {
  const directory = dataFolder(t);
  const start = () =>
    startNode({
      ...common,
      id: 'a',
      members: ['a'],
      transport: 'memory:blocked-stop',
      storage: fsStorage({ directory }),
    });
  const node = await start();
  await node.maps.config.set('k', 1);
  const stopped = node.stop();
  // No write ends between microtasks, so the block begins while the stop waits for the disk.
  for (let turn = 0; turn < 1_000; turn += 1) await Promise.resolve();
  block();
  await stopped;
  const again = await start();
  t.teardown(async () => void (await again.stop()));
  t.like(await again.maps.config.get('k'), { value: 1 });
});

test.serial('startReplica: stop resolves after a block of 6 s, and has freed the locks', async (t) => {
  const options = { ...common, storage: dataFolder(t), locks: { durationMs: 60_000 } };
  const replica = await startReplica(options);
  const lock = await replica.locks.take('x');
  lock.signal.onabort = () => void lock.release();
  const stopped = replica.stop();
  for (let turn = 0; turn < 1_000; turn += 1) await Promise.resolve();
  block();
  await stopped;
  const again = await startReplica(options);
  t.teardown(() => again.stop());
  t.deepEqual(await again.locks.holdersOf('x'), []);
});
