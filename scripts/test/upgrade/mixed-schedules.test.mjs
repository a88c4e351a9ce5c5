// Goal: a process of release a4d013c6 obeys a pause, and keeps the history. Method: a member of that release is the only one that runs the
// schedule, and a client of the working tree controls it. Jobs are neither accepted nor dropped by a member without them.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import test from 'ava';
import { root } from '../../bootstrap.mjs';
import { installRelease, releasesWith } from '../../releases/releases.mjs';

const load = (file) => import(pathToFileURL(file).href);

test('H41: a process of a4d013c6 runs no tick of a pause, and keeps what newer processes store', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'paxakos-up-'));
  t.teardown(() => rmSync(folder, { recursive: true, force: true }));
  installRelease(releasesWith('packages.tar.br').find(({ name }) => name === 'a4d013c6').path, folder);
  writeFileSync(join(folder, 'entry.mjs'), "export * from 'paxakos';");
  const former = await load(join(folder, 'entry.mjs'));
  const present = await load(join(root, 'packages/paxakos/dist/index.js'));
  const shared = { members: [{ id: 'a' }], transport: `tcp+unix://${folder}`, schedules: true, logger: false };
  const node = await former.startNode({ ...shared, id: 'a', storage: join(folder, 'data') });
  const client = await present.connect(shared);
  t.teardown(() => client.stop().finally(() => node.stop()));
  const ticks = [];
  const job = ({ scheduledAt }) => ticks.push(Number(scheduledAt));
  const options = { missed: 'all' };
  const twoMore = async () => {
    for (const count = ticks.length; ticks.length < count + 2; ) await sleep(20);
  };

  const withdrawal = new AbortController();
  const running = client.schedules.run('report', 500, job, { ...options, signal: withdrawal.signal });
  await twoMore();
  await client.schedules.pause('report');
  const pausedAt = Date.now();
  withdrawal.abort();
  await running;
  void node.schedules.run('report', 500, job, options);
  await node.schedules.list();
  await sleep(1_500);
  const resumedAt = Date.now();
  await client.schedules.resume('report');
  await twoMore();

  t.false(ticks.some((tick) => tick > pausedAt && tick < resumedAt));
  t.is(new Set(ticks).size, ticks.length);
  const nodes = (await client.schedules.history('report')).map((run) => run.node);
  t.deepEqual([nodes[0], nodes.at(-1)], ['a', client.id]);
});

test('H111: jobs wait for the upgrade of a member of 9ab94b9a, which then refuses the data', async (t) => {
  const folder = mkdtempSync(join(tmpdir(), 'paxakos-up-'));
  t.teardown(() => rmSync(folder, { recursive: true, force: true }));
  installRelease(releasesWith('packages.tar.br').find(({ name }) => name === '9ab94b9a').path, folder);
  writeFileSync(join(folder, 'entry.mjs'), "export * from 'paxakos';");
  const former = await load(join(folder, 'entry.mjs'));
  const present = await load(join(root, 'packages/paxakos/dist/index.js'));
  const shared = { members: [{ id: 'a' }], transport: `tcp+unix://${folder}`, schedules: true, logger: false };
  // With its new names, the directory would be refused whatever its state.
  const member = { ...shared, id: 'a', storage: join(folder, 'data'), formatVersionMax: 7 };
  let node = await former.startNode(member);
  const client = await present.connect(shared);
  t.teardown(() => client.stop().finally(() => node.stop()));
  const run = new Promise((resolve, reject) => void client.schedules.handle('mail', resolve).catch(reject));
  await t.throwsAsync(client.schedules.plan('mail', 'early'), { code: 'PAXAKOS_UPGRADE' });
  await node.stop();
  node = await present.startNode(member);
  await client.schedules.plan('other', 'kept');
  await client.schedules.plan('mail', 'late');
  t.like(await run, { key: 'late' });
  await node.stop();
  await t.throwsAsync(former.startNode(member), { code: 'PAXAKOS_SNAPSHOT' });
  node = await present.startNode(member);
  t.like(await node.schedules.jobs('other'), [{ key: 'kept' }]);
});
