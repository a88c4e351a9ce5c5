// Goal: `health()` names the true cause of slow or missing commits, and no other. Method: one fault at a time, on a virtual clock.
import test from 'ava';
import { type Health, never, type Storage } from '../../src/index.ts';
import { startedCluster, TestCluster } from './test-cluster.ts';
import { TestDisk } from './test-disk.ts';
import { add } from './test-state.ts';

const healthOf = (cluster: TestCluster, id: string): Promise<Health> => cluster.clock.run(cluster.node(id).health());
const codesOf = ({ details }: Health): string[] => details.map(({ code }) => code);

/** Starts a cluster in which each write of `a` takes `disk.writeMs`. */
async function timedCluster(options: ConstructorParameters<typeof TestCluster>[0] = {}) {
  const cluster = new TestCluster(options);
  const clock = cluster.clock.view();
  const storage = new TestDisk().storage();
  const write = storage.append.bind(storage);
  const append: Storage['append'] = (records) =>
    new Promise((resolve) => clock.after(disk.writeMs, () => resolve(write(records))));
  const disk = Object.assign(storage, { append, writeMs: 1, poolWaitMs: 0 });
  await Promise.all([cluster.start('a', { storage }), cluster.start('b'), cluster.start('c')]);
  const work = async (): Promise<void> => {
    for (let count = 0; count < 3; count += 1) {
      await cluster.append('a', add());
      await cluster.clock.pass(4_000);
    }
  };
  await work();
  return { cluster, disk, work };
}

for (const [writeMs, poolWaitMs, message] of [
  [400, 0, 'the disk of this node is slow: a write takes 0.4 s'],
  [1_500, 5, 'the disk of this node is slow: a write takes 1.5 s'],
  [3_000, 700, "libuv's thread pool is busy: a write takes 3.0 s"],
] as const) {
  test(`health: stays healthy, and says until the recovery that ${message}`, async (t) => {
    const { cluster, disk, work } = await timedCluster();
    Object.assign(disk, { writeMs, poolWaitMs });
    await work();
    const { isHealthy, problems } = await healthOf(cluster, 'a');
    t.deepEqual([isHealthy, problems], [true, [message]]);
    t.deepEqual(codesOf(await healthOf(cluster, 'b')), []);
    disk.writeMs = 1;
    await work();
    t.deepEqual(codesOf(await healthOf(cluster, 'a')), []);
    await cluster.stopAll();
  });
}

for (const blockMs of [2_000, 8_000]) {
  test(`health: a block of ${blockMs} ms during a write is never blamed on the disk`, async (t) => {
    const { cluster } = await timedCluster();
    const appended = cluster.node('a').append(add());
    await cluster.clock.pass(0);
    cluster.clock.stall(blockMs);
    const first = await healthOf(cluster, 'a');
    const [, seconds] = /the event loop of this node was blocked for (\S+) s/.exec(first.problems.join()) ?? [];
    t.is(Math.round(Number(seconds)), blockMs / 1_000);
    await cluster.clock.run(appended);
    const said: unknown[] = [first.details];
    for (let count = 0; count < 25; count += 1) {
      await cluster.clock.pass(4_000);
      said.push((await healthOf(cluster, 'a')).details);
    }
    t.notRegex(
      JSON.stringify([said, cluster.events('a', 'trouble')]),
      /faster disk|network|(is|was) slow|cannot keep up/,
    );
    t.deepEqual(said.at(-1), []);
    await cluster.stopAll();
  });
}

