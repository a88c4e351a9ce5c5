// Goal: `revoke` and `holdMsMax` end a lock, and the next holder never begins while the former one can believe that it holds the lock.

import type { ClientRequest } from '@paxakos/link';
import test from 'ava';
import type { Locks } from '../src/index.ts';
import type { Lock } from '../src/locks/locks-api.ts';
import { ClientCluster, collect, durationMs, startedCluster } from './client-cluster.ts';
import { aborted, kinds, lockUser } from './lock-user.ts';

const hang = (): Promise<never> => new Promise(() => {});

/** Waits for the lock x. Resolves to the time of the grant, and to whether `former` was held at that moment. */
async function succeed({ clock }: ClientCluster, locks: Locks, former: () => Lock) {
  const lock = await locks.take('x');
  return { lock, at: clock.now, overlaps: former().isHeld };
}

for (const kind of kinds) {
  test(`${kind}: revoke aborts the holder, waits for its function, and spares its other locks and the next holder`, async (t) => {
    const { cluster, id, locks, troubles, sleep } = await lockUser(kind);
    const { clock } = cluster;
    const other = await clock.run(locks.take('other'));
    let held = other;
    const job = locks.using('x', async (lock) => {
      held = lock;
      await aborted(lock.signal);
      await sleep(700);
    });
    const failure = job.catch((error: unknown) => error);
    await clock.pass(500);
    const next = succeed(cluster, cluster.node('b').locks, () => held);
    const revoker = await cluster.connect('v', 'c');
    const { items } = collect(revoker.locks.watch('x'));
    const from = clock.now;
    t.like(await clock.run(revoker.locks.revoke('x')), [{ node: id, token: held.token, isRevoked: true }]);
    t.like(await failure, { code: 'PAXAKOS_LEASE_LOST', reason: 'revoked' });
    const { lock, at } = await clock.run(next);
    t.is(at - from, 700);
    await clock.pass(2 * durationMs);
    t.deepEqual([other.isHeld, lock.isHeld], [true, true]);
    t.like(troubles, [{ type: 'lost' }]);
    t.regex(JSON.stringify(troubles), /it was revoked/);
    t.deepEqual(
      items.slice(-2).map(({ holders }) => holders[0]?.isRevoked),
      [true, false],
    );
  });

  test(`H26: ${kind}: a revoked holder that is cut off keeps the lock until its time is over`, async (t) => {
    const { cluster, id, locks } = await lockUser(kind);
    const { clock, network } = cluster;
    const held = await clock.run(locks.take('x'));
    const next = succeed(cluster, cluster.node('b').locks, () => held);
    network.cut(id);
    await clock.pass(durationMs / 2);
    const from = clock.now;
    t.true(held.isHeld);
    t.like(await clock.run(cluster.node('c').locks.revoke('x')), [{ node: id }]);
    const { overlaps, at } = await clock.run(next);
    t.false(overlaps);
    t.true(kind === 'member' || at - from < durationMs, 'the revocation does not restart the time of the session');
  });

  test(`H26: ${kind}: a revoked lock is freed after its duration, although its process renews other locks`, async (t) => {
    const { cluster, locks } = await lockUser(kind);
    const { clock } = cluster;
    const [held, other] = await clock.run(Promise.all([locks.take('x', { graceMs: 60_000 }), locks.take('other')]));
    const next = succeed(cluster, cluster.node('b').locks, () => held);
    await clock.pass(1_000);
    const from = clock.now;
    await clock.run(cluster.node('c').locks.revoke('x'));
    const { at, overlaps } = await clock.run(next);
    t.true(at - from > durationMs && at - from < durationMs + 2_000, `${at - from} ms`);
    t.deepEqual([overlaps, other.isHeld], [false, true]);
  });

  test(`${kind}: revoke ends all holders of a shared lock, or the one with a token`, async (t) => {
    const { cluster, locks } = await lockUser(kind);
    const { clock } = cluster;
    t.deepEqual(await clock.run(locks.revoke('x')), []);
    const all = await clock.run(Promise.all([1, 2, 3].map(() => locks.take(['x', 'y'], { shared: true }))));
    const held = (): boolean[] => all.map(({ isHeld }) => isHeld);
    t.deepEqual(await clock.run(locks.revoke('x', { token: 1e9 })), []);
    await clock.run(locks.revoke('x', { token: all[1]?.token ?? 0 }));
    t.deepEqual(held(), [true, false, true]);
    t.is((await clock.run(locks.revoke('x'))).length, 2);
    t.deepEqual(held(), [false, false, false]);
    t.deepEqual(await clock.run(locks.list()), []);
  });

  test(`${kind}: holdMsMax counts from the grant, and ends the lock of a hung job after its grace`, async (t) => {
    const { cluster, locks, troubles } = await lockUser(kind);
    const { clock } = cluster;
    await clock.run(locks.using('x', () => {}, { holdMsMax: 100 }));
    let held = await clock.run(cluster.node('b').locks.take('x'));
    const job = (lock: Lock): Promise<never> => {
      held = lock;
      return hang();
    };
    void locks.using('x', job, { holdMsMax: 1_000, graceMs: 300 });
    await clock.pass(3_000);
    const next = succeed(cluster, cluster.node('c').locks, () => held);
    await clock.run(held.release());
    const from = clock.now;
    await clock.pass(999);
    t.true(held.isHeld);
    await clock.pass(1);
    t.like(held.signal.reason, { code: 'PAXAKOS_LEASE_LOST', reason: 'overdue' });
    t.like(await clock.run(next), { at: from + 1_300, overlaps: false });
    t.is(troubles.length, 1);
  });

  test(`${kind}: a candidate takes part again after its term is revoked or overdue`, async (t) => {
    const { cluster, elections, locks } = await lockUser(kind);
    const reasons: string[] = [];
    const job = ({ signal }: Pick<Lock, 'signal'>) => aborted(signal).then(() => reasons.push(signal.reason.reason));
    void elections.run('job', job, { holdMsMax: 5_000, label: 'cron' });
    await cluster.clock.pass(1_000);
    t.like(await cluster.clock.run(locks.revoke('election/job')), [{ label: 'cron' }]);
    await cluster.clock.pass(6_000);
    t.deepEqual(reasons, ['revoked', 'overdue']);
  });
}

