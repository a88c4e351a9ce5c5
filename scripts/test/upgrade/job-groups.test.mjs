// Goal: release 0.6 never breaks the order of a group in silence, as a member or as a handler (H121). Method: its replicas and those of the
// working tree share a directory.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { inTime, until } from '@paxakos/testing';
import test from 'ava';
import { root } from '../../bootstrap.mjs';
import { installRelease } from '../../releases/releases.mjs';

const [former, present] = ['old', 'new'].map((name) => mkdtempSync(join(tmpdir(), `paxakos-${name}-`)));

/** Answers calls of `schedules`. The first run of the job `a` fails. */
const program = `import { startReplica } from 'paxakos';
const { schedules } = await startReplica({ ...JSON.parse(process.argv[2]), schedules: true, logger: false, stopOnSignals: true });
const runs = [];
const job = ({ key }) => {
  if (runs.push(key) === 1 && key === 'a') throw new Error('it is down');
};
const own = { runs: () => runs.join(), handle: () => void schedules.handle('mail', job) };
process.on('message', async ([call, ...given]) => {
  const result = await Promise.resolve(own[call] ? own[call]() : schedules[call]('mail', ...given)).catch(({ code }) => code);
  process.send({ result });
});
process.send('ready');`;

test.before('install', () => {
  installRelease(join(root, 'tests/releases/aac1d530/packages.tar.br'), former);
  symlinkSync(join(root, 'examples/node_modules'), join(present, 'node_modules'));
  for (const folder of [former, present]) writeFileSync(join(folder, 'app.mjs'), program);
});
test.after.always('clean up', () => {
  for (const folder of [former, present]) rmSync(folder, { recursive: true, force: true });
});

async function start(t, folder, options) {
  const given = JSON.stringify({ storage: join(present, 'data'), ...options });
  const child = fork(join(folder, 'app.mjs'), [given], { execArgv: [] });
  const exited = once(child, 'exit');
  t.teardown(() => child.kill('SIGKILL') && exited);
  const answer = async () => (await inTime('an answer', once(child, 'message')))[0].result;
  await answer();
  return { call: (...message) => child.send(message) && answer(), stop: () => child.kill('SIGTERM') && exited };
}

test('H121: a member of aac1d530 refuses groups, and its handler neither gets nor retries their jobs', async (t) => {
  const group = { group: 'g' };
  const host = await start(t, former);
  const fresh = await start(t, present);
  for (const call of [
    ['plan', 'a', group],
    ['jobs', group],
  ])
    t.is(await fresh.call(...call), 'PAXAKOS_UPGRADE');
  await host.stop();
  const old = await start(t, former, { canHost: false });
  await old.call('handle');
  await until('the new format', async () => (await fresh.call('plan', 'a', group)) === undefined);
  await fresh.call('plan', 'b', group);
  for (const key of ['x', 'y']) {
    await fresh.call('plan', key);
    await until('a run of the old handler', async () => (await old.call('runs')).endsWith(key));
  }
  await fresh.call('handle');
  await until('the failure', async () => (await fresh.call('job', 'a')).state === 'failed');
  t.is(await old.call('retry', 'a'), 'PAXAKOS_INVALID');
  t.true(await fresh.call('retry', 'a'));
  await until('the end of the group', async () => (await fresh.call('jobs', group)).length === 0);
  t.deepEqual([await old.call('runs'), await fresh.call('runs')], ['x,y', 'a,a,b']);
});
