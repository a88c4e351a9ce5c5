// Goal: bytes pass through pipes and files exactly, or else the command fails and says why. Method: run shell lines against a real member.
// With `ulimit -f`, the kernel cuts a write short and refuses the next one, as on a full disk.
import { execFile, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { admin } from '@paxakos/admin';
import { freePort } from '@paxakos/servers';
import { dataFolder, isVerifying, skipUnless } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { defineMember, type LogEntry, startNode, startReplica } from 'paxakos';
import { program } from '../demo-run.ts';
import type { Ran } from '../run-command.ts';

async function startMember(t: ExecutionContext, storage: string) {
  const node = await startNode({
    id: 'a',
    members: ['a'],
    transport: `memory:${storage}`,
    storage,
    schedules: true,
    maps: { m: true },
    admin: admin({ port: 0, token: 'the-token' }),
    tuning: { foundingDelayMs: 1 },
    logger: false,
  });
  t.teardown(() => node.stop());
  return node;
}

async function startShell(t: ExecutionContext) {
  const cwd = dataFolder(t);
  const node = await startMember(t, join(cwd, 'old'));
  await node.maps.m.set('long', 'x'.repeat(200_000));
  symlinkSync(program, join(cwd, 'paxakos'));
  const PATH = [cwd, dirname(process.execPath), process.env.PATH].join(':');
  const env = { PATH, PAXAKOS_URL: node.admin.url, PAXAKOS_TOKEN: 'the-token' };
  const sh = (line: string): Promise<Ran> =>
    new Promise((resolve) => {
      execFile('sh', ['-ec', line], { cwd, env }, (error, out, err) =>
        resolve({ code: error === null ? 0 : error.code, out, err }),
      );
    });
  return { cwd, node, sh };
}

if (isVerifying)
  test.serial('a command fails with a message if its output does not fit, even by one byte', async (t) => {
    const { cwd, sh } = await startShell(t);
    t.like(await sh('paxakos backup - > whole'), { code: 0 });
    writeFileSync(join(cwd, 'tight'), Buffer.alloc(2_000 * 512 - readFileSync(join(cwd, 'whole')).length + 1));
    for (const [line, target] of [
      ['ulimit -f 2000; paxakos backup - >> tight', 'standard output'],
      ['ulimit -f 1; paxakos backup - > out', 'standard output'],
      ['ulimit -f 1; paxakos map get m long > out', 'standard output'],
      ['ulimit -f 1; paxakos --help > out', 'standard output'],
      ['ulimit -f 1; paxakos backup cut', 'cut'],
      ['ulimit -f 1; paxakos restore - --to cut --yes < whole', 'a copy .*TMPDIR.*'],
      ['ulimit -f 1; paxakos simulate --seed 1 --nodes 1 --horizon-ms 100 --trace out', 'out'],
    ] as const) {
      const { code, err } = await sh(line);
      t.is(code, 1, line);
      t.regex(err, new RegExp(`^paxakos: writing ${target} has failed \\(EFBIG.*more free space\n$`, 'm'));
      t.notRegex(err, /wrote/);
    }
    t.deepEqual(readdirSync(cwd), ['old', 'out', 'paxakos', 'tight', 'whole']);
  });

if (isVerifying)
  test.serial('demo: skips blank lines, and fails if it cannot print its result', async (t) => {
    const { sh } = await startShell(t);
    const demo = String.raw`printf 'add 1\n\n \r\nwrong\nadd 2\n\n' > in; paxakos demo --once --fast --input in`;
    const { out, err } = await sh(demo);
    t.like(JSON.parse(out), { acknowledged: 2, invalid: 1, value: 3 });
    t.regex(err, /line 4/);
    const unwritable = await sh(`${demo} 1< in`);
    t.is(unwritable.code, 1);
    t.regex(unwritable.err, /writing standard output has failed/);
  });

test.serial('map: what is typed comes back or is refused, and a pipe or a file gets the exact text', async (t) => {
  const { cwd, node, sh } = await startShell(t);
  for (const text of ['', '1.10', '\ufeff{a\r\n\\n\0\u001b👩\u200d💻\n\n']) {
    writeFileSync(join(cwd, 'in'), text);
    t.deepEqual(await sh('paxakos map set m k --raw - < in > out; paxakos map get m k'), {
      code: 0,
      out: text,
      err: '',
    });
  }
  const lines = 'first\r\n\tsecond\n';
  writeFileSync(join(cwd, 'in'), lines);
  t.like(await sh('paxakos map set m k - < in; paxakos map get m k > back; cmp in back'), { code: 0, err: '' });
  for (const typed of ['1.10', '20.0', '4172e03']) {
    const { code, err } = await sh(`paxakos map set m k ${typed}`);
    t.is(code, 2, typed);
    t.regex(err, /becomes the number .*--text/);
  }
  t.like(await sh(String.raw`paxakos map set m k "$(printf 'caf\351')"`), { code: 2 });
  t.is((await node.maps.m.get('k'))?.value, lines);
  t.like(await sh('echo 4172e03 | paxakos map set m k --text - > out; paxakos map get m k'), { out: '4172e03' });
  t.like(await sh('echo 20 | paxakos map set m k - > out; paxakos map get m k'), { out: '20\n' });
  await node.maps.m.set('k', '\ud800');
  t.like(await sh('paxakos map get m k'), { code: 1, out: '' });
});

test.serial('each flag with a duration refuses one that has two readings', async (t) => {
  const { node, sh } = await startShell(t);
  for (const line of [
    'map set m k 1 --ttl 6M',
    'map get m long --timeout 6M',
    'ready --wait 6M',
    'locks run --wait 6M a -- true',
    'locks run --ttl 1M a -- true',
    'simulate --seeds 1 --time 6M',
  ]) {
    const { err, code } = await sh(`paxakos ${line}`);
    t.not(code, 0, line);
    t.regex(err, /^paxakos.*: --\w+ is "\dM".*: write \dm for \d minutes?, or \d+d for \d months?$/m);
  }
  t.is(await node.maps.m.get('k'), undefined);
});

test.serial('restore and inspect: read pipes, and a restore goes beside lost+found', async (t) => {
  const { cwd, sh } = await startShell(t);
  for (const folder of ['tmp', 'new/lost+found', 'new/a/lost+found']) mkdirSync(join(cwd, folder), { recursive: true });
  t.regex((await sh('paxakos backup - | tee whole | paxakos inspect -')).out, /^standard input is an intact backup/);
  t.like(await sh('head -c 100000 whole | TMPDIR=tmp paxakos restore /dev/stdin --to new --yes'), { code: 8 });
  t.like(await sh('cat whole | TMPDIR=tmp paxakos restore - --to new --yes'), { code: 0 });
  t.deepEqual(readdirSync(join(cwd, 'tmp')), []);
  t.deepEqual(
    readdirSync(join(cwd, 'new/a')).filter((name) => /^lost|tmp$/.test(name)),
    ['lost+found'],
  );
  const restored = await startMember(t, join(cwd, 'new/a'));
  t.is((await restored.maps.m.get('long'))?.value, 'x'.repeat(200_000));
  t.regex(
    (await sh('paxakos restore whole --to other --members a=tcp://h:1,b=tcp://h:1')).err,
    /a and b the same address/,
  );
});

const canMount = spawnSync('unshare', ['-Urm', 'mount', '-t', 'tmpfs', 'volume', '.']).status === 0;

skipUnless(
  canMount,
  'namespaces',
  test.serial,
)('restore: fills mounted volumes, or none of them if one is too small', async (t) => {
  const { sh } = await startShell(t);
  const restore = 'paxakos restore whole --to new --members a,b --yes >&2';
  const script = `mount -t tmpfs a new/a; mount -t tmpfs -o size=64k b new/b; ${restore} || find new -mindepth 2 | wc -l
      mount -t tmpfs b new/b; ${restore}; paxakos inspect new/b`;
  const { out, err } = await sh(`paxakos backup - > whole; mkdir -p new/a new/b; unshare -Urm sh -ec '${script}'`);
  t.regex(out, /^0\nnew\/b is an intact directory/, err);
});

test.serial('status --json: has a code if the member does not answer', async (t) => {
  const { sh } = await startShell(t);
  const { out } = await sh(`paxakos status --json --url http://127.0.0.1:${await freePort()}`);
  t.like(JSON.parse(out), { status: 'unreachable', error: { code: 'UNREACHABLE', exitCode: 1 } });
});

test.serial('no command succeeds with another server that says 200 to any request', async (t) => {
  const { sh } = await startShell(t);
  const server = createServer((_request, response) => response.end('{}')).listen(0, '127.0.0.1');
  t.teardown(() => server.close());
  await once(server, 'listening');
  for (const line of [
    'map set m k 1',
    'map delete m k',
    'schedules trigger x',
    'leader transfer',
    'members add b',
    'status',
  ]) {
    const { code, err } = await sh(`paxakos ${line} --url http://127.0.0.1:${(server.address() as AddressInfo).port}`);
    t.is(code, line === 'status' ? 1 : 3, line);
    t.regex(err, /not as an admin endpoint/);
  }
});

test.serial('map limits shows and raises the limits, and map set keeps a deadline', async (t) => {
  const { sh, node } = await startShell(t);
  await node.maps.m.delete('long');
  t.like(await sh('paxakos map set m k 1 --ttl 1h --keep-ttl'), { code: 0 });
  t.regex((await sh('paxakos map limits')).out, /keys +\d+ +1,048,576 +0 %\nbytes +\d+\.\d MiB +64 MiB/);
  await node.schedules.plan('mail', 'a');
  t.regex((await sh('paxakos map limits')).out, /keys of jobs and finished dates +1 +262,144 /);
  t.regex((await sh('paxakos map limits --keys 1,000,000 --bytes 1GiB')).out, /1,000,000.*\n.* 1,024 MiB/);
  t.like(await node.maps.getLimits(), { keysMax: 1_000_000, bytesMax: 2 ** 30 });
  const full = await sh('paxakos map limits --map m --keys 1 --bytes 2KiB');
  t.regex(full.out, /keys of map "m" +1 +1 +100 %\nbytes of map "m" +\d+ +2,048 /);
  t.regex(full.err, /the map "m" is full/);
  t.regex((await sh('paxakos map set m other 1')).err, /"m" has reached a limit of its own/);
  t.regex((await sh('paxakos map limits --map m --bytes 2GiB')).err, /warning: .*2048\.0 MiB.*together.*1024\.0 MiB/);
  t.regex((await sh('paxakos map limits --map m --keys none --bytes none')).err, /"m" has no limits of its own/);
  t.like(await sh('paxakos map limits --map typo --keys 5'), { code: 5 });
  for (const [flags, message] of [
    ['--keys none', /--keys is "none"/],
    ['--bytes 1024', /--bytes is "1024": use a size .* 64MiB to 2GiB/],
    ['--keys 5', /--keys is "5": use a whole number from 65536 to 4000000/],
  ] as const) {
    const { code, err } = await sh(`paxakos map limits ${flags}`);
    t.is(code, 2);
    t.regex(err, message);
  }
});

test.serial('a slip is named in the words of the command line', async (t) => {
  const { sh } = await startShell(t);
  for (const [line, code, message] of [
    ['map delete m lnog', 0, /^warning: the map "m" had no key "lnog"/],
    ['map set m k 1 --if ABSENT --ttl 40000d', 2, /--ttl is "40000d".* to 36525d/],
    ['schedules trigger x', 2, /see paxakos schedules list\n/],
    ['backup new/', 2, /add the name of the file/],
    ['inspect absent', 5, /absent does not exist/],
    ['backup - | paxakos restore - --to new --members a=host', 2, /address of a is host: .*tcp:/],
  ] as const) {
    const ended = await sh(`paxakos ${line}`);
    t.is(ended.code, code, line);
    t.regex(ended.err, message);
  }
});

test.serial('backup: blames a reader that pauses for longer than --timeout, and not the member', async (t) => {
  const { node, sh } = await startShell(t);
  for (let key = 0; key < 10; key += 1) await node.maps.m.set(`${key}`, 'x'.repeat(200_000));
  const reader = 'until grep -q paxakos: said; do sleep 0.1; done; cat > /dev/null';
  const { out } = await sh(`touch said; paxakos backup - --timeout 3s 2> said | (${reader}); cat said`);
  t.regex(out, /the reader of the output has taken nothing for 3 s.*--timeout/);
});

if (isVerifying)
  test.serial('backup: waits for a reader that pauses for 35 s', async (t) => {
    t.timeout(180_000);
    const { node, sh } = await startShell(t);
    // The backup must be larger than the buffers of the sockets.
    for (let key = 0; key < 100; key += 1) await node.maps.m.set(`${key}`, 'x'.repeat(200_000));
    t.regex((await sh('paxakos backup - | (sleep 35; paxakos inspect -)')).out, /is an intact backup/);
  });

test.serial('backup and status name the cause if the state cannot be encoded', async (t) => {
  const storage = dataFolder(t);
  const counter = (frozen: object) => ({
    apply: (_entry: LogEntry<'count'>) => void Object.assign(frozen, { count: 1n }),
    freeze: () => ({ ...frozen }),
  });
  const padding = Array.from({ length: 3_000 }, () => 'x'.repeat(1_000));
  const member = defineMember({ state: { create: () => counter({ padding }), thaw: counter } });
  await using replica = await startReplica({ storage, member, logger: false });
  await replica.append({ id: '1', type: 'count' });
  const paxakos = (...words: string[]): Promise<Ran> =>
    new Promise((resolve) => {
      execFile(process.execPath, [program, ...words, '--data', storage], (error, out, err) =>
        resolve({ code: error === null ? 0 : error.code, out, err }),
      );
    });
  const file = join(dataFolder(t), 'backup');
  const { code, err } = await paxakos('backup', file);
  t.not(code, 0);
  t.regex(err, /could not be frozen.*count is 1n.*correct the state/);
  t.false(existsSync(file));
  t.regex((await paxakos('status')).out, /the log keeps growing.*count is 1n/);
});
