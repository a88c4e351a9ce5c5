// Goal: options mean what people type, and a doubtful one is refused before anything is created or deleted. Method: parse arguments in this
// process, and run the program for what it does to the disk.
import { spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { dataFolder, livenessMs } from '@paxakos/testing';
import test from 'ava';
import { Command } from 'commander';
import { addPath, addSwitch, addText } from '../../src/cli/options.ts';
import { UsageError } from '../../src/command-error.ts';
import { BusSetting } from '../../src/demo/bus-setting.ts';
import { DataDirectory } from '../../src/demo/data-directory.ts';
import { program } from '../demo-run.ts';

function parse(...args: string[]): object {
  const command = new Command().exitOverride();
  addSwitch(command, '--fresh', '');
  addPath(command, '--data <DIR>', '');
  addText(command, '--seed <K>', '');
  return command.parse(args, { from: 'user' }).opts();
}

function run(cwd: string, ...args: string[]) {
  return spawnSync(process.execPath, [program, ...args], { cwd, encoding: 'utf8', timeout: livenessMs });
}

test('a switch is on only if it says so', (t) => {
  for (const on of ['', '=true', '=YES', '=1', '=on\r']) t.deepEqual(parse(`--fresh${on}`), { fresh: true });
  for (const off of ['false', 'False', 'no', 'n', '0', 'OFF', '"no"\r\n'])
    for (const args of [[`--fresh=${off}`], ['--fresh', off]]) t.deepEqual(parse(...args), { fresh: false });
  t.deepEqual(parse('--no-fresh'), { fresh: false });
  t.deepEqual(parse('--fresh', '--seed', '1'), { fresh: true, seed: '1' });
  t.deepEqual(parse(), {});
});

test('a value loses its white space and quotes, and a path may begin with ~ or be a URL', (t) => {
  for (const [typed, data] of [
    ['absent\r', 'absent'],
    [' "my data"\n', 'my data'],
    ['~/absent', join(homedir(), 'absent')],
    ['file:///absent/a%20b', '/absent/a b'],
    ['./--fast', './--fast'],
    ['-', '-'],
  ] as const)
    t.deepEqual(parse('--data', typed, '--seed', ' "7"\r\n'), { data, seed: '7' });
});

test('a doubtful option is refused with its cause', (t) => {
  for (const [args, message] of [
    [['--fresh='], /^--fresh is "": use yes or no/],
    [['--fresh=never'], /^--fresh is "never"/],
    [['--no-fresh', '--fresh'], /^--fresh is given more than once/],
    [['--fresh', '--no-fresh'], /^--fresh is given more than once/],
    [['--data', '--fresh'], /^--data has no value, because --fresh follows it/],
    [['--seed', '-f'], /^--seed has no value/],
    [['--seed', ''], /^--seed is empty: set a value/],
    [['--data', '\r'], /^--data is empty/],
    [['--data', '"absent'], /single quotation mark/],
    [['--data', 'file://host/absent'], /begins with file:\/\/\//],
  ] as const)
    t.throws(() => parse(...args), { instanceOf: UsageError, message });
});

test('PAXAKOS_BUS means the same with white space and quotes', async (t) => {
  const busOf = (PAXAKOS_BUS: string) => new BusSetting(undefined, { PAXAKOS_BUS });
  const directory = new DataDirectory(dataFolder(t));
  t.is(busOf('""\r').addressIn(directory), directory.busDefault);
  t.true(busOf(' "TCP://n1@127.0.0.1:1"\r').isListenedAt);
  await t.throwsAsync(busOf('"memory:"\r').check(directory), { message: /a process of its own/ });
});

test('demo: --data --fast creates nothing, and --fresh=no deletes nothing', (t) => {
  const folder = dataFolder(t);
  t.like(run(folder, 'demo', '--once', '--data', '--fast'), { status: 2 });
  t.deepEqual(readdirSync(folder), []);
  // An earlier release has created this directory.
  const kept = join(folder, 'data\r', 'n1');
  mkdirSync(kept, { recursive: true });
  writeFileSync(join(kept, 'kept'), '');
  const { stderr } = run(folder, 'demo', '--once', '--fresh=no', '--data', 'data\r', '--input', 'a\u001b[2J\nb');
  t.regex(stderr, /^paxakos: --data is "data\\r", which exists and is used.*\n.*cannot read a\\u001b\[2J\\nb: ENOENT/);
  t.deepEqual([readdirSync(folder), readdirSync(kept)], [['data\r'], ['kept']]);
});

test('an error shows neither a control character nor a password', (t) => {
  const { stderr } = run(dataFolder(t), 'demo', '--buss=nats://me:secret@host\u001b[2J');
  t.is(stderr, 'paxakos: unknown option --buss=nats://***@host\\u001b[2J: see paxakos --help\n');
});

test('a mistyped command gets a suggestion, and with --json each error has a code', (t) => {
  const folder = dataFolder(t);
  const errorOf = (...args: string[]): unknown => JSON.parse(run(folder, ...args).stdout).error;
  t.deepEqual(errorOf('member', 'list', '--json'), {
    code: 'USAGE',
    message: 'unknown command member: did you mean members?',
    exitCode: 2,
  });
  t.like(errorOf('inspect', '--json=yes', 'a', 'b'), { code: 'USAGE' });
  t.like(errorOf('inspect', '--json', '.'), { code: 'NOT_FOUND', exitCode: 5 });
});
