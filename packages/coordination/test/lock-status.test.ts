// Goal: members and clients see who holds a lock, who waits for it, and since when.
import { hostname } from 'node:os';
import { TestDisk } from '@paxakos/testing';
import test from 'ava';
import type { LockStatus } from '../src/index.ts';
import { add, ClientCluster, collect, entryTypesAt, startedCluster, withoutBatches } from './client-cluster.ts';
import { kinds, lockUser } from './lock-user.ts';

const here = `${hostname()}:${process.pid}`;
const namesOf = (locks: readonly LockStatus[]): string[] => locks.map(({ name }) => name);
const secondsOf = ({ holders, waiters }: LockStatus): number[] =>
  [...holders, ...waiters].map(({ ageMs = Number.NaN }) => Math.round(ageMs / 1_000));

for (const kind of kinds) {
  test(`${kind}: list shows holders, waiters, labels and ages`, async (t) => {
    const { cluster, id, locks } = await lockUser(kind);
    const { clock } = cluster;
    const other = await cluster.connect('v', 'b', { locks: { label: 'pod/7 ~ 100%2f' } });
    const lock = await clock.run(locks.take('x', { value: { port: 1 } }));
    await clock.pass(2_000);
    void other.locks.take('x');
    await clock.pass(1_000);
    void other.locks.take('x', { label: 'März/~', onPlace: () => {} });
    await clock.pass(4_000);
    const holders = [{ node: id, label: here, ageMs: 7_000, value: { port: 1 }, token: lock.token, isRevoked: false }];
    const waiters = [
      { node: 'v', label: 'pod/7 ~ 100%2f', ageMs: 5_000 },
      { node: 'v', label: 'März/~', ageMs: 4_000 },
    ];
    t.deepEqual(await clock.run(locks.list()), [{ name: 'x', holders, waiters, waiterCount: 2 }]);
    await clock.run(lock.release());
    await clock.pass(1_000);
    t.deepEqual((await clock.run(locks.list())).map(secondsOf), [[1, 5]], 'the age of a holder begins with its grant');
  });

  test(`${kind}: list selects by prefix, after and limit, in order, and follows changes`, async (t) => {
    const { cluster, locks } = await lockUser(kind);
    const list = async (options = {}) => namesOf(await cluster.clock.run(locks.list(options)));
    await cluster.clock.run((await cluster.connect('v')).presence.join('group', 1));
    t.deepEqual(await list(), [], 'a group of presence is no lock');
    const both = await cluster.clock.run(locks.take(['job/b', 'jobs']));
    await cluster.clock.run(locks.take(['job/c', 'job/', 'a']));
    t.deepEqual(await list({ prefix: 'job/' }), ['job/', 'job/b', 'job/c']);
    t.deepEqual(await list({ prefix: 'job/', after: 'job/', limit: 1 }), ['job/b']);
    t.deepEqual(await list({ after: 'job/c' }), ['jobs']);
    await cluster.clock.run(both.release());
    t.deepEqual(await list(), ['a', 'job/', 'job/c']);
  });

  test(`${kind}: watch yields each status of a lock, and ends with its signal`, async (t) => {
    const { cluster, locks } = await lockUser(kind);
    const ending = new AbortController();
    const { items, end } = collect(locks.watch('x', { signal: ending.signal }));
    const step = async <Result>(work: Promise<Result>): Promise<Result> => {
      await cluster.clock.pass(3_000);
      return work;
    };
    const other = cluster.node('b').locks;
    await cluster.clock.pass(100);
    const first = await step(other.take('x', { label: '1' }));
    await step(other.take('x', { label: '2', waitMs: 500 }).catch(() => {}));
    const third = other.take('x', { label: '3' });
    await step(other.take('unrelated'));
    await step(first.release());
    await step((await third).release());
    ending.abort();
    t.is(await cluster.clock.run(end), undefined);
    const shown = items.map(({ holders, waiters }) => [...holders, ...waiters].map(({ label }) => label).join());
    t.deepEqual(shown, ['', '1', '1,2', '1', '1,3', '3', '']);
  });

  test(`${kind}: list, watch, revoke, label and holdMsMax refuse bad input`, async (t) => {
    const { cluster, locks } = await lockUser(kind);
    const types = entryTypesAt(cluster, 'a');
    const calls = {
      'list.prefix': () => locks.list({ prefix: 1 as never }),
      'list.after': () => locks.list({ after: 'x'.repeat(1_025) }),
      'list.limit': () => locks.list({ limit: 0 }),
      prefx: () => locks.list({ prefx: '' } as never),
      'watch: name': async () => locks.watch(''),
      'revoke: name': () => locks.revoke(['x'] as never),
      'revoke.token': () => locks.revoke('x', { token: '1' as never }),
      holdMsMax: () => locks.take('x', { holdMsMax: 0 }),
      'take.label': () => locks.take('x', { label: 'two\nlines' }),
      'locks.label': () => cluster.connecting('v', { members: [{ id: 'a' }], locks: { label: 'x'.repeat(129) } }),
    };
    for (const [option, call] of Object.entries(calls))
      await t.throwsAsync(cluster.clock.run<unknown>(call()), { code: 'PAXAKOS_INVALID', message: new RegExp(option) });
    t.deepEqual(types, []);
  });
}

