// Goal: the member's thread gets the flags of its process, or no thread starts. Method: the `process.execArgv` that Node.js 22.24, 24.9,
// 24.23 and 26.15 show. `faults/thread-inheritance.test.ts` runs real programs.
import { statSync, writeFileSync } from 'node:fs';
import { dataFolder } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import type { Launch } from '../src/replica/thread/process-flags.ts';
import { threadFlags } from '../src/replica/thread/thread-settings.ts';

const conditions = (name: string) => ({ nodeOptions: { conditions: [name], import: ['./agent.js'] } });
const files = {
  'node.config.json': conditions('default'),
  'own.json': conditions('own'),
  'versions.json': { configs: [{ nodeVersion: 24, config: conditions('own') }] },
  'off.json': { nodeOptions: { 'experimental-sqlite': false } },
  'harmless.json': { nodeOptions: { 'enable-source-maps': true, import: ['./agent.js'] } },
};

function flagsFor(t: ExecutionContext, line: string, launch: Partial<Launch> = {}): string[] {
  const cwd = process.cwd();
  process.chdir(dataFolder(t));
  try {
    for (const [name, config] of Object.entries(files)) writeFileSync(name, JSON.stringify(config));
    const startedAt = statSync('harmless.json').mtimeMs;
    return threadFlags({ execArgv: line.split(' '), argv: [], options: undefined, startedAt, major: 24, ...launch });
  } finally {
    process.chdir(cwd);
  }
}

test.serial('H107 the thread gets the flags of a configuration file, but not its agents', (t) => {
  for (const [line, flag] of [
    ['--experimental-default-config-file --trace-exit', '--conditions=default'],
    ['--experimental-config-file own.json', '--conditions=own'],
    ['--experimental-config-file=own.json', '--conditions=own'],
    ['--config-file=node.config.json', '--conditions=default'],
    ['--config-file=own.json --experimental-config-file=./own.json', '--conditions=own'],
    ['--config-file=off.json', '--no-experimental-sqlite'],
  ] as const)
    t.deepEqual(flagsFor(t, line), [flag], line);
});

test.serial('H107 no thread starts with flags that Node.js may not have applied', (t) => {
  for (const [line, launch, message] of [
    ['--config-file=node.config.json --config-file=own.json', {}, /only one of .*node\.config\.json, .*own\.json/],
    ['--config-file=own.json', { options: '' }, /NODE_OPTIONS .*; pass --conditions=own on the command line/],
    ['--config-file=versions.json', {}, /"configs"/],
    ['--experimental-config-file=off.json', { major: 22 }, /may ignore a false/],
    ['', { argv: ['node', 'app.js', '--experimental-config-file=own.json'] }, /after the script/],
    ['--config-file=harmless.json', { startedAt: Date.now() - 60_000 }, /harmless\.json has changed/],
    ['--config-file=gone.json', {}, /gone\.json cannot be read/],
  ] as const)
    t.throws(() => flagsFor(t, line, launch), { code: 'UNLIKE_PROCESS', message });
});

test.serial('H107 a doubt about flags that change no result costs no thread', (t) => {
  t.deepEqual(flagsFor(t, '--config-file=harmless.json', { options: '' }), ['--enable-source-maps']);
  t.deepEqual(flagsFor(t, '', { argv: ['node', 'app.js', '--config-file=own.json'] }), []);
});

test.serial('H107 the thread gets the flags of newer versions of Node.js, and quoted ones', (t) => {
  const flags = ['--experimental-import-text', '--experimental-stream-iter', '--no-async-context-frame'];
  const line = `--experimental-package-map map.json ${flags.join(' ')}`;
  t.deepEqual(flagsFor(t, line, { options: String.raw`--conditions="a \"b\"" -C c\d` }), [
    '--conditions=a "b"',
    String.raw`--conditions=c\d`,
    '--experimental-package-map=map.json',
    ...flags,
  ]);
});
