// Goal: the member's thread bounds its garbage, but not its data. Method: queries make garbage on that thread, and count what is not freed yet.
import { once } from 'node:events';
import { setFlagsFromString } from 'node:v8';
import { type ResourceLimits, Worker } from 'node:worker_threads';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { startReplica } from '../../src/index.ts';
import type { member } from '../littering-member.ts';

// By itself, V8 chooses this factor by the speed of the program.
setFlagsFromString('--heap-growing-percent=300');

const options = { member: new URL('../littering-member.js', import.meta.url), logger: false } as const;

test.serial('thread: frees dead buffers long before V8 would', async (t) => {
  await using replica = await startReplica<typeof member>({ ...options, storage: dataFolder(t) });
  const counts: number[] = [];
  while (counts.length < 100) counts.push(await replica.query('litter'));
  t.log(`at most ${Math.max(...counts)} MiB`);
  t.true(Math.max(...counts) < 36, counts.join());
});

test.serial('thread: has a small young generation, and the old generation of any other thread', async (t) => {
  await using replica = await startReplica<typeof member>({ ...options, storage: dataFolder(t) });
  const program =
    "const { parentPort, resourceLimits } = require('node:worker_threads'); parentPort.postMessage(resourceLimits);";
  const [usual] = (await once(new Worker(program, { eval: true }), 'message')) as [ResourceLimits];
  const { maxOldGenerationSizeMb } = usual;
  t.like(await replica.query('limits'), { maxYoungGenerationSizeMb: 12, maxOldGenerationSizeMb });
});
