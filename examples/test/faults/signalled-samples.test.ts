// Goal: every sample that runs until it is stopped exits cleanly on SIGTERM. Method: run one node of each sample without its peers. It
// signals itself as soon as it listens for signals, which is before its node has started, or later, when it waits for a majority.
import { basename } from 'node:path';
import { execute, withoutSlowness, withoutWaits } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { fewAtOnce } from './few-at-once.ts';
import { programOf } from './program-cluster.ts';
import { UserFolder } from './user-folder.ts';

fewAtOnce(2);

/** Returns a module that sends SIGTERM twice, `delayMs` after the sample has added its listener. Until then, the signal is fatal. */
const signaller = (delayMs: number): string => `
  const raise = () => process.kill(process.pid, 'SIGTERM');
  process.on('newListener', (name) => name === 'SIGTERM' && setTimeout(() => (raise(), setTimeout(raise, 5).unref()), ${delayMs}));`;

/** Resolves to the errors that the sample prints. Rejects unless it ends with the code 0. */
async function run(t: ExecutionContext, sample: string, delayMs: number): Promise<string> {
  const folder = await new UserFolder(t).save(sample);
  const name = basename(sample);
  const isProgram = name !== sample;
  // As a replica, a program would be a whole cluster, and never wait for a majority.
  if (isProgram) folder.write(`${name}.js`, programOf(name));
  folder.write('signaller.js', signaller(delayMs));
  const args = isProgram ? ['a', `tcp+unix://${folder.path}`, 'data', '10000'] : [];
  const { stderr } = await execute(process.execPath, ['--import=./signaller.js', `${name}.js`, ...args], {
    cwd: folder.path,
  });
  // The peers never start. A process that is slow to reach its signal lives long enough to say so.
  return withoutWaits(withoutSlowness(stderr));
}

for (const sample of ['job', 'stock', 'programs/lock', 'programs/consumer', 'programs/config'])
  test(`H99: the sample ${sample} exits cleanly on SIGTERM, during its start and without a majority`, async (t) => {
    t.deepEqual(await Promise.all([run(t, sample, 0), run(t, sample, 800)]), ['', '']);
  });
