// Goal: `startNode` explains a directory that is in use, and can wait for it. Method: several nodes on one real directory.
import { freePort } from '@paxakos/servers';
import { dataFolder, until } from '@paxakos/testing';
import test from 'ava';
import { startNode } from '../src/index.ts';

const sole = (storage: string) =>
  ({ id: 'a', members: ['a'], transport: `memory:${storage}`, storage, maps: { m: true } }) as const;

test('startNode: the error for a directory in use names this process, storageWaitMs and startReplica', async (t) => {
  const options = sole(dataFolder(t));
  const node = await startNode(options);
  const message = /which is this very process: .* use startReplica.* set storageWaitMs$/;
  for (const storageWaitMs of [0, 50])
    await t.throwsAsync(startNode({ ...options, storageWaitMs, logger: false }), {
      code: 'PAXAKOS_STORAGE_LOCKED',
      message,
    });
  await node.stop();
});

test('storageWaitMs: a node starts once the holder has stopped, with its data and its ports', async (t) => {
  const ports = { admin: { port: await freePort() }, transport: `tcp://a@127.0.0.1:${await freePort()}` };
  const options = { ...sole(dataFolder(t)), ...ports };
  const first = await startNode(options);
  const lines: string[] = [];
  const logger = { warn: (_: object, line: string) => void lines.push(line), error: () => {} };
  const starting = startNode({ ...options, logger, storageWaitMs: Number.POSITIVE_INFINITY });
  await until('the warning', () => lines.some((line) => line.includes('waits for its directory')));
  await first.maps.m.set('k', 1);
  await first.stop();
  const second = await starting;
  t.like(await second.maps.m.get('k'), { value: 1 });
  t.is((await fetch(`${second.admin.url}/livez`)).status, 200);
  await second.stop();
});

test('startNode: refuses a bad storageWaitMs, and a bad drain', async (t) => {
  const drain = () => {};
  const bad = [
    ...[-1, '5', Number.NaN, true].map((storageWaitMs) => ({ storageWaitMs })),
    { storageWaitMs: 5, storage: false },
    ...[drain, {}, { drain, drainMs: 0 }, { drain, ms: 5 }].map((stopOnSignals) => ({ stopOnSignals })),
  ];
  for (const each of bad) {
    const message = new RegExp(`^${Object.keys(each)[0]}`);
    await t.throwsAsync(startNode({ ...sole('unused'), ...(each as object) }), { code: 'PAXAKOS_INVALID', message });
  }
});
