// Goal: `locks run` behaves like `flock` and a good init process. Method: real shells, signals and members.
import { spawnSync } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { admin } from '@paxakos/admin';
import { dataFolder, isVerifying, skipUnless } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { startNode } from 'paxakos';
import { DemoRun, type DemoRunOptions, killHard } from '../demo-run.ts';
import { ran } from '../run-command.ts';
import { GuideShell } from './guide-shell.ts';

const token = 'the-admin-token';

const idle = 'echo up $$ >&2; while :; do sleep 0.1; done';

const parentOf = (pid: number) => Number(/^PPid:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'latin1'))?.[1]);

async function startMember(t: ExecutionContext) {
  const options = { id: 'a', members: ['a'], transport: 'tcp://127.0.0.1:0', storage: false, logger: false } as const;
  const node = await startNode({ ...options, locks: true, admin: admin({ port: 0, token }) });
  t.teardown(() => node.stop());
  const env = { PAXAKOS_URL: node.admin.url, PAXAKOS_TOKEN: token };
  const run = (...args: string[]) => ran(t, ['locks', 'run', ...args], { env });
  const job = (script: string, more: DemoRunOptions = {}, flags: readonly string[] = []) =>
    new DemoRun(t, ['locks', 'run', 'job', ...flags, '--', 'sh', '-c', script], {
      ...more,
      env: { ...env, ...more.env },
    });
  return { node, env, run, job };
}

test.serial('locks run: refuses a flag behind the command that weakens the lock, and warns about others', async (t) => {
  const { run } = await startMember(t);
  for (const flags of ['--limit 100', '--limit=2 -- x', 'x --shared', '-h', '--force']) {
    const { code, out, err } = await run('--ttl', '5s', 'job', 'echo', ...flags.split(' '));
    t.deepEqual([code, out], [2, ''], flags);
    t.regex(err, /follows the command.* -- before the command/);
  }
  const warned = await run('job', 'echo', 'x', '--wait', '1m');
  t.like(warned, { code: 0, out: 'x\n' });
  t.regex(warned.err, /^warning: paxakos takes --wait/);
  t.deepEqual(await run('job', '--limit', '2', '--', 'echo', '--limit'), { code: 0, out: '--limit\n', err: '' });
});

test.serial('locks run: a child gets the grace time after its shell has ended', async (t) => {
  const { node, job } = await startMember(t);
  const script = `trap 'exit 7' USR2; (trap 'sleep 0.3 && echo clean; exit' TERM; ${idle}) & wait`;
  const ends: [number | string, (run: DemoRun, shell: number) => unknown][] = [
    [123, () => node.locks.revoke('job')],
    ['SIGTERM', (run) => run.process.kill('SIGTERM')],
    [7, (_run, shell) => process.kill(shell, 'SIGUSR2')],
  ];
  for (const [code, end] of ends) {
    const run = job(script);
    await end(run, Number((await run.says(/up (\d+)\n/))[1]));
    t.deepEqual([await run.ended(), run.out], [code, 'clean\n']);
  }
});

test.serial('locks run: signals reach the command, and open no debugger while it waits', async (t) => {
  const { node, job } = await startMember(t);
  const names = ['USR2', 'USR1', 'ALRM', 'WINCH', 'HUP'] as const;
  const lock = await node.locks.take('job');
  const run = job(`for s in ${names.join(' ')}; do trap "echo got $s >&2" $s; done; ${idle}`, { env: { _: '' } });
  const interrupted = job('true');
  await Promise.all([run.says(/waiting/), interrupted.says(/waiting/)]);
  run.process.kill('SIGUSR1');
  interrupted.process.kill('SIGINT');
  t.is(await interrupted.ended(), 'SIGINT');
  await lock.release();
  await run.says(/^up/m);
  for (const name of names) {
    run.process.kill(`SIG${name}`);
    await run.says(new RegExp(`got ${name}`));
  }
  run.process.kill('SIGTERM');
  t.is(await run.ended(), 'SIGTERM');
  t.notRegex(run.err, /Debugger|User defined/);
});

