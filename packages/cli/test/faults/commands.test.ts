// Goal: each command does to a real cluster what the README says, and answers by its exit code. Method: run the program against `dev`, and
// against the cluster of the guides.
import { once } from 'node:events';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { dataFolder, isVerifying, until } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { connect } from 'paxakos';
import { DemoRun } from '../demo-run.ts';
import { ran } from '../run-command.ts';
import { GuideShell } from './guide-shell.ts';

const hostile = '<script>alert(1)</script>\u001b[2J\nx';
const shown = '<script>alert(1)</script>\\u001b[2J\\nx';

async function startDev(t: ExecutionContext) {
  const dev = new DemoRun(t, ['dev', '--port', '0', '--admin-port', '0', '--json'], { env: { TMPDIR: dataFolder(t) } });
  const printed = (await dev.printed()) as unknown as Record<'page' | 'url' | 'token' | 'transport' | 'data', string>;
  t.false('error' in printed, dev.out);
  const env = { PAXAKOS_URL: printed.url, PAXAKOS_TOKEN: printed.token };
  const cli = (...args: string[]) => ran(t, args, { env });
  t.like(await cli('ready', '--wait', '1m'), { code: 0 });
  return { dev, env, cli, ...printed };
}

test('dev: shows a, b and c, keeps the maps that the shell and clients name, and ends on SIGTERM', async (t) => {
  const { dev, env, cli, page, data, transport } = await startDev(t);
  t.regex(await (await fetch(page)).text(), /<html/i);
  t.regex((await cli('status')).out, /^ID +ROLE.*\na .*\nb .*\nc .*\n\n/);
  const client = await connect({ transport, members: ['a', 'b', 'c'], maps: { config: true } });
  t.teardown(() => client.stop());
  await client.maps.config.set(hostile, { limit: 1 });
  const watch = new DemoRun(t, ['map', 'watch', 'config'], { env });
  await until('the watch has begun', () => watch.out !== '');
  t.like(await ran(t, ['map', 'set', 'config', 'text', '-'], { env, input: `${hostile}\n` }), { code: 0 });
  t.is((await client.maps.config.get('text'))?.value, `${hostile}\n`);
  t.is((await cli('map', 'get', 'config', 'text')).out, `${hostile}\n`);
  t.like(await cli('map', 'set', 'config', 'text', '-1', '--if', 'absent'), { code: 6 });
  t.like(await cli('map', 'delete', 'config', 'text', '--token', 'wrong'), { code: 4 });
  t.like(await cli('map', 'delete', 'config', 'text'), { code: 0 });
  t.like(JSON.parse((await cli('map', 'get', '--json', 'config', 'text')).out), { error: { exitCode: 5 } });
  await until('the watch has seen the deletion', () => watch.out.endsWith('  text  deleted\n'));
  t.true(watch.out.includes(`  ${shown}  {"limit":1}\n`));
  await Promise.all(Array.from({ length: 450 }, (_, at) => client.maps.config.set(`many/${at}`, at)));
  t.is((await cli('map', 'list', 'config', '--prefix', 'many/')).out.trimEnd().split('\n').length, 451);
  t.regex((await cli('map', 'list')).out, /^MAP +KEYS\nconfig +451\n$/);
  await client.stop();
  dev.process.kill('SIGTERM');
  t.is(await dev.ended(), 0);
  t.is(await watch.ended(), 3);
  t.false(existsSync(data));
});

