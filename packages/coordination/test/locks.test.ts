// Goal: `node.locks` lets one node at a time work, passes the lock on, and tells the holder if it has lost the lock.
import test from 'ava';
import type { Lock } from '../src/locks/locks-api.ts';
import { startedCluster } from './coordination-cluster.ts';

test('locks: using() calls functions on different nodes one after another, with increasing tokens', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const log: string[] = [];
  const tokens: number[] = [];
  const work = async (id: string): Promise<string> =>
    cluster.node(id).locks.using('report', async ({ token }) => {
      log.push(`${id} begins`);
      tokens.push(token);
      await new Promise<void>((resolve) => void clock.view().after(100, resolve));
      log.push(`${id} ends`);
      return id;
    });
  t.deepEqual(await clock.run(Promise.all(['a', 'b', 'c'].map(work))), ['a', 'b', 'c']);
  for (const at of [0, 2, 4]) t.is(log[at]?.replace('begins', 'ends'), log[at + 1]);
  t.deepEqual(
    tokens,
    [...tokens].sort((one, other) => one - other),
  );
  t.deepEqual(await clock.run(cluster.node('a').locks.holdersOf('report')), []);
  await cluster.stopAll();
});

test('locks: using() releases the lock if the function throws', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { locks } = cluster.node('a');
  const failure = new Error('no paper');
  const failing = locks.using('report', () => {
    throw failure;
  });
  t.is(await clock.failure(failing), failure);
  t.is(await clock.run(cluster.node('b').locks.using('report', () => 'done', { waitMs: 0 })), 'done');
  await cluster.stopAll();
});

test("locks: using() rejects with the lock's error if the lock was lost, even after an AbortError", async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const untilLost = ({ signal }: Lock): Promise<void> =>
    new Promise((resolve) => signal.addEventListener('abort', () => resolve()));
  const returning = cluster.node('a').locks.using('report', untilLost);
  const throwing = cluster.node('a').locks.using('mail', async (lock) => {
    await untilLost(lock);
    throw new DOMException('the work was aborted', 'AbortError');
  });
  const failures = [returning, throwing].map((call) => call.catch((error: unknown) => error));
  await clock.until(() => cluster.events('a', 'apply').length >= 2);
  await clock.pass(100);
  network.partition(['a'], ['b', 'c']);
  for (const failure of failures) t.like(await clock.run(failure), { code: 'PAXAKOS_LEASE_LOST' });
  t.is(await clock.run(cluster.node('b').locks.using('report', () => 'done')), 'done');
  network.heal();
  await cluster.stopAll();
});

test('locks: holdersOf() shows shared holders with their values, and an exclusive holder waits for them', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const take = (id: string, value: string): Promise<Lock> =>
    clock.run(cluster.node(id).locks.take('table', { shared: true, value }));
  const [one, other] = [await take('a', 'reader 1'), await take('b', 'reader 2')];
  t.deepEqual(await clock.run(cluster.node('c').locks.holdersOf('table')), [
    { node: 'a', token: one.token, value: 'reader 1' },
    { node: 'b', token: other.token, value: 'reader 2' },
  ]);
  const places: number[] = [];
  const writing = cluster.node('c').locks.take('table', { onPlace: (place) => places.push(place) });
  await clock.run(one.release());
  t.like(await clock.failure(cluster.node('a').locks.take('table', { waitMs: 0 })), { code: 'PAXAKOS_LEASE_TIMEOUT' });
  await clock.run(other.release());
  t.true((await clock.run(writing)).isHeld);
  t.deepEqual(places, [1]);
  await cluster.stopAll();
});

test('locks: mutating the result of holdersOf() does not affect the state', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { locks } = cluster.node('a');
  await clock.run(locks.take('report', { value: { url: 'x' } }));
  const [holder] = await clock.run(locks.holdersOf('report'));
  Object.assign(holder?.value as object, { url: 'y' });
  t.deepEqual((await clock.run(locks.holdersOf('report')))[0]?.value, { url: 'x' });
  await cluster.stopAll();
});

test('locks: invalid arguments are refused', async (t) => {
  const cluster = await startedCluster();
  const { locks } = cluster.node('a');
  const calls = [
    () => locks.take('', {}),
    () => locks.take('report', { shared: true, limit: 2 }),
    () => locks.take('report', { wait: 5 } as object),
    () => locks.using('report', undefined as never),
  ];
  for (const call of calls) t.like(await cluster.clock.failure(call()), { code: 'PAXAKOS_INVALID' }, call.toString());
  await cluster.stopAll();
});