test.serial('locks run: Ctrl-C stops the script that has called it, after the release', async (t) => {
  const { node, job } = await startMember(t);
  const run = job(idle, { through: ['bash', '-c', '"$@"; echo step2', 'bash'] });
  const command = Number((await run.says(/up (\d+)\n/))[1]);
  // A terminal signals its whole foreground group.
  for (const pid of [Number(run.process.pid), parentOf(parentOf(command))]) process.kill(pid, 'SIGINT');
  t.deepEqual([await run.ended(), run.out], ['SIGINT', '']);
  t.deepEqual(await node.locks.holdersOf('job'), []);
});

if (isVerifying)
  test.serial('locks run: dies of each signal that it has passed on and that has ended the command', async (t) => {
    const { job } = await startMember(t);
    const through = ['sh', '-c', 'ulimit -c 0; exec "$@"', 'sh'];
    const endOf = async (signal: NodeJS.Signals, before = '') => {
      const run = job(`${before}${idle}`, { through, env: { _: '' } }, ['--shared']);
      await run.says(/^up/m);
      run.process.kill(signal);
      return run.ended();
    };
    const signals = ['SIGHUP', 'SIGQUIT', 'SIGUSR1'] as const;
    t.deepEqual(await Promise.all(signals.map((signal) => endOf(signal))), signals);
    t.is(await endOf('SIGINT', "trap 'exit 130' INT; "), 'SIGINT');
    t.is(await job('kill -TERM $$').ended(), 143);
  });

if (isVerifying)
  test.serial('locks run: an ignored signal stays ignored, also in the command', async (t) => {
    const { job } = await startMember(t);
    const starts: [NodeJS.Signals, string[], string[]][] = [
      ['SIGHUP', ['bash', '-c', 'nohup "$@"', 'bash'], []],
      ['SIGHUP', [], ['--ignore-signal', 'hup']],
    ];
    if (process.platform === 'linux')
      starts.push(
        ['SIGHUP', ['nohup', 'sh', '-c', '"$@"; exit', 'sh'], []],
        ['SIGINT', ['sh', '-c', 'trap "" INT; "$@"; exit', 'sh'], []],
        // The parent ignores SIGTERM only for itself, as an interactive shell does.
        ['SIGUSR2', ['sh', '-c', 'trap "" USR2 TERM; (trap - TERM; exec "$@"); exit', 'sh'], []],
      );
    for (const [signal, through, flags] of starts) {
      const run = job(`trap 'exit 7' TERM; ${idle}`, { through, env: { _: '' } }, flags);
      const command = Number((await run.says(/up (\d+)\n/))[1]);
      const program = process.platform === 'linux' ? parentOf(parentOf(command)) : Number(run.process.pid);
      for (const pid of [command, program]) process.kill(pid, signal);
      process.kill(program, 'SIGTERM');
      t.is(await run.ended(), 7, through.join(' '));
    }
  });

test.serial('locks run: passes every variable on, and with --hide-token none that has the token', async (t) => {
  const member = await startMember(t);
  const options = {
    env: { ...member.env, COPY: token, 'log.level': 'ä=1\n2', _: '/usr/bin/nohup' },
    through: ['nohup'],
  };
  t.true((await ran(t, ['locks', 'run', 'job', 'env'], options)).out.includes(`PAXAKOS_TOKEN=${token}`));
  const { out } = await ran(t, ['locks', 'run', '--hide-token', 'job', 'env'], options);
  t.true(out.includes('log.level=ä=1\n2\n'));
  t.false(out.includes(token));
});

if (isVerifying)
  test.serial('locks run: each failure to start has its exit code, and frees the lock', async (t) => {
    const { node, run } = await startMember(t);
    const folder = dataFolder(t);
    writeFileSync(join(folder, 'plain'), '');
    writeFileSync(join(folder, 'script'), '#!/nonexistent\n', { mode: 0o755 });
    symlinkSync('loop', join(folder, 'loop'));
    const codes = { '.': 126, plain: 126, 'plain/x': 126, loop: 126, ['x'.repeat(300)]: 126, script: 127 };
    for (const [name, expected] of Object.entries(codes)) {
      const { code, err } = await run('job', '--', join(folder, name));
      t.is(code, expected, err);
      t.regex(err, /^paxakos: .* cannot be run \(E[A-Z]+\): .*\n$/);
      t.deepEqual(await node.locks.list(), []);
    }
  });

