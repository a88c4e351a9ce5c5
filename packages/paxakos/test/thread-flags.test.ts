// Goal: the member's thread gets the flags of its process, or no thread starts. Method: the `process.execArgv` that Node.js
// shows. `faults/thread-inheritance.test.ts` runs real programs.
import test from 'ava';
import type { Launch } from '../src/replica/thread/process-flags.ts';
import { threadFlags } from '../src/replica/thread/thread-settings.ts';

const flagsFor = (line: string, launch: Partial<Launch> = {}): string[] =>
  threadFlags({ execArgv: line.split(' '), argv: [], options: undefined, ...launch });

test('H107 no thread starts in a process with a configuration file', (t) => {
  for (const [line, argv] of [
    ['--experimental-default-config-file --trace-exit', []],
    ['--experimental-config-file own.json', []],
    ['--experimental-config-file=own.json', []],
    ['--config-file=node.config.json', []],
    ['', ['node', 'app.js', '--experimental-config-file=own.json']],
  ] as const)
    t.throws(() => flagsFor(line, { argv }), { code: 'UNLIKE_PROCESS', message: /config-file.* on the command line/ });
});

test('H107 an argument --config-file of the application costs no thread', (t) => {
  t.deepEqual(flagsFor('', { argv: ['node', 'app.js', '--config-file=own.json'] }), []);
});

test('H107 the thread gets the flags of newer versions of Node.js, and quoted ones', (t) => {
  const flags = ['--experimental-import-text', '--experimental-stream-iter', '--no-async-context-frame'];
  const line = `--experimental-package-map map.json ${flags.join(' ')}`;
  t.deepEqual(flagsFor(line, { options: String.raw`--conditions="a \"b\"" -C c\d` }), [
    '--conditions=a "b"',
    String.raw`--conditions=c\d`,
    '--experimental-package-map=map.json',
    ...flags,
  ]);
});
