// Goal: callers can share leases, take several at once, publish a value and follow their place in line. Method: nodes on a virtual
// clock and an in-memory network.
import { StateMap } from '@paxakos/core';
import test from 'ava';
import { type Lease, LeaseTable, LeaseTableFullError } from '../src/index.ts';
import { startedCluster } from './lease-cluster.ts';
import { take } from './lease-entries.ts';
import { LeasingState, leasingStates } from './leasing-state.ts';

const shared = { limit: Number.MAX_SAFE_INTEGER };

test('leaser: a shared lease has holders on several nodes, and an exclusive call waits for all of them', async (t) => {
  const cluster = await startedCluster();
  const leaserOf = (id: string) => cluster.node(id).leaser;
  const readers = await cluster.clock.run(
    Promise.all(['a', 'b', 'b'].map((id) => leaserOf(id).takeLease('x', shared))),
  );
  t.is(new Set(readers.map(({ token }) => token)).size, 3);
  let writer: Lease | undefined;
  const writing = leaserOf('c')
    .takeLease('x')
    .then((lease) => {
      writer = lease;
    });
  await cluster.clock.pass(1_000);
  const refused = leaserOf('a').takeLease('x', { ...shared, waitMs: 0 });
  t.like(
    await cluster.failure(refused),
    { code: 'PAXAKOS_LEASE_TIMEOUT' },
    'a later reader must not overtake the writer',
  );
  for (const reader of readers) {
    t.is(writer, undefined);
    t.true(reader.isHeld);
    await cluster.clock.run(reader.release());
  }
  await cluster.clock.run(writing);
  t.true(readers.every(({ token }) => token < (writer?.token ?? 0)));
  await cluster.stopAll();
});

test('leaser: two calls that take the same leases in a different order do not block each other', async (t) => {
  const cluster = await startedCluster();
  const orders: string[][] = [];
  const work = async (id: string, names: readonly [string, string]): Promise<void> => {
    for (let turn = 0; turn < 10; turn += 1) {
      await using lease = await cluster.node(id).leaser.takeLease(names);
      t.deepEqual(lease.names, names);
      t.is(lease.name, names[0]);
      t.is(cluster.table(id).holderOf('x')?.token, lease.token);
      t.is(cluster.table(id).holderOf('y')?.token, lease.token);
      orders.push([id]);
    }
  };
  await cluster.clock.run(Promise.all([work('a', ['x', 'y']), work('b', ['y', 'x'])]));
  t.is(orders.length, 20);
  await cluster.stopAll();
});

test('leaser: every node can see the value of a lease', async (t) => {
  const cluster = await startedCluster();
  const value = { url: 'http://a' };
  const lease = await cluster.clock.run(cluster.node('a').leaser.takeLease('x', { value }));
  await cluster.level();
  t.deepEqual(lease.value, value);
  t.deepEqual(cluster.table('c').holderOf('x')?.value, value);
  await cluster.stopAll();
});

test("leaser: onPlace is called whenever the call's place in line changes", async (t) => {
  const cluster = await startedCluster();
  const first = await cluster.clock.run(cluster.node('a').leaser.takeLease('x'));
  const second = cluster.node('b').leaser.takeLease('x');
  await cluster.clock.until(() => cluster.table('b').size === 2);
  const controller = new AbortController();
  const third = cluster.failure(cluster.node('a').leaser.takeLease('x', { signal: controller.signal }));
  await cluster.clock.until(() => cluster.table('b').size === 3);
  const places: number[] = [];
  const onPlace = (place: number): void => void places.push(place);
  const fourth = cluster.node('c').leaser.takeLease(['y', 'x'], { onPlace });
  await cluster.clock.until(() => cluster.table('b').size === 4);
  const fails = (): never => {
    throw new Error('wrong');
  };
  const fifth = cluster.node('c').leaser.takeLease('x', { onPlace: fails });
  await cluster.clock.pass(5_000);
  t.deepEqual(places, [3]);
  controller.abort();
  t.like(await third, { code: 'PAXAKOS_ABORTED' });
  await cluster.clock.pass(5_000);
  t.deepEqual(places, [3, 2]);
  await cluster.clock.run(first.release());
  const { release } = await cluster.clock.run(second).then((lease) => ({ release: () => lease.release() }));
  await cluster.clock.pass(5_000);
  t.deepEqual(places, [3, 2, 1]);
  await cluster.clock.run(release());
  await cluster.clock.run((await cluster.clock.run(fourth)).release());
  t.true((await cluster.clock.run(fifth)).isHeld);
  t.deepEqual(places, [3, 2, 1]);
  t.deepEqual(new Set(cluster.events('c', 'hookError').map(({ hook }) => hook)), new Set(['leaser: onPlace']));
  await cluster.stopAll();
});

test('leaser: takeLease rejects immediately if the lease table is full', async (t) => {
  const create = (): LeasingState => {
    const table = new LeaseTable();
    for (let at = 0; at < 1_024; at += 1)
      table.apply(take([{ claim: `c${at}`, names: Array.from({ length: 64 }, (_, index) => `n${at * 64 + index}`) }]));
    return new LeasingState(table);
  };
  const cluster = await startedCluster({ state: { ...leasingStates, create } });
  for (const waitMs of [0, 60_000, Number.POSITIVE_INFINITY]) {
    const error = await cluster.failure(cluster.node('a').leaser.takeLease('x', { waitMs }));
    t.true(error instanceof LeaseTableFullError);
    t.like(error, { code: 'PAXAKOS_LEASE_TABLE_FULL', lease: 'x' });
  }
  t.true(cluster.clock.now < 1_000);
  await cluster.stopAll();
});

test('leaser: the error names durationMs if the table is full of sessions', async (t) => {
  const create = (): LeasingState => {
    const table = new LeaseTable();
    for (let at = 0; at < 4_096; at += 1)
      table.apply({ ...take([{ claim: `c${at}`, names: [`n${at}`] }]), session: `s${at}` });
    return new LeasingState(table);
  };
  const cluster = await startedCluster({ state: { ...leasingStates, create } });
  const error = await cluster.failure(cluster.node('a').leaser.takeLease('x'));
  t.regex((error as Error).message, /4,096 sessions.*use fewer different values of durationMs/);
  await cluster.stopAll();
});

test('leaser: publishes the value as it was at call time, even if the caller mutates it later', async (t) => {
  const cluster = await startedCluster();
  const value = { urls: ['http://a'] };
  const taking = cluster.node('a').leaser.takeLease('x', { value });
  value.urls.push('x'.repeat(2_000));
  await cluster.clock.run(taking);
  t.deepEqual(cluster.table('a').holderOf('x')?.value, { urls: ['http://a'] });
  await cluster.stopAll();
});

for (const [kind, value] of Object.entries<unknown>({
  'is too long only after decoding': Buffer.alloc(300),
  'hides its size from JSON': new StateMap([['key', 'x'.repeat(5_000)]]).freeze(),
  'fits into an entry, but is too deep for a snapshot': JSON.parse('['.repeat(497) + ']'.repeat(497)),
})) {
  test(`leaser: takeLease and the table refuse a value that ${kind}`, async (t) => {
    const cluster = await startedCluster();
    const taking = cluster.node('a').leaser.takeLease('x', { value });
    await t.throwsAsync(cluster.clock.run(taking), { code: 'PAXAKOS_INVALID' });
    t.is(new LeaseTable().apply(take([{ claim: 'c', value }])).length, 0);
    await cluster.stopAll();
  });
}
