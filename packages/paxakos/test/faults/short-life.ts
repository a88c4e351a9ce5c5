// One life of a sole member: prints the totals that it has found, writes 12 MB, and is killed. The arguments are the entrance and the directory.
import { randomUUID } from 'node:crypto';
import { writeSync } from 'node:fs';
import { createNode } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { fsStorage } from '@paxakos/storage-fs';
import { startNode, startReplica } from '../../src/index.ts';
import { keys, type Tally, talliesFactory } from '../tallies.ts';

const [entrance, storage = ''] = process.argv.slice(2);
const padding = 'x'.repeat(20_000);
const consistency = 'linearizable';
const tally = (index: number): Tally => ({ id: randomUUID(), type: 'tally', key: keys - 1 - (index % 100), padding });

async function enter(): Promise<{ readonly found: object; readonly write: (index: number) => Promise<unknown> }> {
  if (entrance === 'startReplica') {
    const { maps } = await startReplica<{ m: string; n: number }>({
      storage,
      maps: { m: true, n: true },
      logger: false,
    });
    const entries = (await maps.n.get('writes'))?.value ?? 0;
    const write = (index: number) => Promise.all([maps.m.set(`${index % 10}`, padding), maps.n.increment('writes')]);
    return { found: { entries, sum: entries }, write };
  }
  const options = { id: 'a', members: ['a'], state: talliesFactory, transport: memoryNetwork().transport('a') };
  if (entrance === 'startNode with locks') {
    const node = await startNode({ ...options, storage, locks: true, logger: false });
    await node.locks.using(randomUUID(), async () => {});
    return {
      found: await node.read(({ own }) => own.totals(), { consistency }),
      write: (index) => node.append(tally(index)),
    };
  }
  const node =
    entrance === 'startNode'
      ? await startNode({ ...options, storage, logger: false })
      : await createNode({ ...options, storage: fsStorage({ directory: storage }) }).start();
  return {
    found: await node.read((state) => state.totals(), { consistency }),
    write: (index) => node.append(tally(index)),
  };
}

const { found, write } = await enter();
writeSync(1, JSON.stringify(found));
let written = 0;
const loop = async (): Promise<void> => {
  while (written < 600) await write(written++);
};
await Promise.all(Array.from({ length: 8 }, loop));
process.kill(process.pid, 'SIGKILL');
