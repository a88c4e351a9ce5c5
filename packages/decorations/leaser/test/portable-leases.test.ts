// Goal: a portable lease lasts for as long as any member has promised, and no longer than its holder renews it. Method: virtual time.
import test from 'ava';
import type { PortableLeases } from '../src/portable-leases.ts';
import { startedCluster } from './lease-cluster.ts';

async function holding() {
  const cluster = await startedCluster();
  const at = (id: string) => Reflect.get(cluster.node(id).leaser, Symbol.for('paxakos.portable')) as PortableLeases;
  const { clock } = cluster;
  return { cluster, clock, at, ...(await clock.run(at('a').take('x', { durationMs: 5_000 }))) };
}

test('H26: a portable lease outlasts the node that took it, and each renewal keeps its promise', async (t) => {
  const { cluster, clock, at, id, token } = await holding();
  t.is(await cluster.stop('a'), 0);
  for (const member of 'bcbc') {
    t.is(await clock.run(at(member).renew(id)), 5_000);
    await clock.pass(4_500);
    t.is(cluster.table(member).holderOf('x')?.token, token);
  }
  await clock.run(at('b').release(id));
  t.is(cluster.table('b').size, 0);
});

test('H26: no node renews a portable lease, and a late copy of its entry does not revive it', async (t) => {
  const { cluster, clock, at, id } = await holding();
  const { session, holder, names, claim } = cluster.table('a').holdersOf('x')[0] ?? t.fail();
  await clock.until(() => cluster.table('a').size === 0);
  t.is(await clock.run(at('a').renew(id)), 'gone');
  const claims = [{ names, claim, limit: 1, queue: true }];
  await cluster.append('a', { id: 'late', type: 'lease/take', session, holder, durationMs: 5_000, claims });
  t.is(await clock.run(at('a').renew(id)), 'gone');
});

test('H26: a revoked portable lease is not renewed, and stays until its last renewal has run out', async (t) => {
  const { cluster, clock, at, id, token } = await holding();
  const entry = { id: 'r', type: 'lease/revoke', version: 3, name: 'x', tokenMin: token, tokenMax: token };
  await cluster.append('a', entry as never);
  await clock.pass(4_500);
  t.is(await clock.run(at('a').renew(id)), 'revoked');
  await clock.pass(3_000);
  t.is(cluster.table('a').size, 0);
});

test("H26: the id of a node's own session releases nothing", async (t) => {
  const { cluster, clock, at } = await holding();
  const lease = await clock.run(cluster.node('a').leaser.takeLease('y'));
  const id = `${lease.token}:${cluster.table('a').holderOf('y')?.session}`;
  t.like(await cluster.failure(at('a').release(id)), { code: 'PAXAKOS_INVALID' });
  t.true(lease.isHeld);
});