test('H26: a client that is revoked before it learns of its grant does not get that token, and joins the line again', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const member = cluster.node('a').locks;
  const { locks } = await cluster.connect('w', 'a', { locks: { durationMs: 20_000 } });
  const first = await clock.run(member.take('x'));
  const waiting = locks.take('x');
  await clock.pass(1_000);
  network.cut('w');
  await clock.run(first.release());
  const revoking = member.revoke('x');
  await clock.pass(8_000);
  network.heal();
  const [[revoked], lock] = await clock.run(Promise.all([revoking, waiting]));
  t.true(lock.token > (revoked?.token ?? Number.NaN));
  t.true(lock.isHeld);
});

test('revoke: rejects if its signal is aborted or its process stops, and still takes effect', async (t) => {
  const { cluster, locks, stop } = await lockUser('client');
  const { clock } = cluster;
  const held = await clock.run(cluster.node('b').locks.take('x', { graceMs: 60_000 }));
  const ending = new AbortController();
  const errors = [{ signal: ending.signal }, {}].map((options) => locks.revoke('x', options).catch((error) => error));
  await clock.pass(100);
  ending.abort();
  await clock.run(stop());
  t.like(await Promise.all(errors), [{ code: 'PAXAKOS_ABORTED', effect: 'unknown' }, { code: 'PAXAKOS_STOPPED' }]);
  t.false(held.isHeld);
});

test('authorize: sees list, watch and revoke, and a client revokes only what it may take', async (t) => {
  const cluster = new ClientCluster();
  const { clock } = cluster;
  const seen: string[] = [];
  const refused = ['revoke kept', 'lock foreign', 'elect job', 'listLocks ', 'readLock secret'];
  const authorize = ({ operation, name }: ClientRequest): boolean => {
    seen.push(`${operation} ${name}`);
    return !refused.includes(`${operation} ${name}`);
  };
  cluster.clientsOptions = { authorize };
  await cluster.startAll();
  const names = ['kept', 'foreign', 'election/job', 'x'];
  const held = await clock.run(Promise.all(names.map((name) => cluster.node('b').locks.take(name))));
  const { locks } = await cluster.connect('w');
  const calls = [...names.slice(0, 3).map((name) => locks.revoke(name)), locks.list(), locks.watch('secret').next()];
  for (const result of await clock.run(Promise.allSettled(calls)))
    t.like(result, { reason: { code: 'PAXAKOS_FORBIDDEN' } });
  seen.length = 0;
  await clock.run(locks.list({ prefix: 'x' }));
  await clock.run(locks.revoke('x'));
  t.deepEqual([...new Set(seen)], ['listLocks x', 'readLock x', 'revoke x', 'lock x']);
  t.deepEqual(
    held.map(({ isHeld }) => isHeld),
    [true, true, true, false],
  );
});

test('H26: a client cannot free the revoked claim of another client early, or append a revocation of a later version', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const [holder, client] = [await cluster.connect('v'), await cluster.connect('w')];
  const claims = [{ names: ['x'], claim: 'v/life/2', limit: 1, queue: true }];
  const take = { id: '1', type: 'lease/take', holder: 'v', session: 'v/life/1', durationMs, claims };
  await clock.run(holder.append(take as never));
  t.like(await clock.run(client.locks.list()), [{ holders: [{ label: 'v', ageMs: 0, token: 2 }] }]);
  void client.locks.revoke('x');
  await clock.pass(100);
  const clear = { id: '2', type: 'lease/clear', session: 'v/life/2', renewal: 3 };
  t.like(await clock.failure(client.append(clear as never)), { code: 'PAXAKOS_FORBIDDEN' });
  const later = { id: '3', type: 'lease/revoke', version: 4, name: 'x', tokenMin: 0, tokenMax: 9 };
  t.like(await clock.failure(client.append(later as never)), { code: 'PAXAKOS_INVALID' });
});
