// AVA loads this module into the process of each test file. It prints the times of that file as a comment of TAP, for `totals.mjs`.
import { existsSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { resolve } from 'node:path';

const { meta } = createRequire(resolve('package.json'))('ava').default;
const name = meta.file.replace(/^.*\/test\/|(\.test)?\.m?js$/g, '');

/** Only Linux tells the processor time of the processes that a test has started, in hundredths of a second. */
function processorTime(path = '/proc/self/stat') {
  if (!existsSync(path)) return '';
  const ticks = readFileSync(path, 'utf8').split(') ').at(-1).split(' ').slice(11, 15);
  return ` (CPU ${Math.round(ticks.reduce((sum, each) => sum + Number(each), 0) / 100)} s)`;
}

process.once('exit', () =>
  process.stdout.write(`# ${name} took ${Math.round(process.uptime())} s${processorTime()}\n`),
);
