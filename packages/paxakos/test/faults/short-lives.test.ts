// Goal: at each entrance, a sole member that is always killed counts no entry twice (H102), and its directory does not grow with its age
// (H103). Method: real processes, one after another on one directory.
import { execFile } from 'node:child_process';
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cases, dataFolder } from '@paxakos/testing';
import test from 'ava';

const program = fileURLToPath(new URL('./short-life.js', import.meta.url));

for (const entrance of cases(['startReplica'], ['createNode', 'startNode', 'startNode with locks']))
  test(`H102, H103: ${entrance}: after each kill -9, the state is right, and old log files go away`, async (t) => {
    const directory = dataFolder(t);
    for (let life = 0; life < 3; life += 1) {
      const { signal, stdout, stderr } = await new Promise<{ signal: unknown; stdout: string; stderr: string }>(
        (resolve) => {
          execFile(process.execPath, [program, entrance, directory], (error, out, err) =>
            resolve({ signal: error?.signal, stdout: out, stderr: err }),
          );
        },
      );
      t.is(signal, 'SIGKILL', stderr);
      t.deepEqual(JSON.parse(stdout), { entries: life * 600, sum: life * 600 });
    }
    const names = readdirSync(directory);
    t.true(
      names.some((name) => name.endsWith('.state')),
      names.join(),
    );
    t.is(statSync(join(directory, 'log-0000000000000001.seg')).size, 512, 'only its stub remains');
  });
