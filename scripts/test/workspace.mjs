// Functions that several tests share. They list the public packages, and run tools.
import { spawn } from 'node:child_process';
import { withoutSlowness } from '@paxakos/testing';
import { environment, publicPackagesOf, root } from '../bootstrap.mjs';

export const publicPackages = publicPackagesOf(root);

/** Runs a program without input. Resolves to `{ code, output }`; `output` holds stdout and stderr. */
export function run(command, args, { cwd = root, env = {}, timeout } = {}) {
  return new Promise((done, fail) => {
    const child = spawn(command, args, {
      cwd,
      timeout,
      env: { ...environment(), NO_COLOR: '1', ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
    });
    let output = '';
    for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk));
    child.on('error', fail);
    child.on('close', (code) => done({ code, output }));
  });
}

/** Runs a program and returns its output, without warnings of a slow machine. Fails the test if the exit code is not 0. */
export async function succeeds(t, ...args) {
  const { code, output } = await run(...args);
  if (code !== 0) t.log(output);
  t.is(code, 0, `${args[0]} ${args[1].join(' ')}`);
  return withoutSlowness(output);
}
