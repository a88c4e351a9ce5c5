// Goal: the packed packages work over every bus. Method: run the conformance suites in a folder that contains only these packages.
import { copyFileSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { natsServer, redisServer } from '@paxakos/servers';
import test from 'ava';
import { root } from '../../bootstrap.mjs';
import { packPackages } from '../pack-packages.mjs';
import { succeeds } from '../workspace.mjs';

const scratch = mkdtempSync(join(tmpdir(), 'paxakos-suites-'));
const consumer = join(scratch, 'consumer');
const script = join(consumer, 'packed-suites.mjs');

test.before('every public package can be packed', async (t) => {
  await packPackages(t, { consumer });
  copyFileSync(join(root, 'scripts/test/faults/packed-suites.mjs'), script);
});

test.after.always('clean up', () => rmSync(scratch, { recursive: true, force: true }));

const servers = { memory: undefined, tcp: undefined, zmq: undefined, nats: natsServer, redis: redisServer };

for (const [bus, start] of Object.entries(servers)) {
  test.serial(
    `the conformance suites pass with the packed packages over ${bus}, with plain and authenticated frames, and leave nothing open`,
    async (t) => {
      const server = await start?.();
      try {
        const args = server === undefined ? [script, bus] : [script, bus, server.url];
        const output = await succeeds(t, process.execPath, args, { cwd: consumer });
        t.regex(output, /^bare: [4-9]\d cases passed\nsealed: [4-9]\d cases passed\n$/);
      } finally {
        await server?.[Symbol.asyncDispose]();
      }
    },
  );
}
