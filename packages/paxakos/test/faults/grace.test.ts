// Goal: a job that takes a lock after SIGTERM finishes during its grace, and the next process does not repeat its date. Method: run a
// replica twice on one directory, as real processes.
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { dataFolder, withoutSlowness } from '@paxakos/testing';
import test from 'ava';

const program = `
import { startReplica } from 'paxakos';
const [storage, date] = process.argv.slice(1);
const replica = await startReplica({ storage, schedules: true, stopOnSignals: true, locks: { durationMs: 120_000 } });
// A watch ends when the stop begins.
const stopping = (async () => { for await (const _ of replica.locks.watch('none')); })();
async function job() {
  process.kill(process.pid, 'SIGTERM');
  await stopping;
  await replica.locks.using('inner', () => console.log('has the lock'));
}
await replica.schedules.run('report', new Date(date), job, { graceMs: 60_000 });
if (replica.status !== 'stopped') console.log((await replica.schedules.history('report')).map((run) => run.outcome).join());
await replica.stop();
`;

test('grace: the job of a replica takes a lock after SIGTERM, and its success outlasts the restart', async (t) => {
  const args = ['--input-type=module', '--eval', program, dataFolder(t), new Date().toISOString()];
  for (const expected of ['has the lock\n', 'succeeded\n']) {
    const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { timeout: 60_000 });
    t.is(stdout, expected);
    t.is(withoutSlowness(stderr), '');
  }
});
