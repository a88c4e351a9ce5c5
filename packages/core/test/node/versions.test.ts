// During a rolling upgrade, appends of a new type of entry are refused until every member runs a version that handles this type.
// After that, the same appends succeed without any further step.
import test from 'ava';
import { never, UpgradeError } from '../../src/index.ts';
import { type StartOptions, startedCluster, TestCluster } from './test-cluster.ts';
import { add, type Op } from './test-state.ts';

/** Nodes with these options run the first version of the application, which has no entries of the type `bytes`. */
const first: StartOptions = { entryTypes: ['add', 'members', 'window', 'break'] };
const second: StartOptions = { version: 2, entryVersions: { bytes: 2 } };
let made = 0;
const bytes = (): Op => {
  made += 1;
  return { id: `bytes-${made}`, type: 'bytes', bytes: Uint8Array.of(1, 2) };
};

/** Returns the versions that a node knows, as an object. */
function versionsOf(cluster: TestCluster, id: string): object {
  const { own, lowest, members } = cluster.node(id).versions;
  return { own, lowest, ...Object.fromEntries(members) };
}

test('H85: append: refuses a new entry type until every member runs the new version', async (t) => {
  const cluster = await startedCluster({ disks: true }, first);
  await cluster.append('a', add());
  for (const id of ['a', 'b']) await cluster.restart(id, second);
  await cluster.clock.pass(1_000);
  for (const id of ['a', 'b']) {
    t.deepEqual(versionsOf(cluster, id), { own: 2, lowest: 1, a: 2, b: 2, c: 1 });
    const error = await cluster.clock.failure(cluster.node(id).append(bytes()));
    t.true(error instanceof UpgradeError);
    t.like(error, { code: 'PAXAKOS_UPGRADE', effect: 'none', entryType: 'bytes', version: 2, isRetryable: false });
    t.deepEqual((error as UpgradeError).members, new Map([['c', 1]]));
    t.is(
      (error as Error).message,
      'entries of type "bytes" need version 2 on every member, but "c" runs version 1: upgrade these members, or remove those that are gone',
    );
  }
  await cluster.append('a', add());
  await cluster.level();
  t.deepEqual(cluster.events('c', 'outdated'), []);
  await cluster.restart('c', second);
  await cluster.clock.pass(1_000);
  for (const id of cluster.ids) {
    t.deepEqual(versionsOf(cluster, id), { own: 2, lowest: 2, a: 2, b: 2, c: 2 });
    await cluster.append(id, bytes());
  }
  await cluster.level();
  for (const id of cluster.ids) t.deepEqual(cluster.events(id, 'outdated'), []);
  await cluster.stopAll();
});

test('append: accepts a new type immediately after the founding, and immediately after a restart', async (t) => {
  for (const isRestarted of [false, true]) {
    const cluster = await startedCluster({ disks: true }, second);
    if (isRestarted) {
      await cluster.append('a', add());
      await cluster.restart('b', second);
    }
    t.is(await cluster.append('b', bytes()), 3);
    await cluster.stopAll();
  }
});

test("append: refuses a new entry type until the node knows every member's version", async (t) => {
  const cluster = await startedCluster({ disks: true }, second);
  await cluster.append('a', add());
  cluster.network.cut('c');
  cluster.disks.get('b')?.notes.clear();
  const b = await cluster.restart('b', second);
  await cluster.clock.pass(1_000);
  t.deepEqual(versionsOf(cluster, 'b'), { own: 2, lowest: undefined, a: 2, b: 2, c: undefined });
  const start = cluster.clock.now;
  const early = await cluster.clock.failure(b.append(bytes(), { retry: never }));
  t.is(cluster.clock.now, start);
  t.like(early, { code: 'PAXAKOS_UPGRADE', isRetryable: true });
  t.regex(String(early), /version 2 on every member, but the version of "c" is not known: /);
  const waiting = b.append(bytes());
  await cluster.clock.pass(5_000);
  cluster.network.heal();
  await cluster.clock.run(waiting);
  await cluster.stopAll();
});

