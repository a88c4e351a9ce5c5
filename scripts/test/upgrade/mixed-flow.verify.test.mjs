// Goal: flow control works as far as its newer end can provide it, and harms no older one (H113). Method: a replica of 9ab94b9a, which
// lacks it, and one of the working tree host the member for each other, while the other one holds a lock and makes many large calls.
import { execFile, fork } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { dataFolder, livenessMs } from '@paxakos/testing';
import test from 'ava';
import { installRelease, releasesWith } from '../../releases/releases.mjs';
import { installWorkingTree } from './install-working-tree.mjs';

const program = `import { startReplica } from 'paxakos';
const [storage, reads, watches] = process.argv.slice(2);
const replica = await startReplica({ storage, maps: { goods: true }, locks: { durationMs: 60_000 } });
if (reads === undefined) process.on('message', () => {}).send('ready');
else {
  const { goods } = replica.maps;
  const lock = await replica.locks.take('held');
  await goods.set('large', 'x'.repeat(150_000));
  await goods.set('small', 1);
  const all = Array.from({ length: Number(watches) }, () => goods.watch('small'));
  await Promise.all(all.map((watch) => watch.next()));
  const lists = await Promise.all(Array.from({ length: Number(reads) }, () => goods.entries({ prefix: 'large' })));
  await goods.set('small', 2);
  const changes = await Promise.all(all.map((watch) => watch.next()));
  console.log([lists.flat().length, changes.filter(({ value }) => value.value === 2).length, lock.signal.aborted].join(" "));
  await replica.stop();
}`;

test('H113: a new host paces its answers to an old replica, and a new replica shares its watches at an old host', async (t) => {
  const [former, present] = [dataFolder(t), dataFolder(t)];
  installRelease(releasesWith('packages.tar.br').find(({ name }) => name === '9ab94b9a').path, former);
  await installWorkingTree(present);
  for (const folder of [former, present]) writeFileSync(join(folder, 'replica.mjs'), program);
  for (const [hosting, calling, reads, watches] of [
    [present, former, 100, 100],
    [former, present, 10, 16_500],
  ]) {
    const data = dataFolder(t);
    const host = fork(join(hosting, 'replica.mjs'), [data], { execArgv: [] });
    t.teardown(async () => host.kill('SIGKILL') && (await once(host, 'exit')));
    await once(host, 'message', { signal: AbortSignal.timeout(livenessMs) });
    const args = [join(calling, 'replica.mjs'), data, reads, watches];
    const { stdout, stderr } = await promisify(execFile)(process.execPath, args, { timeout: livenessMs });
    t.is(stdout.trim(), `${reads} ${watches} false`);
    t.notRegex(stderr, /large block|format version/);
  }
});
