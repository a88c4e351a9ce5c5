// Goal: the variables of `paxakos serve` configure each entrance, and half of them never start a lone cluster. Method: pass environments.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { inspect } from 'node:util';
import { freePort } from '@paxakos/servers';
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import {
  clusterFromEnvironment,
  connect,
  flagsFromEnvironment,
  InvalidError,
  startNode,
  startReplica,
} from '../src/index.ts';

const whole = { PAXAKOS_ID: 'a', PAXAKOS_MEMBERS: 'a,b,c', PAXAKOS_BUS: 'redis://127.0.0.1:6379' };
const read = { id: 'a', members: [{ id: 'a' }, { id: 'b' }, { id: 'c' }], transport: whole.PAXAKOS_BUS };

test('clusterFromEnvironment: returns nothing for absent, empty and other variables', (t) => {
  t.deepEqual(clusterFromEnvironment({ PAXAKOS_ID: '', PAXAKOS_BUS: '""\r', PAXAKOS_SERVICE_HOST: 'x' }), {});
  const alone = { PAXAKOS_DATA: 'd', PAXAKOS_FORMAT_VERSION_MAX: '10' };
  t.deepEqual(clusterFromEnvironment(alone), { storage: 'd', formatVersionMax: 10 });
});

test('H104 clusterFromEnvironment: refuses half a configuration with the missing name', (t) => {
  for (const name of Object.keys(whole))
    t.throws(() => clusterFromEnvironment({ ...whole, [name]: ' ' }), { message: new RegExp(`^${name} is missing`) });
  for (const name of ['ID', 'BUS', 'BUS_FILE', 'ADDRESS', 'REPLICAS', 'CLUSTER'])
    t.throws(() => clusterFromEnvironment({ [`PAXAKOS_${name}`]: '3' }), { message: /^PAXAKOS_\w+ is missing/ });
  t.throws(() => clusterFromEnvironment({}, { as: 'member' }), { message: /^PAXAKOS_ID is missing/ });
  t.throws(() => clusterFromEnvironment({}, { as: 'client' }), { message: /^PAXAKOS_MEMBERS is missing/ });
  t.throws(() => clusterFromEnvironment(undefined as never), { message: /pass process\.env/ });
  t.throws(() => clusterFromEnvironment(whole, 'client' as never), { message: /as: 'client'/ });
});

test('clusterFromEnvironment: a sole member needs neither an id nor a bus', async (t) => {
  const sole = { id: 'a', members: [{ id: 'a' }] };
  t.deepEqual(clusterFromEnvironment({ PAXAKOS_MEMBERS: 'a' }), sole);
  const more = { PAXAKOS_ID: 'a', PAXAKOS_CLUSTER: 'shop', PAXAKOS_DATA: 'd' };
  t.deepEqual(clusterFromEnvironment({ PAXAKOS_MEMBERS: 'a', ...more }), { ...sole, cluster: 'shop', storage: 'd' });
  const options = { storage: dataFolder(t), logger: false } as const;
  await using replica = await startReplica({ ...options, ...clusterFromEnvironment({ PAXAKOS_MEMBERS: 'main' }) });
  t.is(replica.member, 'main');
});

test('H104 clusterFromEnvironment: a process that is not alone still needs its id and its bus', (t) => {
  for (const [missing, variables] of [
    ['ID', { PAXAKOS_MEMBERS: 'a,b' }],
    ['ID', { PAXAKOS_MEMBERS: 'a=tcp://127.0.0.1:7000' }],
    ['ID', { PAXAKOS_MEMBERS: 'a', PAXAKOS_BUS: whole.PAXAKOS_BUS }],
    ['BUS', { PAXAKOS_MEMBERS: 'a', PAXAKOS_ID: 'b' }],
  ] as const)
    t.throws(() => clusterFromEnvironment(variables), { message: new RegExp(`^PAXAKOS_${missing} is missing`) });
  for (const list of ['a;b;c', '$ALL'])
    t.throws(() => clusterFromEnvironment({ PAXAKOS_MEMBERS: list }), { message: /^PAXAKOS_MEMBERS contains/ });
});

