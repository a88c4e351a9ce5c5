// Goal: the benchmark keeps working. Method: run its program very briefly, and check the form of its results, never their speed.
import { execFile } from 'node:child_process';
import { copyFile, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import test from 'ava';
import { parseBenchOptions } from '../../src/bench-options.ts';
import type { Report } from '../../src/compare/report.ts';
import { takeSample } from '../../src/compare/sample.ts';
import { targetTable } from '../../src/compare/targets.ts';
import { usedBytesIn } from '../../src/one-machine/logs.ts';
import { writePage } from '../../src/page/write-page.ts';
import { Participant } from '../../src/participant.ts';
import { Scope } from '../../src/scope.ts';

const program = fileURLToPath(new URL('../../src/main.js', import.meta.url));
const bench = (...args: string[]) => promisify(execFile)(process.execPath, [program, ...args]);
const briefly = ['--peers', '--seconds', '0.05', '--repeats', '1', '--warm-up', '0.01'];

test('bench: --only measures a target with its reference, and writes the report, the profiles and the page', async (t) => {
  await using scope = new Scope();
  const [json, profiles] = [join(scope.directory, 'report.json'), scope.newDirectory()];
  const rest = ['--only', 'append-1', '--json', json, '--profile', profiles];
  let stdout = '';
  // On a slow machine, a short profile has only a few samples, and none of them may be in core.
  for (const seconds of ['0.05', '1', '10'])
    if (!/µs .* core\//.test(stdout)) ({ stdout } = await bench(...briefly.with(2, seconds), ...rest));
  t.regex(stdout, /^\| append-1 .* floor-1: [\d,.]+ ms +\| [\d,.]+ +\| +\| +\| \d/m, 'it compares, and has no goal');
  t.regex(stdout, /µs .* core\//);
  const { samples } = JSON.parse(await readFile(json, 'utf8')) as Report;
  t.deepEqual(Object.keys(samples), ['floor-1', 'append-1']);
  for (const [sample] of Object.values(samples)) {
    t.true(Number(sample?.operations) >= 1);
    t.deepEqual(Object.keys(sample?.cpuUs ?? {}), ['leader', 'follower', 'follower2']);
  }
  t.deepEqual(
    (await readdir(profiles)).sort(),
    ['follower', 'follower2', 'leader'].map((role) => `append-1.${role}.1.cpuprofile`),
  );
  const page = join(scope.directory, 'bench', 'README.md');
  for (const folder of ['bench', 'docs']) await mkdir(join(scope.directory, folder));
  for (const path of ['bench/README.md', 'README.md', 'docs/performance.md'])
    await copyFile(new URL(`../../../../${path}`, import.meta.url), join(scope.directory, path));
  writePage(json, scope.directory);
  const text = await readFile(page, 'utf8');
  t.true(text.includes(stdout.split('\n').find((line) => line.startsWith('| append-1 ')) as string));
  t.notRegex(text, /\| (yes|NO) /);
  t.regex(await readFile(join(scope.directory, 'README.md'), 'utf8'), /^\| sets, 64 in flight \| +\| +\| +\|$/m);
  t.notRegex(text, /^\| append-1024 /m);
  t.regex(await readFile(join(scope.directory, 'docs', 'performance', 'appends.svg'), 'utf8'), />paxakos, createNode</);
});

test('bench: measures locks and maps, and leaves out a peer whose program is missing', async (t) => {
  const args = [program, ...briefly, '--only', 'set,client-lock,client-get,cold-lock'];
  const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { env: { ...process.env, PATH: '' } });
  t.regex(stderr, /etcd is not installed, .* "sudo apt-get install etcd-server"/);
  for (const name of ['set', 'client-lock', 'client-get', 'cold-lock'])
    t.regex(stdout, new RegExp(`^\\| ${name} +\\| \\d`, 'm'));
  t.notRegex(stdout, /etcd/);
});

test('bench: says whether a target is met', (t) => {
  const tableOf = (mb: number): string =>
    targetTable({ command: '', machine: '', isBusy: false, versions: {}, samples: {}, idleMb: [1, mb] });
  t.regex(tableOf(69), /^\| idle .* 69 MB .* yes /m);
  t.regex(tableOf(71), /^\| idle .* 71 MB .* NO /m);
});

test('bench: --tools has a figure for each idle cost of each tool', async (t) => {
  const { stdout } = await bench('--tools', '--scale', '0.01');
  t.regex(stdout, /^\| +\| replica +\| Redis with syncs +\| proper-lockfile +\| BullMQ +\|$/m);
  const rows = stdout.split('\n').filter((line) => /^\| [a-z]/.test(line));
  const forms = rows.map((row) =>
    row
      .split('|')
      .slice(2, -1)
      .map((cell) => (/^ \d/.test(cell) ? 'x' : '-'))
      .join(''),
  );
  t.deepEqual(forms, ['xxxx', 'xxxx', 'xxxx', 'xxxx', 'x--x', 'x--x']);
});

test('bench: --tarballs loads paxakos from the tarball, and refuses a folder without one', async (t) => {
  await using scope = new Scope();
  const args = ['--memory', '--tarballs', scope.directory];
  await t.throwsAsync(bench(...args), { message: /has 0 tarballs of paxakos: .*npm run pack/ });
  const manifest = { name: 'paxakos', version: '0.0.1', type: 'module', exports: './index.js' };
  await writeFile(join(scope.directory, 'package.json'), JSON.stringify(manifest));
  await writeFile(
    join(scope.directory, 'index.js'),
    `export * from '${import.meta.resolve('paxakos')}'; process.exit(42);`,
  );
  await promisify(execFile)('npm', ['pack'], { cwd: scope.directory });
  await t.throwsAsync(bench(...args), { code: 42 });
});

test('bench: the size of a log includes its folders, but no snapshot, and no zeros at the end of a file', async (t) => {
  await using scope = new Scope();
  await writeFile(join(scope.directory, 'segment'), Uint8Array.of(1, 0, 1, 0, 0));
  await writeFile(join(scope.newDirectory(), 'log'), 'text');
  await writeFile(join(scope.directory, 'snapshot-0000000000000003.state'), 'state');
  t.is(usedBytesIn(scope.directory), 7);
});

test('bench: a measurement ends only when every node has applied every operation', async (t) => {
  const looks: number[] = [];
  class Laggard extends Participant {
    protected readonly operations = { append: { call: async () => {} } };
    async applied() {
      looks.push(looks.length);
      return [looks.length === 1 ? 0 : 5, looks.length - 1];
    }
  }
  const system = { roles: async () => ({ leader: new Laggard() }) };
  const measured = {
    name: 'a',
    group: 'a',
    system: 'floor',
    operation: 'append',
    inFlight: 1,
    place: 'leader',
  } as const;
  await takeSample(system, measured, { inFlight: 1, operations: 5 });
  t.is(looks.at(-1), 5);
});

test('bench: refuses a wrong option, and names it', (t) => {
  const refusals = [
    [['--peers', '--only', 'apend'], /unknown name "apend": .* append-1024/],
    [['--peers', '--repeats', '1.5'], /--repeats is "1.5"/],
    [['--peers', '--idle'], /--peers cannot be combined with --idle/],
    [['--one-machine', '--idle'], /--one-machine can be combined only with --scale/],
    [['--tarballs', 'tarballs'], /--tarballs needs one of --one-machine/],
    [['--features', '--only', 'sets'], /unknown name "sets": .* set-64/],
    [['--features', '--only', 'set', '--write'], /--write needs all figures/],
    [['--against', 'clone'], /--against needs --features/],
    [['--seconds', '1'], /--seconds needs --peers/],
  ] as const;
  for (const [args, message] of refusals) t.throws(() => parseBenchOptions(args), { message });
});
