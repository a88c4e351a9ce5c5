// Goal: the member's thread gets the flags of its process, in the spelling of each version of Node.js. Method: the `process.execArgv` that
// Node.js 22.24, 24.9, 24.23 and 26.15 show. `faults/thread-inheritance.test.ts` runs real programs.
import { writeFileSync } from 'node:fs';
import { dataFolder } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { threadFlags } from '../src/replica/thread/thread-settings.ts';

const conditions = (name: string) => ({ nodeOptions: { conditions: [name], import: ['./agent.js'] } });
const major = Number.parseInt(process.versions.node, 10);
const files = {
  'node.config.json': conditions('default'),
  'own.json': conditions('own'),
  'versions.json': {
    configs: [major - 1, major, major + 1].map((nodeVersion) => ({
      nodeVersion,
      config: conditions(`v${nodeVersion}`),
    })),
  },
};

function flagsFor(t: ExecutionContext, line: string): string[] {
  const [{ execArgv, env }, cwd] = [process, process.cwd()];
  process.chdir(dataFolder(t));
  Object.assign(process, { execArgv: line.split(' '), env: {} });
  try {
    for (const [name, config] of Object.entries(files)) writeFileSync(name, JSON.stringify(config));
    return threadFlags();
  } finally {
    Object.assign(process, { execArgv, env });
    process.chdir(cwd);
  }
}

test.serial('H107 the thread gets the flags of a configuration file, but not its agents', (t) => {
  for (const [line, condition] of [
    ['--experimental-default-config-file --trace-exit', 'default'],
    ['--experimental-config-file own.json', 'own'],
    ['--experimental-config-file=own.json', 'own'],
    ['--config-file=node.config.json', 'default'],
    ['--config-file=own.json --experimental-config-file=own.json', 'own'],
    ['--config-file=versions.json', `v${major}`],
  ] as const)
    t.deepEqual(flagsFor(t, line), [`--conditions=${condition}`], line);
});

test.serial('H107 the thread does not guess which of several configuration files Node.js has read', (t) => {
  const refusal = { code: 'UNLIKE_PROCESS', message: /\(node\.config\.json, own\.json\).*pass only one/ };
  t.throws(() => flagsFor(t, '--experimental-default-config-file --experimental-config-file=own.json'), refusal);
  t.throws(() => flagsFor(t, '--config-file=node.config.json --config-file=own.json'), refusal);
});

test.serial('H107 the thread gets the flags that change an import in newer versions of Node.js', (t) => {
  const flags = ['--experimental-import-text', '--experimental-stream-iter', '--no-experimental-ffi'];
  t.deepEqual(flagsFor(t, `--experimental-package-map map.json ${flags.join(' ')}`), [
    '--experimental-package-map=map.json',
    ...flags,
  ]);
});
