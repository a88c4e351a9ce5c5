// Goal: replicas survive the faults of their host and of whole machines. Method: real processes. A directory stands for a machine.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { freePort } from '@paxakos/servers';
import { isVerifying, Starvation, until } from '@paxakos/testing';
import test from 'ava';
import { ask, healthAt, type ReplicaProcess, ReplicaSite } from './replica-site.ts';

if (isVerifying)
  test('three machines of two processes survive a reload of all at once, and the loss of a machine', async (t) => {
    const [site, starvation] = [new ReplicaSite(t), new Starvation(t)];
    const members = ['a', 'b', 'c'];
    const addresses = await Promise.all(members.map(async (id) => `${id}@127.0.0.1:${await freePort()}`));
    const start = (id: string) => site.start({ id, members, transport: `tcp://${addresses.join()}`, storage: id });
    const startAll = async () => [
      ...(await Promise.all(members.map(start))),
      ...(await Promise.all(members.map(start))),
    ];
    const old = await startAll();
    const next = await startAll();
    let turn = 0;
    const portIn = (all: readonly ReplicaProcess[]) => () => all[turn++ % all.length]?.port as number;
    let endLoad = site.load(portIn(next));
    await site.nextTick();
    t.deepEqual(await Promise.all(old.map((each) => site.end(each, 'SIGINT'))), [0, 0, 0, 0, 0, 0]);
    await site.nextTick();
    t.deepEqual(starvation.unexcused(await endLoad()), []);
    site.checkEveryTick();
    const healths = await Promise.all(next.map(({ port }) => healthAt(port)));
    t.deepEqual(healths.flatMap(({ isHost, member }) => (isHost ? member : [])).sort(), members);

    const [lost, survivors] = [next.filter((_, at) => at % 3 === 0), next.filter((_, at) => at % 3 !== 0)];
    endLoad = site.load(portIn(survivors));
    await Promise.all(lost.map((each) => site.end(each, 'SIGKILL')));
    for (const { port } of survivors) await site.write(port);
    await site.nextTick();
    t.deepEqual(starvation.unexcused(await endLoad()), []);
    t.deepEqual(starvation.unexcused(site.lostLocks()), []);
    await site.checkSafety((await start('a')).port);
  });

test('a host whose event loop blocks for 15 s costs the others no write and no lock', async (t) => {
  const [site, starvation] = [new ReplicaSite(t), new Starvation(t)];
  const host = await site.start({ storage: 'data' });
  const other = await site.start({ storage: 'data' });
  const end = join(site.folder, 'end');
  const blocked = ask(host.port, 'block', end);
  await until('the block', () => site.all('blocks').length > 0);
  const endLoad = site.load(() => other.port);
  await sleep(15_000);
  await site.nextTick();
  t.deepEqual(starvation.unexcused(await endLoad()), []);
  t.like(await healthAt(other.port), { isHost: false, host: { pid: host.pid } });
  t.deepEqual(starvation.unexcused(site.lostLocks(other.pid)), []);
  t.log(`${site.acknowledged.length} writes during the block`);
  writeFileSync(end, '');
  await blocked;
  await site.checkSafety(host.port);
});

test('a paused host keeps the directory, and the others name it, also while they start', async (t) => {
  const site = new ReplicaSite(t);
  const host = await site.start({ storage: 'data' });
  const other = await site.start({ storage: 'data' });
  await site.write(other.port);
  host.child.kill('SIGSTOP');
  const late = site.spawn({ storage: 'data' });
  const naming = new RegExp(`process ${host.pid} on .* holds .* SIGSTOP`);
  for (const { pid } of [other, late])
    await until('the warning', () => site.all('log').some((line) => line.pid === pid && naming.test(`${line.value}`)));
  t.like(await healthAt(other.port), { isHealthy: false, isHost: false, host: { pid: host.pid } });
  await site.end(host, 'SIGKILL');
  await site.checkSafety((await site.ready(late)).port);
});
