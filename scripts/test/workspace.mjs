// Functions that several tests share. They list the public packages, and run tools.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { inTime, withoutSlowness } from '@paxakos/testing';
import { environment, publicPackagesOf, root } from '../bootstrap.mjs';

export const publicPackages = publicPackagesOf(root);

/** Runs a program without input. Resolves to `{ code, output }`; `output` holds stdout and stderr. With `limitMs`, waits as `inTime` does. */
export async function run(command, args, { cwd = root, env = {}, limitMs } = {}) {
  const child = spawn(command, args, {
    cwd,
    env: { ...environment(), NO_COLOR: '1', ...env },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (chunk) => (output += chunk));
  const what = () => `${output}\nthe end of ${[command, ...args].join(' ')}`;
  const closing = once(child, 'close');
  const [code] = await (limitMs === undefined ? closing : inTime(what, closing, limitMs)).finally(() =>
    child.kill('SIGKILL'),
  );
  return { code, output };
}

/** Runs a program and returns its output, without warnings of a slow machine. Fails the test if the exit code is not 0. */
export async function succeeds(t, ...args) {
  const { code, output } = await run(...args);
  if (code !== 0) t.log(output);
  t.is(code, 0, `${args[0]} ${args[1].join(' ')}`);
  return withoutSlowness(output);
}
