// Goal: however few file descriptors are left, the transport works again after the shortage, and its process can end (H126). Method: a child
// process under `ulimit -n` for each step and each number of free descriptors.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { cases } from '@paxakos/testing';
import test from 'ava';
import { livenessMs } from '../zmq-fixture.ts';

const script = fileURLToPath(new URL('../short-process.js', import.meta.url));

/** With `last` free descriptors, only the last socket of the step cannot be created on Linux. That socket reads the events. */
for (const [step, last] of [
  ['open', 8],
  ['openCurve', 9],
  ['connect', 2],
] as const) {
  const others = Array.from({ length: last + 4 }, (_, free) => free).filter((free) => free !== last);
  for (const free of cases([last], others))
    test.serial(`H126 ${step} with ${free} free descriptors leaves ZeroMQ working`, async (t) => {
      const command = ['-c', 'ulimit -n 256 && exec "$@"', 'sh', process.execPath, script, step, String(free)];
      const child = spawn('sh', command, { stdio: 'inherit', timeout: livenessMs, killSignal: 'SIGKILL' });
      t.deepEqual(await once(child, 'exit'), [0, null]);
    });
}