test('clusterFromEnvironment: adds the key of a variable to the bus of members and clients', (t) => {
  const key = 'a+/='.repeat(8);
  const query = `sharedKey=${encodeURIComponent(key)}`;
  const file = join(dataFolder(t), 'bus.key');
  writeFileSync(file, `${key}\n`);
  const pod = { PAXAKOS_ID: 'p-0', PAXAKOS_SERVICE: 'p', PAXAKOS_REPLICAS: '1', PAXAKOS_BUS_KEY_FILE: file };
  t.is(clusterFromEnvironment(pod).transport, `tcp://0.0.0.0:7000?${query}`);
  t.is(clusterFromEnvironment(pod, { as: 'client' }).transport, `tcp://p-0@p-0.p:7000?${query}`);
  const busWith = (PAXAKOS_BUS: string) =>
    clusterFromEnvironment({ ...whole, PAXAKOS_BUS, PAXAKOS_BUS_KEY: key }).transport;
  t.is(busWith('nats://host?prefix=shop'), `nats://host?prefix=shop&${query}`);
  for (const own of ['tcp://0.0.0.0:7000?keyFile=other.key', 'memory:']) t.is(busWith(own), own);
  t.deepEqual(clusterFromEnvironment({ PAXAKOS_BUS_KEY: key }), {});
  const message = /^PAXAKOS_BUS_KEY has fewer than 32 characters/;
  t.throws(() => clusterFromEnvironment({ ...whole, PAXAKOS_BUS_KEY: 'short' }), { message });
});

test('clusterFromEnvironment: reads values as env files leave them', (t) => {
  for (const list of ['"a,b,c"\r', ' a, b , c ', 'a,b,c,', '"a","b","c"', 'a,\nb,\nc\n', "\ufeff'a,b,c'"])
    t.deepEqual(clusterFromEnvironment({ ...whole, PAXAKOS_ID: '"a"\r', PAXAKOS_MEMBERS: list }), read, list);
  const file = join(dataFolder(t), 'bus');
  writeFileSync(file, `\ufeff${whole.PAXAKOS_BUS}\r\n`);
  const withFile = { ...whole, PAXAKOS_BUS: '', PAXAKOS_BUS_FILE: file };
  t.deepEqual(clusterFromEnvironment(withFile), read);
  writeFileSync(file, `\ufeff${whole.PAXAKOS_BUS}\r\n`, 'utf16le');
  t.throws(() => clusterFromEnvironment(withFile), { message: /^PAXAKOS_BUS_FILE .*not UTF-8.*save it as UTF-8/ });
  t.is(clusterFromEnvironment({ ...whole, PAXAKOS_ID: 'd' }).id, 'd');
  t.like(clusterFromEnvironment({ PAXAKOS_ID: 'p-1', PAXAKOS_SERVICE: 'peers', PAXAKOS_CLUSTER: 'shop' }), {
    address: 'tcp://p-1.peers:7000',
    cluster: 'shop',
  });
});

test('H104 clusterFromEnvironment: refuses a doubtful value by its name, and shows no password', (t) => {
  const login = 'redis://me:hush,hush@host';
  const wrong = {
    PAXAKOS_MEMBERS: ['["a","b","c"]', '[a, b, c]', 'a;b;c', 'a b c', 'a,b,c # all', '"a,b,c', 'a,,b', '$ALL', login],
    PAXAKOS_ID: ['a # first', '$HOSTNAME', 'p-$(INDEX)', 'a;'],
    PAXAKOS_BUS: ['localhost:6379', '$REDIS_URL', 'me:hush@host'],
    PAXAKOS_BUS_FILE: [login],
    PAXAKOS_FORMAT_VERSION_MAX: ['0', login],
  };
  for (const [name, values] of Object.entries(wrong))
    for (const value of values) {
      const call = () => clusterFromEnvironment({ ...whole, PAXAKOS_BUS: '', [name]: value });
      const error = t.throws(call, { instanceOf: InvalidError }, value);
      t.is(error.option, name, value);
      t.notRegex(inspect(error), /hush/);
    }
});

