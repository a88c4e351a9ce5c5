// Goal: the store works under Keyv 6 as it does under Keyv 5. Method: the real library, on the newer Node.js that it needs.
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { dataFolder, execute } from '@paxakos/testing';
import test from 'ava';
import { ensureNode } from '../../bootstrap.mjs';

const program = fileURLToPath(new URL('programs/keyv-user.mjs', import.meta.url));

test('Keyv 6: clear and iterator stay in their namespace, and released values stay readable', async (t) => {
  const node = join(await ensureNode('24.23.0'), 'node');
  const { stdout, stderr } = await execute(node, [program, join(dataFolder(t), 'data')]);
  t.is(stdout.trimEnd().split('\n').length, 6);
  t.regex(stderr, /call keyvStore\(map\) for each Keyv/);
});
