// Goal: the release before jobs never applies an entry without its job in silence (H112). Method: its processes and those of the working
// tree use the same directories.
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import test from 'ava';
import { installRelease } from '../../releases/releases.mjs';

const pathOf = (relative) => fileURLToPath(new URL(`../../../${relative}`, import.meta.url));
const [former, present] = ['old', 'new'].map((name) => mkdtempSync(join(tmpdir(), `paxakos-${name}-`)));

/** Prints the result of one task, and kills itself. The module of the task `start` plans nothing. The directory keeps its old names. */
const program = `import { readdirSync, writeSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { applyWith, defineMember, startNode } from 'paxakos';
const [storage, task] = process.argv.slice(2);
const order = (_, { plan }) => void (task === 'start' || plan('mail', 'ada'));
const create = () => ({ apply: applyWith({ order }), freeze: () => 0 });
const member = defineMember({ state: { create, thaw: create } });
const tasks = {
  start: () => 'started',
  async order(node) {
    await (await node.append({ id: '1', type: 'order' })).applied();
    while (!readdirSync(storage).some((name) => name.endsWith('.snap'))) await sleep(10);
    return 'ordered';
  },
  handle: (node) => new Promise((resolve) => node.schedules.handle('mail', ({ key }) => resolve(key))),
};
const starting = startNode({ id: 'a', members: ['a'], transport: 'memory:', storage, member, schedules: true, formatVersionMax: 7, logger: false });
writeSync(1, await starting.then(tasks[task]).catch((error) => error.code));
process.kill(process.pid, 'SIGKILL');`;

test.before('install', () => {
  installRelease(pathOf('tests/releases/9ab94b9a/packages.tar.br'), former);
  symlinkSync(pathOf('examples/node_modules'), join(present, 'node_modules'));
  for (const folder of [former, present]) writeFileSync(join(folder, 'app.mjs'), program);
});
test.after.always('clean up', () => {
  for (const folder of [former, present]) rmSync(folder, { recursive: true, force: true });
});

function run(folder, directory, task) {
  // The edit guard would store a snapshot of its own.
  const env = folder === present ? { PAXAKOS_FLAG_EDIT_GUARD: 'off' } : {};
  const args = [join(folder, 'app.mjs'), join(present, directory), task];
  return new Promise((resolve) =>
    execFile(process.execPath, args, { env, timeout: 60_000 }, (_, out, err) => resolve(out || err)),
  );
}

test.serial('H112: 9ab94b9a refuses a directory in which a handler has planned a job', async (t) => {
  t.is(await run(present, 'planned', 'order'), 'ordered');
  t.regex(await run(former, 'planned', 'start'), /^PAXAKOS_/);
  t.is(await run(present, 'planned', 'handle'), 'ada');
});

test.serial('H112: a handler that plans fails on 9ab94b9a, and its job runs after the upgrade', async (t) => {
  t.is(await run(former, 'early', 'order'), 'PAXAKOS_DISORIENTED');
  t.is(await run(present, 'early', 'handle'), 'ada');
});
