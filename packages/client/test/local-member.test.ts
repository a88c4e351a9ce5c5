// Goal: a client with `localMember` stays with its member, and reports what its process knows about that member.
import type { LocalMember } from '@paxakos/link/internal';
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

const local = { localMember: { explain, onFailure: () => {} } };

test('localMember: a client starts while its member is cut off, reads stale values, and writes after the outage', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  await clock.run(cluster.node('b').maps.stock.set('k', 1));
  network.cut('a');
  network.cut('c');
  await clock.until(() => cluster.node('b').status === 'cutOff');
  const client = await cluster.connect('w', 'b', local);
  t.like(await clock.run(client.maps.stock.get('k', { consistency: 'stale' })), { value: 1 });
  t.like(await clock.run(client.health()), { isHealthy: false, hasQuorum: false, member: 'b' });
  await clock.until(() => client.status === 'noMajority');
  // Any other client could use another member, so it still waits for one that serves it.
  await t.throwsAsync(cluster.connect('v', 'b'), { code: 'PAXAKOS_TRANSPORT' });
  network.heal();
  await clock.run(client.append(add(1)));
  await clock.until(() => client.status === 'connected');
});

test('localMember: a client does not start while its node has no state, or is no member', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  await clock.run(cluster.node('a').members.remove('c'));
  await clock.pass(1_000);
  await t.throwsAsync(cluster.connect('v', 'c', local), { code: 'PAXAKOS_TRANSPORT' });
  network.cut('a');
  network.cut('c');
  await clock.run(cluster.node('b').eject('a test'));
  await t.throwsAsync(cluster.connect('w', 'b', local), { code: 'PAXAKOS_TRANSPORT' });
});
