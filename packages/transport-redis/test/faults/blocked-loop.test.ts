// Goal: a block of the event loop does not make `open` blame a healthy server. Method: a real server, and a clock that jumps.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { redisServer } from '@paxakos/servers';
import { fakeBlocks } from '@paxakos/testing';
import test from 'ava';
import { livenessMs, openNode } from '../open-node.ts';

const block = fakeBlocks();

for (const [limit, blockMs] of [
  ['openMsMax', livenessMs * 2],
  ['the time for the password', 11_000],
] as const)
  test.serial(`open: succeeds if a block outlasts ${limit}`, async (t) => {
    const server = await redisServer({ args: ['--requirepass', 'secret'] });
    t.teardown(() => server[Symbol.asyncDispose]());
    const blocks = [blockMs];
    const password = async (): Promise<string> => {
      await nextTurn();
      block(blocks.pop() ?? 0);
      return 'secret';
    };
    await t.notThrowsAsync(openNode(t, 'a', { url: server.url, password }));
  });
