// Goal: a node without a decoration may wait or refuse, but it says why, and names the decoration. A member that cannot get the state gets
// no vote. Method: bare nodes that retain almost no log, on a virtual clock.
import test, { type ExecutionContext } from 'ava';
import { createNode, type Health, never } from '../../src/index.ts';
import { startedCluster, type TestCluster } from './test-cluster.ts';
import { TestDisk } from './test-disk.ts';
import { add } from './test-state.ts';

const trimming = { window: 8, disks: true, retain: 0, tuning: { recentBytesMax: 1 } };
const small = { snapshotEveryBytes: 1_024 };
const remedy = /needs a snapshot.*add the catchUp decoration to every member/;

const healthOf = (cluster: TestCluster, id: string): Promise<Health> => cluster.clock.run(cluster.node(id).health());
const textOf = ({ details }: Health, code: string): string =>
  details.flatMap((each) => (each.code === code ? `${each.message}: ${each.remedy}` : [])).join();
const messageOf = async (cluster: TestCluster, call: Promise<unknown>): Promise<string> =>
  ((await cluster.clock.failure(call)) as Error).message;

async function write(cluster: TestCluster): Promise<void> {
  for (let count = 0; count < 100; count += 1) await cluster.append('a', add());
}

function abortedAfter(cluster: TestCluster, ms: number): AbortSignal {
  const controller = new AbortController();
  cluster.clock.view().after(ms, () => controller.abort());
  return controller.signal;
}

async function startNewcomer(cluster: TestCluster) {
  if (!cluster.disks.has('b')) cluster.disks.set('b', new TestDisk(0, 'disk-b'));
  return await cluster.start('b', small);
}

function printed(t: ExecutionContext): string[] {
  const lines: string[] = [];
  const { warn } = console;
  console.warn = (_, line) => void lines.push(line);
  t.teardown(() => void Object.assign(console, { warn }));
  return lines;
}

for (const how of ['add', 'promote'] as const)
  test(`P10: a new member that cannot get the state gets no vote through ${how}, and all say why`, async (t) => {
    const cluster = await startedCluster({ ...trimming, ids: ['a'] }, small);
    const a = cluster.node('a');
    await write(cluster);
    await cluster.clock.run(a.members.add(how === 'add' ? { id: 'b' } : { id: 'b', votes: false }));
    const b = await startNewcomer(cluster);
    await cluster.clock.pass(20_000);
    if (how === 'promote') {
      t.regex(await messageOf(cluster, a.members.promote('b', { signal: abortedAfter(cluster, 5_000) })), remedy);
      await cluster.clock.run(a.members.promote('b', { force: true }).catch(() => {}));
    }
    await write(cluster);
    t.is(cluster.ledger('a').sum, 200);
    t.is(b.participation.type, 'passive');
    t.regex(await messageOf(cluster, b.append(add())), remedy);
    const [ofA, ofB] = [await healthOf(cluster, 'a'), await healthOf(cluster, 'b')];
    t.deepEqual([ofA.isHealthy, ofB.isHealthy], [true, false]);
    t.regex(textOf(ofA, 'memberStranded'), remedy);
    t.regex(textOf(ofB, 'stranded'), remedy);

    await cluster.clock.run(b.installSnapshot(await a.takeSnapshot({ consistency: 'stale' })));
    if (how === 'promote') await cluster.clock.run(a.members.promote('b'));
    await cluster.clock.until(() => b.participation.type === 'active');
    t.is(await cluster.append('b', add()), 201);
    t.deepEqual([(await healthOf(cluster, 'a')).problems, (await healthOf(cluster, 'b')).problems], [[], []]);
    await cluster.stopAll();
  });

