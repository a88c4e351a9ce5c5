// Goal: with --data, each command reaches the replicas of a directory, whose program has no port, token or option for that. Method: run the
// program beside replicas of this process.
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { PassThrough } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { dataFolder, isVerifying, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { type ReplicaOptions, startReplica } from 'paxakos';
import { DemoRun } from '../demo-run.ts';
import { ran } from '../run-command.ts';

async function start(t: ExecutionContext, storage: string, options: Partial<ReplicaOptions> = {}) {
  const replica = await startReplica({ storage, logger: false, ...options, schedules: true, maps: { config: true } });
  t.teardown(() => replica.stop());
  return replica;
}

test('--data: the commands work on a path that is too long for a socket, and follow the host', async (t) => {
  const folder = dataFolder(t);
  const data = join(folder, 'long-'.repeat(25), 'data');
  const first = await start(t, data);
  const second = await start(t, data);
  // Variables for another cluster must not get in the way.
  const env = { PAXAKOS_URL: 'http://127.0.0.1:1', PAXAKOS_TOKEN: 'other' };
  const cli = (...args: string[]) => ran(t, [...args, '--data', data], { env });
  void second.schedules.run('report', '0 3 * * *', () => {});
  while ((await second.schedules.list()).length === 0) await sleep(10);

  const { out } = await cli('status');
  t.regex(out, /^ID +ROLE.*\na +leader/);
  t.regex(
    out,
    new RegExp(`\nPID +MEMBER +ROLE +RELEASE.*\n${process.pid} +a +host +\\d+\\.\\d+.*\n\nrunning on one machine`),
  );
  t.like(JSON.parse((await cli('status', '--json')).out), {
    members: [{ processes: [{ pid: process.pid, role: 'host' }] }],
  });
  t.like(await cli('status', '--can-stop', 'a'), { code: 1 });
  t.like(await cli('schedules', 'pause', 'report'), { code: 0 });
  t.like(await second.schedules.list(), [{ isPaused: true }]);
  t.like(await cli('map', 'set', 'config', 'limit', '10'), { code: 0 });
  t.like(await cli('backup', join(folder, 'backup')), { code: 0 });
  t.true(existsSync(join(folder, 'backup')));

  const input = new PassThrough();
  const args = ['locks', 'run', 'deploy', '--data', data, '--ttl', '60s', '--', 'sh', '-c', 'echo held; read line'];
  const run = new DemoRun(t, args, { input: () => input });
  await until('the command runs', () => run.out !== '');
  await first.stop();
  t.like(await cli('map', 'get', 'config', 'limit'), { code: 0, out: '10\n' });
  t.is((await second.locks.holdersOf('deploy')).length, 1);
  input.end('\n');
  t.is(await run.ended(), 0);

  await second.stop();
  t.false(existsSync(join(data, 'replicas/admin.sock')));
  const { code, err } = await cli('map', 'watch', 'config');
  t.is(code, 3);
  t.regex(err, /no process hosts the member\): start a replica/);
});

test('--data: needs no token although the port does', async (t) => {
  const data = dataFolder(t);
  const { admin } = await start(t, data, { admin: { port: 0, token: 'secret', basePath: '/ops' } });
  t.like(await ran(t, ['map', 'set', 'config', 'a', '1', '--data', data]), { code: 0 });
  t.like(await ran(t, ['map', 'set', 'config', 'a', '2', '--url', `${admin.url}`]), { code: 4 });
});

test('--data: each mistake names its remedy', async (t) => {
  const folder = dataFolder(t);
  mkdirSync(join(folder, 'other'));
  await start(t, join(folder, 'closed'), { flags: { admin: false } });
  const errorOf = async (name: string, ...args: string[]) =>
    (await ran(t, ['locks', 'list', '--data', join(folder, name), ...args])).err;
  t.regex(await errorOf('missing'), /which does not exist: name the storage/);
  t.regex(await errorOf('other'), /other contains no log: name the directory of one node/);
  t.regex(await errorOf('closed', '--url', 'http://127.0.0.1:1'), /--url and --data are both set/);
  t.regex(await errorOf('closed'), new RegExp(`process ${process.pid} on .* takes no commands.* the flag admin on`));
  t.false(existsSync(join(folder, 'missing')));
});

test('--data: ready --wait waits for the first replica of a directory', async (t) => {
  const data = join(dataFolder(t), 'new');
  t.like(await ran(t, ['ready', '--wait', '100ms', '--data', data]), { code: 2 });
  const run = new DemoRun(t, ['ready', '--wait', '2m', '--data', data]);
  await run.says(/waiting for a replica to use/);
  await start(t, data);
  t.is(await run.ended(), 0);
});

if (isVerifying)
  test('--data: replicas without a bus refuse a further member, and so can start again', async (t) => {
    const data = dataFolder(t);
    const first = await start(t, data);
    const { code, err } = await ran(t, ['members', 'add', 'b', '--data', data]);
    t.is(code, 6);
    t.regex(err, /have no bus .*restart all of them with .*transport/);
    await first.stop();
    t.true((await start(t, data)).isHost);
  });

if (isVerifying)
  test('--data: reaches the other machines through their members', async (t) => {
    const folder = dataFolder(t);
    const members = ['a', 'b', 'c'];
    const transport = `tcp+unix://${folder}`;
    await Promise.all(members.map((id) => start(t, join(folder, id), { id, members, transport })));
    const cli = (...args: string[]) => ran(t, [...args, '--data', join(folder, 'a'), '--timeout', '60s']);
    t.like(await cli('ready', '--wait', '1m'), { code: 0 });
    for (const to of ['b', 'c'])
      t.like(JSON.parse((await cli('leader', 'transfer', to, '--json')).out), { leader: to });
  });