for (const [blockMs, poolWaitMs, cause] of [
  [3_000, 0, /because its event loop is blocked: move long work/],
  [0, 700, /because libuv's thread pool is busy: run fewer tasks/],
  [0, 0, /the disk of this node cannot keep up/],
] as const) {
  test(`an overload error says why the writes are late: ${cause.source}`, async (t) => {
    const { cluster, disk } = await timedCluster({ tuning: { openBytesMax: 1_000, queuedBytesMax: 2_000 } });
    await cluster.append('a', add());
    Object.assign(disk, { writeMs: 4_000, poolWaitMs });
    const errors: unknown[] = [];
    const append = () =>
      cluster
        .node('a')
        .append(add(), { retry: never })
        .catch((error: unknown) => errors.push(error));
    for (let count = 0; count < 20; count += 1) void append();
    await cluster.clock.pass(0);
    cluster.clock.stall(blockMs);
    await cluster.clock.pass(blockMs > 0 ? 0 : 1_000);
    errors.length = 0;
    for (let count = 0; count < 100; count += 1) void append();
    await cluster.clock.pass(0);
    t.regex(String(errors.at(-1)), cause);
    disk.writeMs = 1;
    await cluster.clock.pass(30_000);
    await cluster.stopAll();
  });
}

test('health: names a disk that hangs, although a block was the cause at first', async (t) => {
  const { cluster, disk } = await timedCluster();
  disk.writeMs = 60_000;
  cluster
    .node('a')
    .append(add())
    .catch(() => {});
  await cluster.clock.pass(0);
  cluster.clock.stall(6_000);
  const messageOf = async () =>
    (await healthOf(cluster, 'a')).details.find(({ code }) => code === 'slowStorage')?.message;
  await cluster.clock.pass(0);
  t.is(await messageOf(), 'the writes of this node are late, because its event loop is blocked');
  await cluster.clock.pass(20_000);
  t.is(await messageOf(), 'the storage of this node is slow');
  disk.writeMs = 1;
  await cluster.clock.pass(60_000);
  await cluster.stopAll();
});

test('H126 health, trouble and overload errors name the shortage for which the writes wait, and blame no disk', async (t) => {
  const { cluster, disk } = await timedCluster({ tuning: { openBytesMax: 1_000, queuedBytesMax: 2_000 } });
  await cluster.append('a', add());
  Object.assign(disk, { writeMs: 20_000, shortage: { lack: 'file descriptors (EMFILE)', remedy: 'raise the limit' } });
  const errors: string[] = [];
  const append = () =>
    cluster
      .node('a')
      .append(add(), { retry: never })
      .catch((error: unknown) => errors.push(String(error)));
  for (let count = 0; count < 20; count += 1) void append();
  await cluster.clock.pass(15_000);
  errors.length = 0;
  for (let count = 0; count < 200; count += 1) void append();
  const message = 'the writes of this node are late, for a lack of file descriptors (EMFILE)';
  const { details } = await healthOf(cluster, 'a');
  t.deepEqual(details[0], { code: 'slowStorage', message, remedy: 'raise the limit' });
  const troubles = JSON.stringify(cluster.events('a', 'trouble'));
  for (const text of [troubles, String(errors.at(-1))]) t.regex(text, /lack of file descriptors.*raise the limit/);
  const said: unknown[] = [details, troubles];
  disk.writeMs = 1;
  await cluster.clock.pass(4_000);
  Object.assign(disk, { shortage: undefined });
  await cluster.clock.pass(1_000);
  for (let count = 0; count < 10; count += 1) {
    await cluster.clock.pass(1_000);
    said.push((await healthOf(cluster, 'a')).details);
  }
  t.notRegex(JSON.stringify(said), /faster disk/);
  disk.writeMs = 20_000;
  void append();
  await cluster.clock.pass(15_000);
  t.is((await healthOf(cluster, 'a')).problems[0], 'the storage of this node is slow');
  disk.writeMs = 1;
  await cluster.clock.pass(30_000);
  await cluster.stopAll();
});

test('health: names a voter that is too far behind, if the majority needs it', async (t) => {
  const cluster = await startedCluster({ disks: true, retain: 0, tuning: { acceptAheadMax: 16 } });
  await cluster.append('a', add());
  cluster.kill('c');
  for (let count = 0; count < 40; count += 1) await cluster.append('a', add());
  await cluster.level();
  for (const id of ['a', 'b']) {
    await cluster.clock.run(cluster.node(id).takeSnapshot({ consistency: 'stale' }));
    await cluster.stop(id);
  }
  await cluster.startAll();
  await cluster.clock.pass(10_000);
  t.like(await healthOf(cluster, 'a'), { isHealthy: true, details: [{ code: 'memberStranded' }] });
  t.like(await healthOf(cluster, 'c'), { isHealthy: false, details: [{ code: 'stranded' }, { code: 'notVoting' }] });
  cluster.kill('b');
  const health = await healthOf(cluster, 'a');
  t.like(health, { isHealthy: false, hasQuorum: true, details: [{ code: 'voterBehind' }] });
  t.regex(health.problems.join(), /c is 4\d rounds behind; c needs a snapshot/);
  await cluster.stopAll();
});

test('health: a node that has lost its disk is not healthy until it votes', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  const c = await cluster.restart('c');
  const seen = new Set<string>();
  for (let health = await healthOf(cluster, 'c'); !health.isHealthy; health = await healthOf(cluster, 'c')) {
    for (const code of codesOf(health)) seen.add(code);
    await cluster.append('a', add());
    await cluster.clock.pass(100);
  }
  t.is(c.participation.type, 'active');
  t.true(seen.has('notVoting'));
  await cluster.stopAll();
});

test('health: a slow storage makes a node unhealthy only while it confirms no write', async (t) => {
  const cluster = await startedCluster({ disks: true });
  await cluster.append('a', add());
  const disk = cluster.disks.get('c') as TestDisk;
  disk.mode = 'hangs';
  await cluster.append('a', add());
  await cluster.clock.pass(20_000);
  t.like(await healthOf(cluster, 'c'), { isHealthy: false, details: [{ code: 'slowStorage' }] });
  disk.resume();
  t.like(await healthOf(cluster, 'c'), { isHealthy: true, details: [{ code: 'slowStorage' }] });
  await cluster.stopAll();
});