test('locks and schedules: are listed as text, revoked only if confirmed, and triggered', async (t) => {
  const { cli, transport } = await startDev(t);
  const client = await connect({ transport, members: ['a', 'b', 'c'], schedules: true, logger: false });
  t.teardown(() => client.stop());
  const lock = await client.locks.take(hostile, { label: 'me', durationMs: 60_000 });
  // If a slow machine delays the read, the list shows the member's own state, with a warning.
  let listed = await cli('locks', 'list');
  while (listed.err !== '') listed = await cli('locks', 'list');
  t.true(listed.out.includes(`\n${shown}  me      ${lock.token} `));
  for (const args of [
    ['locks', 'revoke', hostile],
    ['members', 'remove', 'c'],
    ['force-active', 'a', '--yes=no'],
  ])
    t.regex((await cli(...args)).err, /\.\npaxakos: nothing was changed: without a terminal, confirm with --yes\n$/);
  t.true(lock.isHeld);
  t.like(await cli('force-active', 'a', '--yes'), { code: 6 });
  t.like(await cli('locks', 'revoke', '--yes', hostile), { code: 0 });
  t.false(lock.isHeld);
  let runs = 0;
  void client.schedules.run('report', '0 0 29 2 *', () => void runs++);
  while (!(await cli('schedules', 'list')).out.includes('\nreport  0 0 29 2 * (UTC)'));
  t.like(await cli('schedules', 'trigger', 'report'), { code: 0 });
  await until('the job has run', () => runs > 0);
  while (!/\(trigger\) +\S+ +1 +\d+ ms +succeeded\n$/.test((await cli('schedules', 'history', 'report')).out));
  t.like(await cli('schedules', 'pause', 'report'), { code: 0 });
  t.regex((await cli('schedules', 'list')).out, /\(UTC\) +paused /);
  t.like(await cli('schedules', 'resume', 'report'), { code: 0 });
  t.like(await client.schedules.list(), [{ isPaused: false }]);
  t.like(await cli('schedules', 'remove', 'report'), { code: 6 });
  const ending = new AbortController();
  const old = client.schedules.run('old', '@yearly', () => {}, { signal: ending.signal });
  await client.schedules.list();
  ending.abort();
  await old;
  t.like(await cli('schedules', 'remove', 'old'), { code: 0, out: 'old is removed, with its history\n' });
  t.like(await client.schedules.list(), { length: 1, 0: { name: 'report' } });
  for (const command of ['history', 'pause', 'remove']) t.like(await cli('schedules', command, 'none'), { code: 2 });
  const hang = ({ signal }: { signal: AbortSignal }) => new Promise((end) => signal.addEventListener('abort', end));
  void client.schedules.run('stuck', 100, hang);
  while (!/stuck .*\(overdue since .*\(\+\d+ blocked\)/.test((await cli('schedules', 'list')).out));
});

test('jobs: are counted, listed as text, retried and cancelled', async (t) => {
  const { cli, transport } = await startDev(t);
  const client = await connect({ transport, members: ['a', 'b', 'c'], schedules: true, logger: false });
  t.teardown(() => client.stop());
  let sent: string[] | undefined;
  void client.schedules.handle('mail', ({ key }) => {
    if (sent === undefined) throw new Error(hostile);
    sent.push(key);
  });
  for (const key of [hostile, 'a', 'b', 'c']) await client.schedules.plan('mail', key, { data: { to: key } });
  while (!/\nmail +0 +0 +4 +-\n$/.test((await cli('jobs', 'list')).out));
  const { out, err } = await cli('jobs', 'list', 'mail', '--state', 'failed', '--limit', '2');
  t.true(out.includes(`\n${shown}  failed `) && !out.includes('\u001b'), out);
  t.regex(out, /\na +failed .*alert.*\n$/);
  t.regex(err, /more jobs/);
  t.regex((await cli('jobs', 'get', 'mail', 'a')).out, /\n {4}at .*commands\.test.*\n\{"to":"a"\}\n$/s);
  t.regex((await cli('jobs', 'list', 'mail', '--prefix', 'b')).out, /^KEY.*\nb +failed .*\n$/);
  const version = (await client.schedules.job('mail', 'b'))?.version ?? 0;
  for (const verb of ['cancel', 'retry'])
    t.like(await cli('jobs', verb, 'mail', 'b', '--if', `${version + 1}`), { code: 6 });
  t.like(await client.schedules.job('mail', 'b'), { state: 'failed', version });
  t.like(await cli('jobs', 'pause', 'mail'), {
    code: 0,
    out: 'the kind "mail" is paused: 0 waiting, 0 still running\n',
  });
  t.regex((await cli('jobs', 'list')).out, /\nmail .* \(paused\)\n$/);
  t.regex((await cli('jobs', 'resume', 'mial')).err, /still paused: "mail"/);
  t.like(await cli('jobs', 'resume', 'mail'), { code: 0, err: '' });
  sent = [];
  t.like(await cli('jobs', 'cancel', 'mail', hostile), { code: 0, err: '' });
  t.like(await cli('jobs', 'cancel', 'mail', hostile), { code: 5 });
  t.like(await cli('jobs', 'retry', 'mail'), { code: 2 });
  t.like(await cli('jobs', 'retry', 'mail', 'a'), { code: 0, err: '' });
  t.like(await cli('jobs', 'retry', 'mail', '--all'), { code: 0, out: '2 failed jobs will run again\n' });
  await until('the jobs have run', () => new Set(sent).size === 3);
  sent = undefined;
  for (const key of ['a', 'b']) await client.schedules.plan('mail', key);
  await client.schedules.plan('mail', 'later', { at: new Date('8000-01-01') });
  while (!(await cli('status')).out.includes('a: 2 jobs have failed permanently (2 of the kind "mail")'));
  // A member that answers after half a second counts as missing.
  await until('status succeeds in spite of the failed jobs', async () => (await cli('status')).code === 0);
  t.like(await cli('jobs', 'cancel', 'mail'), { code: 2 });
  t.like(await cli('jobs', 'cancel', 'mail', '--all'), { code: 0, out: '2 failed jobs are cancelled\n' });
  t.like(await cli('jobs', 'cancel', 'mail', '--all', '--state', 'waiting'), { out: '1 waiting job is cancelled\n' });
  for (const key of ['z', 'y', 'x']) await client.schedules.plan('mail', key, { group: hostile });
  await client.schedules.plan('mail', 'other', { at: new Date('8000-01-01') });
  while (!/\nmail +3 \(2 behind failed jobs\) +0 +1 /.test((await cli('jobs', 'list')).out));
  const group = (await cli('jobs', 'list', 'mail', '--group', hostile)).out;
  t.regex(group, /^KEY +GROUP +STATE.*\nz .* failed .*\ny .* waiting .*\nx .* waiting .*\n$/);
  t.true(group.includes(`${shown}  waiting`) && !group.includes('\u001b'), group);
});

if (isVerifying)
  test('with a member down, no other one can stop or be removed; without a majority, a backup needs --stale', async (t) => {
    const shell = await GuideShell.start(t);
    const codeOf = async (command: string): Promise<string | undefined> =>
      (await shell.run(`paxakos ${command} >/dev/null && echo 0 || echo $?`)).trim();
    await shell.kill('c');
    await shell.commits(7401);
    t.regex(await shell.run('paxakos status || echo $?'), /\nc +\w+ +unreachable .*\n1\n$/s);
    t.is(await codeOf('status --can-stop b'), '1');
    await shell.run('until paxakos status --can-stop c; do sleep 1; done');
    t.is(await codeOf('members remove b --yes'), '6');
    await shell.kill('b');
    t.is(await codeOf('map set config key 1'), '3');
    t.deepEqual([await codeOf('map list'), await codeOf('map list --stale')], ['3', '0']);
    t.is(await codeOf('backup last'), '3');
    t.is(await codeOf('backup --stale last'), '0');
    t.is(await codeOf('backup --stale last'), '6');
  });

if (isVerifying)
  test('serve: stays alive and unready on an old copy of its directory, so that no restart lets it vote', async (t) => {
    const shell = await GuideShell.start(t);
    const startC = 'paxakos serve --id c --data data/c --admin-port 7403 2>c.log & c=$!';
    await shell.kill('c');
    await shell.run(`mkdir old; cp data/c/log-* old; ${startC}; paxakos ready --wait 2m; kill -9 $a; wait $a || true`);
    // Once b knows of this commit, it has seen the vote of c, whichever of them leads.
    await shell.commits(7402);
    await shell.lose('c');
    await shell.run(`mv old data/c; ${startC}; until grep -q operator c.log; do sleep 1; done`);
    await shell.run('until paxakos ready --url http://127.0.0.1:7403 2>&1 | grep -q conflict; do sleep 1; done');
    const url = await shell.withPorts('http://127.0.0.1:7403');
    t.deepEqual([(await fetch(`${url}/livez`)).status, (await fetch(`${url}/readyz`)).status], [200, 503]);
    t.is(await shell.run('kill $c; wait $c || echo $?'), '1\n');
  });

/** Reads whether a process runs. A zombie does not, and in a container nothing may reap it. */
function runs(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return process.platform !== 'linux' || !/\) Z /.test(readFileSync(`/proc/${pid}/stat`, 'latin1'));
  } catch {
    return false;
  }
}

