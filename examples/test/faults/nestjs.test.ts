// Goal: the NestJS example ends its requests, then its jobs, and only then closes what they use. Method: a real process.
import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import test from 'ava';

test('NestJS example: SIGTERM during a backlog fails no job and no request', async (t) => {
  const program = fileURLToPath(new URL('./nestjs-program.js', import.meta.url));
  const { stdout } = await promisify(execFile)(process.execPath, [program], { timeout: 120_000 });
  t.deepEqual(stdout.trim().split('\n').sort(), ['answered', 'failed: 0']);
});
