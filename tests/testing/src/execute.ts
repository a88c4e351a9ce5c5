import { type ExecFileOptions, execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { inTime } from './liveness.ts';

/**
 * Runs a program to its end, as the promise of `execFile` does. If `inTime` gives up, kills the program. The option `timeout` of `execFile`
 * would count the time of a starved machine, and its error does not name the limit.
 */
export async function execute(
  command: string,
  args: readonly string[],
  options: ExecFileOptions = {},
  limitMs?: number,
): Promise<{ readonly stdout: string; readonly stderr: string }> {
  const running = promisify(execFile)(command, args, { ...options, encoding: 'utf8' });
  const streams = [running.child.stdout, running.child.stderr];
  let output = '';
  for (const stream of streams) stream?.on('data', (text) => (output += text));
  try {
    return await inTime(() => `${output}the end of ${[command, ...args].join(' ')}`, running, limitMs);
  } finally {
    running.child.kill('SIGKILL');
    // The children of a shell outlive it, and would keep its pipes open.
    for (const stream of streams) stream?.destroy();
  }
}
