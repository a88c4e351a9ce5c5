// Goal: a loop without `await` cannot exhaust the heap (H132). Method: a process with a heap of 512 MB makes 200,000 calls of one kind in one
// turn of the event loop. Each call must succeed or be refused, and one more call must succeed afterwards.
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { cases, dataFolder } from '@paxakos/testing';
import test from 'ava';
import { type FloodName, floodCalls, floods } from '../heavy/floods.ts';

const program = fileURLToPath(new URL('../heavy/flood-process.js', import.meta.url));
const always: FloodName[] = ['locks', 'transactions', 'appends'];

for (const entrance of ['startReplica', 'startNode'])
  for (const name of new Set(cases(always, Object.keys(floods) as FloodName[])))
    test.serial(`H132: ${entrance}: 200,000 ${name} at once fit into a heap of 512 MB`, async (t) => {
      const args = ['--max-old-space-size=512', program, entrance, name, dataFolder(t)];
      const { stdout } = await promisify(execFile)(process.execPath, args);
      const { ok = 0, ...failed } = JSON.parse(stdout);
      t.deepEqual(
        failed,
        name === 'gets' && entrance === 'startReplica' ? {} : { PAXAKOS_OVERLOADED: floodCalls - ok },
      );
      t.true(ok >= 16_384, stdout);
    });