test('append: after an UpgradeError, asks the members for their versions again, in case messages were lost', async (t) => {
  const cluster = await startedCluster({ disks: true }, first);
  await cluster.append('a', add());
  await cluster.restart('a', second);
  await cluster.restart('b', second);
  await cluster.clock.pass(1_000);
  cluster.network.cut('a', 'c');
  await cluster.restart('c', second);
  await cluster.clock.pass(60_000);
  cluster.network.heal();
  t.like(await cluster.clock.failure(cluster.node('a').append(bytes())), { code: 'PAXAKOS_UPGRADE' });
  await cluster.clock.pass(10);
  t.is(cluster.node('a').versions.lowest, 2);
  await cluster.append('a', bytes());
  await cluster.stopAll();
});

for (const isClean of [true, false])
  test(`append: a dead member does not block entry types already in the log, even after a ${isClean ? 'restart' : 'crash'}`, async (t) => {
    const cluster = await startedCluster({ disks: true }, second);
    await cluster.append('a', bytes());
    await cluster.level();
    for (const id of cluster.ids) {
      if (isClean) await cluster.stop(id);
      else cluster.kill(id);
    }
    await cluster.start('a', second);
    await cluster.start('b', second);
    t.is(await cluster.append('b', bytes()), 3);
    t.is(cluster.node('b').versions.lowest, undefined);
    await cluster.stopAll();
  });

test('H32: versions: ignores members that have never started, and those that were removed', async (t) => {
  const cluster = await startedCluster({ disks: true, window: 4 }, second);
  await cluster.clock.run(cluster.node('a').members.add({ id: 'd' }));
  cluster.kill('c');
  await cluster.restart('a', second);
  await cluster.clock.pass(1_000);
  t.deepEqual(versionsOf(cluster, 'a'), { own: 2, lowest: undefined, a: 2, b: 2, c: undefined });
  await cluster.clock.run(cluster.node('a').members.remove('c'));
  t.deepEqual(versionsOf(cluster, 'a'), { own: 2, lowest: 2, a: 2, b: 2 });
  await cluster.append('a', bytes());
  await cluster.stopAll();
});

test('versions: a node that is waiting for the founding knows only its own version', async (t) => {
  const cluster = new TestCluster();
  await cluster.start('a', second);
  t.deepEqual(versionsOf(cluster, 'a'), { own: 2, lowest: undefined });
  await cluster.stopAll();
});

test('createNode: refuses invalid versions', async (t) => {
  const cluster = new TestCluster({ ids: ['a'] });
  for (const [options, message] of [
    [{ version: 0 }, /^version is 0: pass an integer, 1 or more/],
    [{ version: 1.5 }, /^version is 1\.5/],
    [{ entryVersions: { bytes: '2' } }, /^entryVersions is/],
    [{ entryVersions: { bytes: 3 }, version: 2 }, /^entryVersions\.bytes is 3: raise the version option, which is 2/],
  ] as const)
    await t.throwsAsync(cluster.start('a', options as never), { code: 'PAXAKOS_INVALID', message });
});

test('H85: append: checks an entry of a new type against the other founders, although it was made before the founding', async (t) => {
  for (const [other, expected] of [
    [first, 'PAXAKOS_UPGRADE'],
    [second, 'committed'],
  ] as const) {
    const cluster = new TestCluster({ ids: ['a', 'b'] });
    const a = await cluster.start('a', second);
    const result = a.append(bytes()).then(
      () => 'committed',
      ({ code }) => code,
    );
    await cluster.start('b', other);
    t.is(await cluster.clock.run(result), expected);
    await cluster.stopAll();
  }
});

test('append: entries of a new type that were made before the founding keep their order, and need no retry', async (t) => {
  const cluster = new TestCluster({ ids: ['a', 'b'] });
  const a = await cluster.start('a', second);
  const all = Promise.all(Array.from({ length: 8 }, () => a.append(bytes(), { retry: never })));
  await cluster.start('b', second);
  const rounds = (await cluster.clock.run(all)).map(({ round }) => round);
  t.deepEqual(
    rounds,
    rounds.toSorted((one, other) => one - other),
  );
  await cluster.stopAll();
});