test('list: reads a long list in pages, and shows the first 1,000 waiters of a lock', async (t) => {
  const { cluster, locks } = await lockUser('client');
  const member = cluster.node('a').locks;
  const ending = new AbortController();
  await cluster.clock.run(member.take(['a', 'b', 'c']));
  for (let at = 0; at < 1_001; at += 1) member.take('b', { signal: ending.signal }).catch(() => {});
  await cluster.clock.pass(100);
  const listed = await cluster.clock.run(locks.list());
  t.like(listed, [{ name: 'a' }, { name: 'b', waiterCount: 1_001 }, { name: 'c' }]);
  t.deepEqual([listed.length, listed[1]?.waiters.length], [3, 1_000]);
});

test('list: labels and ages outlast a restart of all members', async (t) => {
  const cluster = new ClientCluster();
  const { clock } = cluster;
  const disks = Object.entries({ a: new TestDisk(), b: new TestDisk(), c: new TestDisk() });
  await Promise.all(disks.map(([id, disk]) => cluster.start(id, { storage: disk.storage() })));
  const { locks } = await cluster.connect('w', 'a', { locks: { label: 'worker', durationMs: 60_000 } });
  await clock.run(locks.take('other'));
  await clock.pass(2_000);
  await clock.run(locks.take('x'));
  const from = clock.now;
  for (const [id, disk] of disks) {
    await cluster.stop(id);
    await cluster.start(id, { storage: disk.storage() });
    await clock.pass(1_000);
  }
  const [status] = await clock.run(cluster.node('a').locks.list({ prefix: 'x' }));
  t.like(status?.holders, [{ label: 'worker', ageMs: clock.now - from }]);
});

test('H41: beside a member that reads only version 1, locks have labels and ages, and no entry has a later version', async (t) => {
  const cluster = new ClientCluster();
  const { clock } = cluster;
  await Promise.all([cluster.start('a'), cluster.start('b'), cluster.start('c', withoutBatches)]);
  const versions = new Set<unknown>();
  cluster.node('a').on('apply', ({ entry }) => entry && versions.add((entry as { version?: number }).version));
  const client = await cluster.connect('w', 'a');
  await clock.run(Promise.all([client.locks.take('x'), cluster.node('b').locks.take('y')]));
  await clock.pass(3_000);
  const listed = await clock.run(client.locks.list());
  t.deepEqual(listed.map(secondsOf), [[3], [3]]);
  t.like(listed, [{ holders: [{ label: here }] }, { holders: [{ label: here }] }]);
  for (const { locks } of [client, cluster.node('a')])
    await t.throwsAsync(clock.run(locks.revoke('x')), { code: 'PAXAKOS_UPGRADE', message: /"c" reads version 1/ });
  t.deepEqual([...versions], [1]);
});

test('label: the longest label works for a client with the longest id', async (t) => {
  const cluster = await startedCluster();
  const label = '/'.repeat(128);
  const { locks } = await cluster.connect(`${'w/'.repeat(127)}w`, 'a', { locks: { label } });
  await cluster.clock.run(Promise.all([locks.take('x'), locks.take('y', { label: '~'.repeat(128) })]));
  t.like(await cluster.clock.run(locks.list()), [{ holders: [{ label }] }, { holders: [{ label: '~'.repeat(128) }] }]);
});

test('locks.watch: does not go back in time if its node installs an earlier snapshot', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const [a, b] = [cluster.node('a'), cluster.node('b')];
  await clock.run(a.locks.using('other', () => {}));
  const snapshot = await clock.run(b.takeSnapshot({ consistency: 'stale' }));
  // The node applies this many entries in several turns.
  await clock.run(Promise.all(Array.from({ length: 1_500 }, () => a.append(add(1)))));
  await clock.run(a.locks.take('x'));
  await clock.pass(100);
  const watch = collect(b.locks.watch('x'));
  await clock.pass(100);
  await clock.run(b.eject('test').then(() => b.installSnapshot(snapshot)));
  await clock.pass(1_000);
  t.is(b.round, a.round);
  t.is(watch.items.length, 1);
});
