// Goal: every sample that runs until it is stopped exits cleanly on SIGTERM. Method: run one node of each sample without its peers. It
// signals itself as soon as it listens for signals, which is before its node has started, or later, when it waits for a majority.
import { execFile } from 'node:child_process';
import { basename } from 'node:path';
import { livenessMs, withoutSlowness } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { fewAtOnce } from './few-at-once.ts';
import { programOf } from './program-cluster.ts';
import { UserFolder } from './user-folder.ts';

fewAtOnce(2);

/** Returns a module that sends SIGTERM twice, `delayMs` after the sample has added its listener. Until then, the signal is fatal. */
const signaller = (delayMs: number): string => `
  const raise = () => process.kill(process.pid, 'SIGTERM');
  process.on('newListener', (name) => name === 'SIGTERM' && setTimeout(() => (raise(), setTimeout(raise, 5).unref()), ${delayMs}));`;

async function run(t: ExecutionContext, sample: string, delayMs: number): Promise<object> {
  const folder = await new UserFolder(t).save(sample);
  const name = basename(sample);
  const isProgram = name !== sample;
  // As a replica, a program would be a whole cluster, and never wait for a majority.
  if (isProgram) folder.write(`${name}.js`, programOf(name));
  folder.write('signaller.js', signaller(delayMs));
  const args = isProgram ? ['a', `tcp+unix://${folder.path}`, 'data', '10000'] : [];
  const options = { cwd: folder.path, timeout: livenessMs, killSignal: 'SIGKILL' } as const;
  return await new Promise((resolve) => {
    execFile(process.execPath, ['--import=./signaller.js', `${name}.js`, ...args], options, (error, _, stderr) =>
      resolve({ end: error?.signal ?? error?.code ?? 0, stderr: withoutSlowness(stderr) }),
    );
  });
}

for (const sample of ['job', 'stock', 'programs/lock', 'programs/consumer', 'programs/config'])
  test(`H99: the sample ${sample} exits cleanly on SIGTERM, during its start and without a majority`, async (t) => {
    for (const end of await Promise.all([run(t, sample, 0), run(t, sample, 800)]))
      t.deepEqual(end, { end: 0, stderr: '' });
  });
