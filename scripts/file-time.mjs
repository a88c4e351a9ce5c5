// AVA loads this module into the process of each test file. It prints the time of that file as a comment of TAP, for `totals.mjs`.
import { createRequire } from 'node:module';
import { resolve } from 'node:path';

const { meta } = createRequire(resolve('package.json'))('ava');
const name = meta.file.replace(/^.*\/test\/|(\.test)?\.m?js$/g, '');

process.once('exit', () => process.stdout.write(`# ${name} took ${Math.round(process.uptime())} s\n`));