test.serial('locks run: a timeout names the holder and --wait', async (t) => {
  const { node, run } = await startMember(t);
  const lock = await node.locks.take('job', { label: 'importer' });
  const err = `paxakos: the lock job is held by importer (token ${lock.token}): pass a longer --wait\n`;
  t.deepEqual(await run('job', '--wait', '0s', '--', 'true'), { code: 124, out: '', err });
});

/** Without the capability to kill, root is refused as any other user is. Only root on Linux can set this up. */
const powerless = ['--bounding-set=-kill', '--inh-caps=-kill'];
const canChangeUser = spawnSync('setpriv', [...powerless, 'setpriv', '--reuid=65534', 'true']).status === 0;

if (isVerifying)
  skipUnless(
    canChangeUser,
    'root on Linux',
    test.serial,
  )('locks run: warns at once about a process of another user, and does not call it ended', async (t) => {
    const { node, job } = await startMember(t);
    const other = "setpriv --reuid=65534 sh -c 'echo up $$ >&2; exec sleep 120 >&- 2>&-'";
    for (const isChild of [false, true]) {
      const run = job(isChild ? `${other}; :` : `exec ${other}`, { through: ['setpriv', ...powerless] }, ['--ttl=5s']);
      const pid = Number((await run.says(/up (\d+)\n/))[1]);
      t.teardown(() => killHard(pid));
      await node.locks.revoke('job');
      t.regex(run.err, new RegExp(`WARNING: the lock job is lost.* process ${pid} .*another user`));
      if (!isChild) killHard(pid);
      t.is(await run.ended(), 123);
      t.regex(run.err, isChild ? /could not be ended, and still runs/ : /could not be ended, and ran on/);
    }
  });

if (isVerifying)
  test.serial(
    'locks run: with three URLs, a holder and a waiter outlast each member, but not the majority',
    async (t) => {
      const shell = await GuideShell.start(t);
      const PAXAKOS_URL = await shell.withPorts('http://127.0.0.1:7401,http://127.0.0.1:7402,http://127.0.0.1:7403');
      const env = { PAXAKOS_URL, PAXAKOS_TOKEN: await shell.run('echo $PAXAKOS_TOKEN') };
      // With the default of 10 s, an outage of 5 s ends the command, and a failover on a busy machine can take that long.
      const ttlMs = 30_000;
      const job = () => new DemoRun(t, ['locks', 'run', 'job', `--ttl=${ttlMs}ms`, '--', 'sh', '-c', idle], { env });
      const holder = job();
      await holder.says(/^up/m);
      const waiter = job();
      await waiter.says(/waiting/);
      for (const signal of ['TERM', 'KILL'])
        for (const [at, id] of ['a', 'b', 'c'].entries()) {
          const start = `paxakos serve --id ${id} --data data/${id} --admin-port ${7401 + at} & ${id}=$!`;
          await shell.run(
            `kill -${signal} $${id}; wait $${id} || true; ${start}; paxakos ready --wait 2m --url http://127.0.0.1:${7401 + at}`,
          );
        }
      // The lock must outlast the renewals from before the restarts.
      await sleep(ttlMs);
      t.regex(holder.err, /^up \d+\n$/);
      t.notRegex(waiter.err, /^up/m);
      await shell.run('paxakos locks revoke job --yes');
      t.is(await holder.ended(), 123);
      t.regex(holder.err, /so the command was ended: it was revoked/);
      await waiter.says(/^up/m);
      await shell.kill('a', 'b');
      const refused = await ran(t, ['locks', 'run', 'other', '--wait', '0', 'true'], { env });
      t.is(refused.code, 125);
      t.regex(refused.err, /no majority/);
      t.is(await waiter.ended(), 123);
    },
  );
