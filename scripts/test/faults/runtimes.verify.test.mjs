// Goal: on each runtime, an aborted job that returns has succeeded, and no handler that ignores its signal is blamed. Method: real Bun and Deno.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ApplicationFolder } from '@paxakos/testing';
import test from 'ava';
import { ensureRuntime } from '../../bootstrap.mjs';
import { publicPackages, succeeds } from '../workspace.mjs';

const program = `
  import { once } from 'node:events';
  import { createServer } from 'node:http';
  import { setTimeout as sleep } from 'node:timers/promises';
  import { startNode } from 'paxakos';

  const silent = createServer(() => {}).listen(0, '127.0.0.1');
  await once(silent, 'listening');
  const node = await startNode({ id: 'a', members: ['a'], transport: 'memory:', schedules: true, logger: false });
  const warnings = [];
  node.on('trouble', ({ trouble }) => warnings.push(trouble.reason ?? ''));
  const hasWarning = (kind, text) => warnings.some((each) => each.includes('"' + kind + '"') && each.includes(text));
  const handlers = {
    async ignores() {
      while (!hasWarning('ignores', 'timeoutMs')) await sleep(10);
    },
    listens: ({ signal }) => signal.aborted || once(signal, 'abort'),
    fetches: ({ signal }) => fetch('http://127.0.0.1:' + silent.address().port, { signal }).catch(() => {}),
  };
  const failed = [];
  for (const [kind, handler] of Object.entries(handlers)) {
    void node.schedules.handle(kind, handler, { timeoutMs: 50, graceMs: 600_000 });
    await node.schedules.plan(kind, '1');
    while (['waiting', 'running'].includes((await node.schedules.job(kind, '1'))?.state)) await sleep(10);
    if (await node.schedules.job(kind, '1')) failed.push(kind);
  }
  console.log('failed: ' + failed);
  await node.stop();
  process.exit();`;

for (const { name, args } of [
  { name: 'node', args: [] },
  { name: 'bun', args: ['--no-install'] },
  { name: 'deno', args: ['run', '-A'] },
])
  test.serial(`${name}: only a handler that takes its signal fails if it returns after a timeout`, async (t) => {
    const cwd = new ApplicationFolder(
      t,
      publicPackages.map(({ folder }) => folder),
    ).path;
    writeFileSync(join(cwd, 'jobs.mjs'), program);
    const command = name === 'node' ? process.execPath : await ensureRuntime(name);
    const env = { DENO_DIR: join(cwd, 'cache'), DENO_NO_UPDATE_CHECK: '1', DO_NOT_TRACK: '1', NO_PROXY: '127.0.0.1' };
    t.is(/failed: (.*)/.exec(await succeeds(t, command, [...args, 'jobs.mjs'], { cwd, env }))[1], 'listens,fetches');
  });