test('locks run: passes the token, the streams, signals and the exit code on', async (t) => {
  const { cli, env } = await startDev(t);
  const script = 'read line; echo $line $PAXAKOS_LOCK_NAME $PAXAKOS_LOCK_TOKEN $1; sleep 600 & exit 42';
  const first = await ran(t, ['locks', 'run', 'job', '--', 'sh', '-c', script, 'sh', '--json'], { env, input: 'in\n' });
  t.is(first.code, 42);
  t.regex(first.out, /^in job \d+ --json\n$/);
  const holder = new DemoRun(
    t,
    ['locks', 'run', 'job', '--', 'sh', '-c', 'trap "exit 9" INT; echo held >&2; while :; do sleep 1; done'],
    { env },
  );
  await holder.says(/^held/m);
  t.like(await cli('locks', 'run', 'job', '--wait', '0', '--', 'echo', 'ran'), { code: 124, out: '' });
  holder.process.kill('SIGINT');
  t.is(await holder.ended(), 9);
  t.like(await cli('locks', 'run', 'job', '--', '/nonexistent'), { code: 127 });
});

/** A command with a child in another session. Both ignore SIGTERM. */
const stubborn = `
  process.on('SIGTERM', () => {});
  const child = require('node:child_process').spawn('sh', ['-c', 'trap "" TERM; echo child $$ >&2; exec sleep 600'],
    { stdio: 'inherit', detached: process.platform === 'linux' });
  console.error('parent', process.pid);
  setInterval(() => {}, 1000);`;

