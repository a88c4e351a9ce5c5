// Goal: a client with `localMember` stays with its member, and reports what its process knows about that member.
import type { LocalMember } from '@paxakos/link';
import test from 'ava';
import { add, startedCluster } from './client-cluster.ts';

const explain: LocalMember['explain'] = (problem) => ({ ...problem, message: 'the host is paused' });

test('localMember: a client waits for its member, and explains the outage', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const client = await cluster.connect('w', 'b', { localMember: { explain, onFailure: () => {} } });
  t.like(await clock.run(client.health()), { isHealthy: true, problems: [] });
  cluster.pause('b');
  const appended = client.append(add(1));
  await clock.pass(10_000);
  t.like(await clock.run(client.health()), { member: 'b', problems: ['the host is paused'] });
  t.is(await cluster.sumAt('a'), 0);
  cluster.resume('b');
  await clock.run(appended);
  t.is(await cluster.sumAt('a'), 1);
  t.deepEqual([cluster.node('a').clients.count, cluster.node('c').clients.count], [0, 0]);
});

test('localMember: a failure ends the locks and calls of the client, and leaves an open append in doubt', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  let fail: (error: Error) => void = () => {};
  const client = await cluster.connect('w', 'b', { localMember: { explain, onFailure: (given) => (fail = given) } });
  const lock = await clock.run(client.locks.take('x'));
  await clock.run(client.append(add(1)));
  cluster.pause('b');
  const open = client.append(add(1)).catch((error: unknown) => error);
  await clock.pass(100);
  const damage = new Error('damaged');
  fail(damage);
  t.like(await clock.run(open), { code: 'PAXAKOS_SHUT_DOWN', effect: 'unknown', cause: damage });
  t.deepEqual([client.status, lock.isHeld], ['failed', false]);
  t.is(await clock.failure(client.maps.stock.get('k')), damage);
});
