// Goal: every sample that runs until it is stopped exits cleanly on SIGTERM. Method: run one node of each sample without its peers. It
// signals itself as soon as it listens for signals, which is before its node has started, or later, when it waits for a majority.
import { execFile } from 'node:child_process';
import { cpSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { freePort } from '@paxakos/servers';
import { dataFolder, livenessMs, withoutSlowness } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';

const pathOf = (path: string): string => fileURLToPath(new URL(path, import.meta.url));

/** Returns a module that sends SIGTERM twice, `delayMs` after the sample has added its listener. Until then, the signal is fatal. */
const signaller = (delayMs: number): string => `
  const raise = () => process.kill(process.pid, 'SIGTERM');
  process.on('newListener', (name) => name === 'SIGTERM' && setTimeout(() => (raise(), setTimeout(raise, 5).unref()), ${delayMs}));`;

async function run(t: ExecutionContext, sample: string, delayMs: number): Promise<object> {
  const cwd = dataFolder(t);
  cpSync(pathOf('../../src/programs'), join(cwd, 'programs'), { recursive: true });
  symlinkSync(pathOf('../../../node_modules'), join(cwd, 'node_modules'));
  writeFileSync(join(cwd, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(cwd, 'signaller.js'), signaller(delayMs));
  let program = readFileSync(pathOf(`../../src/${sample}.js`), 'utf8');
  for (const port of new Set(program.match(/\b7[12]0\d\b/g)))
    program = program.replaceAll(new RegExp(`\\b${port}\\b`, 'g'), `${await freePort()}`);
  writeFileSync(join(cwd, `${sample}.js`), program);
  const env = { ...process.env, PAXAKOS_BUS: `tcp+unix://${cwd}` };
  const options = { cwd, env, timeout: livenessMs, killSignal: 'SIGKILL' } as const;
  return await new Promise((resolve) => {
    execFile(process.execPath, ['--import=./signaller.js', `${sample}.js`], options, (error, _, stderr) =>
      resolve({ end: error?.signal ?? error?.code ?? 0, stderr: withoutSlowness(stderr) }),
    );
  });
}

for (const sample of ['job', 'stock', 'programs/lock', 'programs/cron', 'programs/config'])
  test.serial(
    `H99: the sample ${sample} exits cleanly on SIGTERM, during its start and without a majority`,
    async (t) => {
      for (const end of await Promise.all([run(t, sample, 0), run(t, sample, 800)]))
        t.deepEqual(end, { end: 0, stderr: '' });
    },
  );