test('locks run: the command and its children have ended before the next holder begins, whatever fails', async (t) => {
  const shell = await GuideShell.start(t);
  const file = join(dataFolder(t), 'token');
  writeFileSync(file, await shell.run('echo $PAXAKOS_TOKEN'));
  const transport = await shell.withPorts('tcp://a@127.0.0.1:7101,b@127.0.0.1:7102');
  const client = await connect({ transport, members: ['a', 'b'], logger: false });
  t.teardown(() => client.stop());
  const suffers = async (name: string, port: number, fault: (run: DemoRun) => unknown): Promise<DemoRun> => {
    const url = await shell.withPorts(`http://127.0.0.1:${port}`);
    const run = new DemoRun(t, [
      'locks',
      'run',
      name,
      '--url',
      url,
      '--token-file',
      file,
      '--',
      process.execPath,
      '-e',
      stubborn,
    ]);
    const pids = [Number((await run.says(/parent (\d+)\n/))[1]), Number((await run.says(/child (\d+)\n/))[1])];
    const next = client.locks.using(name, () => pids.filter(runs));
    await fault(run);
    t.deepEqual(await next, [], name);
    return run;
  };
  const [revoked, paused] = await Promise.all([
    suffers('revoked', 7401, () => client.locks.revoke('revoked')),
    suffers('paused', 7401, (run) => run.process.kill('SIGSTOP')),
    suffers('killed', 7402, (run) => run.process.kill('SIGKILL')),
    suffers('silent member', 7403, () => shell.run('kill -STOP $c')).then(async (run) => t.is(await run.ended(), 123)),
  ]);
  paused.process.kill('SIGCONT');
  t.deepEqual([await revoked.ended(), await paused.ended()], [123, 123]);
  if (!isVerifying) return;
  await shell.run('kill -CONT $c; paxakos ready --wait 2m');
  const restart = 'kill -9 $c; wait $c || true; paxakos serve --id c --data data/c --admin-port 7403 & c=$!';
  t.is(await (await suffers('restarted member', 7403, () => shell.run(restart))).ended(), 123);
  await shell.run('paxakos ready --wait 2m');
  const unaware = await suffers('restarted member and paused caller', 7403, (run) => {
    run.process.kill('SIGSTOP');
    return shell.run(restart);
  });
  unaware.process.kill('SIGCONT');
  t.is(await unaware.ended(), 123);
});

test('schedules: a command for one name does not list the others', async (t) => {
  const paths: string[] = [];
  const server = createServer((request, response) => {
    paths.push(new URL(request.url ?? '', 'http://localhost').pathname);
    response.setHeader('content-type', 'application/json').end('{"runs":[],"isRemoved":true}');
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  t.teardown(() => void server.close());
  const env = { PAXAKOS_URL: `http://127.0.0.1:${Object(server.address()).port}`, PAXAKOS_TOKEN: 'the-admin-token' };
  for (const command of ['pause', 'resume', 'trigger', 'history', 'remove'])
    t.like(await ran(t, ['schedules', command, 'report'], { env }), { code: 0 });
  t.false(paths.includes('/api/schedules'));
});
