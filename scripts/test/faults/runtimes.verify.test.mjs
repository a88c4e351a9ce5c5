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
  for (const [kind, handler] of Object.entries(handlers)) {
    void node.schedules.handle(kind, handler, { timeoutMs: 50, graceMs: 600_000 });
    await node.schedules.plan(kind, '1');
    while (await node.schedules.job(kind, '1')) await sleep(10);
  }
  console.log('blamed: ' + Object.keys(handlers).filter((kind) => hasWarning(kind, 'as a success')));
  await node.stop();
  process.exit();`;

for (const { name, args, blamed } of [
  { name: 'node', args: [], blamed: 'listens,fetches' },
  { name: 'bun', args: ['--no-install'], blamed: 'listens' },
  { name: 'deno', args: ['run', '-A'], blamed: 'listens' },
])
  test.serial(`${name}: only a handler that uses its signal is blamed for a return after the abort`, async (t) => {
    const cwd = new ApplicationFolder(
      t,
      publicPackages.map(({ folder }) => folder),
    ).path;
    writeFileSync(join(cwd, 'jobs.mjs'), program);
    const command = name === 'node' ? process.execPath : await ensureRuntime(name);
    const env = { DENO_DIR: join(cwd, 'cache'), DENO_NO_UPDATE_CHECK: '1', DO_NOT_TRACK: '1', NO_PROXY: '127.0.0.1' };
    t.is(/blamed: (.*)/.exec(await succeeds(t, command, [...args, 'jobs.mjs'], { cwd, env }))[1], blamed);
  });
