// Goal: release 0.6 never skips an entry whose ticket names a predecessor, and `formatVersionMax: 8` keeps the way back open (H41). Method: its
// processes and those of the working tree use the same directories.
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { livenessMs } from '@paxakos/testing';
import test from 'ava';
import { root } from '../../bootstrap.mjs';
import { installRelease } from '../../releases/releases.mjs';

const [former, present] = ['old', 'new'].map((name) => mkdtempSync(join(tmpdir(), `paxakos-${name}-`)));

/** Makes three appends that overlap, prints the last outcome, and ends. The edit guard would store a snapshot of its own. */
const program = `import { writeSync } from 'node:fs';
import { startNode } from 'paxakos';
const [storage, ending, formatVersionMax] = JSON.parse(process.argv[2]);
const counter = (count = 0) => ({ apply: () => (count += 1), freeze: () => count });
const options = { id: 'a', members: ['a'], transport: 'memory:', storage, flags: { editGuard: false }, logger: false };
async function use(node) {
  const commits = await Promise.all([1, 2, 3].map(() => node.append({ id: crypto.randomUUID(), type: 'count' })));
  const count = await commits[2].applied();
  if (ending === 'stop') await node.stop();
  return String(count);
}
const starting = startNode({ ...options, state: { create: counter, thaw: counter }, ...(formatVersionMax && { formatVersionMax }) });
writeSync(1, await starting.then(use).catch((error) => error.code));
process.kill(process.pid, 'SIGKILL');`;

test.before('install', () => {
  installRelease(join(root, 'tests/releases/aac1d530/packages.tar.br'), former);
  symlinkSync(join(root, 'examples/node_modules'), join(present, 'node_modules'));
  for (const folder of [former, present]) writeFileSync(join(folder, 'app.mjs'), program);
});
test.after.always('clean up', () => {
  for (const folder of [former, present]) rmSync(folder, { recursive: true, force: true });
});

function run(folder, directory, ...rest) {
  const args = [join(folder, 'app.mjs'), JSON.stringify([join(present, directory), ...rest])];
  return new Promise((resolve) =>
    execFile(process.execPath, args, { timeout: livenessMs }, (_, out, err) => resolve(out || err)),
  );
}

test('H41: aac1d530 refuses a log with ordered appends, and leaves it whole', async (t) => {
  t.is(await run(present, 'ordered', 'kill'), '3');
  t.is(await run(former, 'ordered', 'kill'), 'PAXAKOS_STORAGE_VERSION');
  t.is(await run(present, 'ordered', 'stop'), '6');
  t.is(await run(former, 'ordered', 'kill'), '9', 'the snapshot of a clean stop covers these entries');
});

test('H41: with formatVersionMax 8, aac1d530 continues a log with appends that have overlapped', async (t) => {
  t.is(await run(present, 'capped', 'kill', 8), '3');
  t.is(await run(former, 'capped', 'kill'), '6');
});