for (const isRestarted of [true, false])
  test(`P10: a new member that misses too much just before its vote gets none, ${isRestarted ? 'after' : 'without'} a restart`, async (t) => {
    const cluster = await startedCluster({ ...trimming, ids: ['a'] }, small);
    await cluster.clock.run(cluster.node('a').members.add({ id: 'b' }));
    const b = await startNewcomer(cluster);
    b.on('commit', () => cluster.network.cut('b'));
    await cluster.clock.until(() => b.members.all.length === 2);
    if (isRestarted) await cluster.stop('b');
    await write(cluster);
    cluster.network.heal();
    if (isRestarted) await startNewcomer(cluster);
    await cluster.clock.pass(20_000);
    await write(cluster);
    t.like(cluster.node('b'), { participation: { type: 'passive' }, members: { all: [{ id: 'a' }, { id: 'b' }] } });
    await cluster.stopAll();
  });

test('P10: the cluster does not wait for a new member that is still fetching the log', async (t) => {
  const cluster = await startedCluster({ window: 8, ids: ['a'] });
  await cluster.clock.run(cluster.node('a').members.add({ id: 'b' }));
  for (let count = 0; count < 3; count += 1) await write(cluster);
  const b = await cluster.start('b');
  const stopListening = b.on('commit', () => cluster.network.link('a', 'b').set({ loss: 1 }));
  await cluster.clock.pass(20_000);
  t.true(b.round > 0 && b.round < 300);
  await write(cluster);
  stopListening();
  cluster.network.link('a', 'b').set({ loss: 0 });
  await cluster.clock.until(() => b.participation.type === 'active');
  await cluster.stopAll();
});

test('members: a removal waits for a new member that is joining, but not for one that is absent or stranded', async (t) => {
  for (const newcomer of ['joining', 'absent', 'stranded']) {
    const cluster = await startedCluster({ ...trimming, ids: ['a'] }, small);
    const a = cluster.node('a');
    if (newcomer === 'stranded') await write(cluster);
    await cluster.clock.run(a.members.add({ id: 'b' }));
    if (newcomer !== 'absent') await startNewcomer(cluster);
    await cluster.clock.pass(100);
    const refusal = await cluster.clock.run(a.members.remove('a').catch((error) => error.refusal));
    t.is(refusal, newcomer === 'joining' ? undefined : 'noMajority', newcomer);
    t.is(await cluster.append(newcomer === 'joining' ? 'b' : 'a', add(0)), newcomer === 'stranded' ? 100 : 0);
    await cluster.stopAll();
  }
});

test('stranded: the health, the reads and the appends of a member that has missed too much name catchUp', async (t) => {
  const cluster = await startedCluster(trimming, small);
  cluster.kill('c');
  await write(cluster);
  const c = await cluster.start('c', small);
  await cluster.clock.pass(10_000);
  const health = await healthOf(cluster, 'c');
  t.false(health.isHealthy);
  t.regex(textOf(health, 'stranded'), remedy);
  const read = (signal?: AbortSignal) =>
    c.read(({ sum }) => sum, { consistency: 'linearizable', ...(signal && { signal }) });
  const reads = [];
  for (let count = 0; count < 7; count += 1) {
    reads.push(read().catch((error: Error) => error.message));
    await cluster.clock.pass(1);
  }
  for (const message of await cluster.clock.run(Promise.all(reads))) {
    t.regex(String(message), remedy);
    t.notRegex(String(message), /no majority|no answer/);
  }
  t.regex(await messageOf(cluster, read(abortedAfter(cluster, 100))), remedy);
  t.regex(await messageOf(cluster, c.append(add())), remedy);
  t.regex(await messageOf(cluster, c.append(add(), { signal: abortedAfter(cluster, 1) })), remedy);
  await cluster.stopAll();
});