test('clusterFromEnvironment: a replica, a node and clients meet, and no client takes the port of a member', async (t) => {
  const [a, b] = [`tcp://127.0.0.1:${await freePort()}`, `tcp://127.0.0.1:${await freePort()}`];
  const key = join(dataFolder(t), 'bus.key');
  writeFileSync(key, '0123456789abcdef'.repeat(4));
  const shared = { PAXAKOS_MEMBERS: `a=${a},b=${b}`, PAXAKOS_CLUSTER: 'shop' };
  const ofA = { ...shared, PAXAKOS_ID: 'a', PAXAKOS_BUS: `${a}?keyFile=${key}`, PAXAKOS_DATA: dataFolder(t) };
  const ofB = { ...shared, PAXAKOS_ID: 'b', PAXAKOS_BUS: `${b}?keyFile=${key}`, PAXAKOS_DATA: dataFolder(t) };
  const common = { maps: { config: true }, logger: false } as const;
  const offers = { elections: true, presence: true, schedules: true } as const;
  await using node = await startNode({ ...common, ...offers, ...clusterFromEnvironment(ofB, { as: 'member' }) });
  await using replica = await startReplica({ ...common, storage: dataFolder(t), ...clusterFromEnvironment(ofA) });
  await using client = await connect({ ...common, ...clusterFromEnvironment(ofA, { as: 'client' }) });
  await client.maps.config.set('limit', 7);
  for (const each of [node, replica]) t.is((await each.maps.config.get('limit'))?.value, 7);
});

test.serial('no entrance reads the variables unasked, and its own options stand without them', async (t) => {
  Object.assign(process.env, { ...whole, PAXAKOS_BUS: 'unusable', PAXAKOS_CLUSTER: 'other' });
  t.teardown(() => {
    for (const name of [...Object.keys(whole), 'PAXAKOS_CLUSTER']) delete process.env[name];
  });
  const laptop = { members: ['x'], transport: 'memory:unasked', logger: false } as const;
  await using node = await startNode({ id: 'x', locks: true, ...laptop, ...clusterFromEnvironment({}) });
  await using client = await connect({ ...laptop, ...clusterFromEnvironment({}) });
  await using replica = await startReplica({ storage: dataFolder(t), logger: false });
  for (const each of [node, client, replica]) t.is(await each.locks.using('a', async () => 1), 1);
});

test('clusterFromEnvironment: refuses a variable that a byte order mark hides, unless it would have no effect', (t) => {
  for (const prefix of ['\ufeff', '\ufeffexport ', '\ufeff\n', '\ufeff# the disk\n'])
    for (const read of [clusterFromEnvironment, flagsFromEnvironment])
      t.throws(() => read({ [`${prefix}PAXAKOS_DATA`]: 'disk' }), {
        message: /^PAXAKOS_DATA is hidden by the byte order mark/,
      });
  t.deepEqual(clusterFromEnvironment({ '\ufeffPAXAKOS_DATA': 'file', PAXAKOS_DATA: 'shell' }), { storage: 'shell' });
  t.deepEqual(clusterFromEnvironment({ '\ufeff# PAXAKOS_DATA': 'old' }), {});
});

test('clusterFromEnvironment: refuses a comment in a value, unless the whole value is in quotes', (t) => {
  for (const typed of ['shop # live', 'shop\t#live', '"shop" # live', ' # none'])
    t.throws(() => clusterFromEnvironment({ ...whole, PAXAKOS_CLUSTER: typed }), {
      message: /^PAXAKOS_CLUSTER contains a comment.* two pairs/,
    });
  for (const [typed, cluster] of [
    ['"shop # live"', 'shop # live'],
    ['shop#1', 'shop#1'],
  ])
    t.like(clusterFromEnvironment({ ...whole, PAXAKOS_CLUSTER: typed }), { cluster });
});
