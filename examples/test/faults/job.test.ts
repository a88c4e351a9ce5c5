// Goal: in the example of elections, one of three nodes runs the job, and another one takes over. Method: real processes, on free
// ports.
import { spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { freePort } from '@paxakos/servers';
import test from 'ava';

const modules = fileURLToPath(new URL('../../../node_modules', import.meta.url));

test('job sample: one of three nodes runs the job, and another one takes over when it stops', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'paxakos-job-'));
  t.teardown(() => rm(folder, { recursive: true, force: true }));
  await symlink(modules, join(folder, 'node_modules'));
  await writeFile(join(folder, 'package.json'), '{ "type": "module" }');
  const ports = [await freePort(), await freePort(), await freePort()];
  const sample = await readFile(new URL('../../src/job.js', import.meta.url), 'utf8');
  await writeFile(
    join(folder, 'job.js'),
    sample.replace(/\b720([123])\b/g, (_, number) => `${ports[Number(number) - 1]}`),
  );
  const output = new EventEmitter();
  const start = (id: string) => {
    const child = spawn(process.execPath, ['job.js', id], { cwd: folder, stdio: ['ignore', 'pipe', 'inherit'] });
    createInterface(child.stdout).on('line', (line) => output.emit('line', line));
    t.teardown(() => child.kill('SIGKILL'));
    return child;
  };
  const nodes = new Map(['a', 'b', 'c'].map((id) => [id, start(id)]));

  const [line] = (await once(output, 'line')) as [string];
  t.regex(line, /^[abc] writes the report$/);
  const writer = nodes.get(line.charAt(0));
  writer?.kill('SIGTERM');
  t.deepEqual(await once(writer as EventEmitter, 'close'), [0, null]);
  const [next] = (await once(output, 'line')) as [string];
  t.regex(next, /^[abc] writes the report$/);
  t.not(next, line);
});
