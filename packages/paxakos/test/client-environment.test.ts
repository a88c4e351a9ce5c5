// Goal: a client finds its cluster with the variables of any member, wherever it runs. Method: pass environments, host names and hosts files.
import dns from 'node:dns';
import { writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { freePort } from '@paxakos/servers';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { contactsOf } from '../src/environment/cluster-settings.ts';
import { ownNames } from '../src/environment/own-names.ts';
import { type Environment, SettingSource } from '../src/environment/setting-source.ts';
import { clusterFromEnvironment, connect, startNode } from '../src/index.ts';

const ofClient = (environment: Environment) => clusterFromEnvironment(environment, { as: 'client' });
const common = { maps: { config: true }, logger: false } as const;
const pods = ['paxakos-0', 'paxakos-1', 'paxakos-2'];

test('a client with the variables of the StatefulSet gets its three members, and the key of the bus', (t) => {
  const key = '?keyFile=/etc/paxakos/bus-key';
  const file = join(dataFolder(t), 'bus');
  writeFileSync(file, `tcp://[::]:7000${key}\n`);
  for (const [service, host] of [
    ['paxakos', 'paxakos:7000'],
    ['paxakos.shop.svc:7100', 'paxakos.shop.svc:7100'],
    ['paxakos.shop.svc.cluster.local.', 'paxakos.shop.svc.cluster.local.:7000'],
  ]) {
    const members = pods.map((id) => ({ id, address: `tcp://${id}.${host}` }));
    const list = `tcp://${pods.map((id) => `${id}@${id}.${host}`).join()}`;
    for (const [more, transport] of [
      [{}, list],
      [{ PAXAKOS_REPLICAS: '3', PAXAKOS_BUS: `tcp://0.0.0.0:7000${key}` }, list + key],
      [{ PAXAKOS_BUS_FILE: file }, list + key],
      [{ PAXAKOS_ID: 'paxakos-4', PAXAKOS_ADDRESS: 'tcp://10.0.0.5:7000' }, list],
      [{ PAXAKOS_BUS: 'nats://broker:4222' }, 'nats://broker:4222'],
    ] as const)
      t.deepEqual(ofClient({ PAXAKOS_SERVICE: service, ...more }), { members, transport });
  }
});

test('a client takes the name of the StatefulSet only from an id, or from a host below the Service', (t) => {
  const file = join(dataFolder(t), 'hosts');
  const full = (pod: string, service: string): string => `10.0.0.1\t${pod}.${service}.svc.cluster.local\t${pod}\n`;
  for (const [first, host, hosts, more] of [
    ['db-0', 'db-1', full('db-1', 'peers.shop')],
    ['db-0', 'db-1', full('db-1', 'peers.shop'), { PAXAKOS_SERVICE: 'peers' }],
    ['db-0', 'db-1', full('db-1', 'peers.shop'), { PAXAKOS_SERVICE: 'Peers.shop.svc.cluster.local.:7000' }],
    ['db-0', 'db-1.peers.shop.svc.cluster.local', ''],
    ['db-0', 'worker-0', full('worker-0', 'worker.shop'), { PAXAKOS_ID: 'db-2' }],
    ['peers-0', 'worker-0', full('worker-0', 'worker.shop')],
    ['peers-0', 'worker-0', full('worker-0', 'peers.other')],
    ['peers-0', 'worker-0', full('worker-0', 'peers-2.shop'), { PAXAKOS_SERVICE: 'peers' }],
    ['peers-0', 'web-7d9f8b6c5-24567', '10.0.0.1 web-7d9f8b6c5-24567'],
    ['peers-0', 'web-7d9f8b6c5-24567', '', { PAXAKOS_ID: 'web-7d9f8b6c5-24567' }],
    ['peers-0', 'runner-12', `${full('db-1', 'peers.shop')}# ${full('runner-12', 'peers.shop')}`],
    ['peers-0', 'laptop', ''],
  ] as const) {
    writeFileSync(file, hosts);
    const source = new SettingSource({ PAXAKOS_SERVICE: 'peers.shop.svc', ...more });
    t.is(contactsOf(source, () => ownNames(host, file))[0]?.id, first, `${host}: ${hosts}`);
  }
  t.deepEqual(ownNames('db-1', `${file}-absent`), ['db-1']);
});

test('a client prefers a list of members to the Service, and names a wrong variable', (t) => {
  const both = { PAXAKOS_SERVICE: 'paxakos', PAXAKOS_MEMBERS: 'a=tcp://h:1' };
  t.is(ofClient(both).transport, 'tcp://a@h:1');
  t.is(ofClient({ PAXAKOS_SERVICE: 'paxakos', PAXAKOS_REPLICAS: '5' }).members.length, 5);
  t.throws(() => ofClient({ PAXAKOS_SERVICE: 'paxakos.$(NAMESPACE).svc' }), { message: /^PAXAKOS_SERVICE is/ });
  t.throws(() => ofClient({ PAXAKOS_SERVICE: 'paxakos', PAXAKOS_REPLICAS: '0' }), { message: /^PAXAKOS_REPLICAS is/ });
});

test('a client reaches a sole member whose address is not in the list', async (t) => {
  for (const name of ['PAXAKOS_ADDRESS', 'PAXAKOS_BUS']) {
    const variables = { PAXAKOS_ID: 'a', PAXAKOS_MEMBERS: 'a', [name]: `tcp://127.0.0.1:${await freePort()}` };
    const own = clusterFromEnvironment(variables, { as: 'member' });
    await using node = await startNode({ ...common, storage: dataFolder(t), ...own });
    await using client = await connect({ ...common, ...ofClient(variables) });
    await client.maps.config.set('limit', 7);
    t.like(await node.maps.config.get('limit'), { value: 7 });
  }
});

test.serial('a client reaches a pod over TCP with a key, without the id of that pod', async (t) => {
  const { lookup } = dns;
  const local = (host: string, ...rest: unknown[]): unknown =>
    Reflect.apply(lookup, dns, [host === 'paxakos-0.paxakos.shop.svc' ? '127.0.0.1' : host, ...rest]);
  const resolveWith = (replacement: unknown): void => {
    Object.assign(dns, { lookup: replacement });
    syncBuiltinESMExports();
  };
  resolveWith(local);
  t.teardown(() => resolveWith(lookup));
  const [port, key] = [await freePort(), join(dataFolder(t), 'bus.key')];
  writeFileSync(key, '0123456789abcdef'.repeat(4));
  const variables = {
    PAXAKOS_SERVICE: `paxakos.shop.svc:${port}`,
    PAXAKOS_REPLICAS: '1',
    PAXAKOS_BUS: `tcp://127.0.0.1:${port}?keyFile=${key}`,
  };
  const own = clusterFromEnvironment({ ...variables, PAXAKOS_ID: 'paxakos-0' }, { as: 'member' });
  await using node = await startNode({ ...common, storage: dataFolder(t), ...own });
  await using client = await connect({ ...common, ...ofClient(variables) });
  await client.maps.config.set('limit', 7);
  t.like(await node.maps.config.get('limit'), { value: 7 });
});