test('stranded: if a needed voter has missed too much, the others name catchUp, and do not say to start it', async (t) => {
  const cluster = await startedCluster({ ...trimming, ids: ['a'] }, small);
  const a = cluster.node('a');
  await cluster.clock.run(a.members.add({ id: 'b', votes: false }));
  await startNewcomer(cluster);
  await cluster.clock.pass(10_000);
  await cluster.stop('b');
  await write(cluster);
  await startNewcomer(cluster);
  a.members.promote('b', { force: true }).catch(() => {});
  await cluster.clock.pass(10_000);
  const message = await messageOf(cluster, a.append(add()));
  t.regex(message, remedy);
  t.notRegex(message, /start b/);
  const health = await healthOf(cluster, 'a');
  t.false(health.isHealthy);
  t.regex(textOf(health, 'voterBehind'), remedy);
  await cluster.stopAll();
});

test('stranded: a voter that still votes does not make the others unhealthy', async (t) => {
  const cluster = await startedCluster(trimming, small);
  cluster.kill('c');
  await write(cluster);
  await cluster.start('c', small);
  cluster.kill('b');
  await cluster.clock.pass(20_000);
  t.is(await cluster.append('a', add()), 101);
  t.like(await healthOf(cluster, 'a'), {
    isHealthy: true,
    details: [{ code: 'memberDown' }, { code: 'memberStranded' }],
  });
  await cluster.stopAll();
});

test.serial('stranded: nodes that nothing logs for print one warning each', async (t) => {
  const lines = printed(t);
  const cluster = await startedCluster(trimming, small);
  await cluster.stopAll();
  const start = (id: string) => cluster.clock.run(createNode({ ...cluster.optionsOf(id), ...small }).start());
  const [a, b] = [await start('a'), await start('b')];
  for (let count = 0; count < 100; count += 1) await cluster.clock.run(a.append(add()));
  const c = await start('c');
  await cluster.clock.pass(120_000);
  t.is(lines.filter((line) => line.includes('[c] this node needs a snapshot')).length, 1);
  t.is(lines.filter((line) => line.includes('[a] c needs a snapshot')).length, 1);
  for (const line of lines) t.regex(line, remedy);
  await cluster.clock.run(a.append(add(), { round: { from: a.round + 2, to: a.round + 2 } }));
  await cluster.clock.pass(11_000);
  t.regex(lines.at(-1) ?? '', /no entry is committed in round.*autofill/);
  await cluster.clock.run(b.eject(new Error('a bug')));
  t.regex(lines.at(-1) ?? '', /\[b] this node has discarded its state.*a bug.*catchUp/);
  await cluster.clock.run(Promise.all([a, b, c].map((node) => node.stop())));
});

test('autofill: health names it while a gap holds up a committed entry', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  const a = cluster.node('a');
  const round = a.round + 2;
  await cluster.clock.run(a.append(add(), { round: { from: round, to: round } }));
  t.deepEqual((await healthOf(cluster, 'a')).problems, []);
  await cluster.clock.pass(11_000);
  t.regex(textOf(await healthOf(cluster, 'a'), 'gapOpen'), /no entry is committed in round \d+.*autofill decoration/);
  await cluster.append('a', add());
  t.deepEqual((await healthOf(cluster, 'a')).problems, []);
  await cluster.stopAll();
});

test('errors: name the decoration that would have handled their cause', async (t) => {
  const cluster = await startedCluster();
  const b = cluster.node('b');
  const unled = { leadership: 'require', retry: never } as const;
  t.regex(await messageOf(cluster, b.append(add(), unled)), /ensureLeadership decoration/);
  await cluster.append('a', add());
  await cluster.level();
  t.regex(await messageOf(cluster, b.append(add(), unled)), /delegation decoration/);
  await cluster.clock.run(cluster.node('a').members.add({ id: 'd', votes: false }));
  const d = await cluster.start('d');
  await cluster.clock.pass(10_000);
  t.regex(await messageOf(cluster, d.append(add())), /delegation decoration/);
  await cluster.clock.run(b.eject(new Error('a bug')));
  t.regex(await messageOf(cluster, b.append(add())), /catchUp decoration/);
  t.regex(await messageOf(cluster, b.read(Object, { consistency: 'stale' })), /catchUp decoration/);
  await cluster.stopAll();
});
