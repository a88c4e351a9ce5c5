// Goal: every way to store a value keeps it or refuses it. Method: awkward values go through each way, from a member and from a client, and
// another member reads them.
import { isDeepStrictEqual } from 'node:util';
import { isPaxakosError, jsonCodec } from '@paxakos/core';
import test from 'ava';
import { pluginMap } from '../src/maps/plugin-map.ts';
import { startedCluster, type TestClient } from './client-cluster.ts';

const circular: Record<string, unknown> = {};
circular.self = circular;

const plain = { text: 'a\ud800"', list: [1.5, null, true, {}], zero: -0, $bytes: 'no bytes' };
const awkward: Readonly<Record<string, unknown>> = {
  map: new Map([['a', 1]]),
  set: { nested: new Set([1]) },
  date: [new Date(0)],
  instance: new URL('https://example.com'),
  error: new Error('lost'),
  nan: Number.NaN,
  infinity: { n: Number.POSITIVE_INFINITY },
  bigint: 1n,
  bytes: new Uint8Array([1, 2]),
  floats: new Float32Array(1),
  function: { call: () => {} },
  toJSON: { toJSON: () => 1 },
  symbol: [Symbol('s')],
  symbolKey: { [Symbol('s')]: 1 },
  undefinedItem: [undefined],
  hole: Object.assign([], { length: 1 }),
  extraProperty: Object.assign([1], { extra: 2 }),
  protoKey: JSON.parse('{"__proto__":{"a":1}}'),
  circular,
};

type User = Pick<TestClient, 'maps' | 'locks' | 'elections' | 'presence'>;
/** Stores a value under a new name, and resolves to what the reader sees. */
type Way = (user: User, reader: User, name: string, value: unknown) => Promise<unknown>;

const dataOf = ({ maps }: User) => pluginMap(maps, 'acme/data');
const ways: Readonly<Record<string, Way>> = {
  set: (user, reader, key, value) =>
    user.maps.config.set(key, value).then(async () => (await reader.maps.config.get(key))?.value),
  transaction: (user, reader, key, value) =>
    user.maps
      .transaction(({ config }) => config.set(key, value))
      .then(async () => (await reader.maps.config.get(key))?.value),
  'the map of a recipe': (user, reader, key, value) =>
    dataOf(user)
      .map.set(key, value)
      .then(async () => (await dataOf(reader).map.get(key))?.value),
  'the transaction of a recipe': (user, reader, key, value) =>
    dataOf(user)
      .transaction((map) => map.set(key, value))
      .then(async () => (await dataOf(reader).map.get(key))?.value),
  lock: (user, reader, name, value) =>
    user.locks.using(name, async () => (await reader.locks.holdersOf(name))[0]?.value, { value }),
  async election(user, reader, name, value) {
    let seen: unknown;
    const look = async (): Promise<void> => {
      seen = (await reader.elections.leaderOf(name))?.value;
    };
    await user.elections.run(name, look, { value });
    return seen;
  },
  join: (user, reader, group, value) =>
    user.presence.join(group, value).then(async () => (await reader.presence.list(group))[0]?.value),
  async update(user, reader, group, value) {
    await (await user.presence.join<unknown>(group, 0)).update(value);
    return (await reader.presence.list(group))[0]?.value;
  },
};

for (const kind of ['member', 'client'])
  test(`each way keeps a value or refuses it, and the state can still be stored, on a ${kind}`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const user = (kind === 'member' ? cluster.node('c') : await cluster.connect('w', 'c')) as User;
    const changed: string[] = [];
    for (const [way, store] of Object.entries(ways))
      for (const [name, value] of Object.entries({ plain, ...awkward })) {
        const isRight = store(user, cluster.node('b') as User, `${way} ${name}`, value).then(
          (read) => isDeepStrictEqual(read, value),
          (error: unknown) => value !== plain && isPaxakosError(error, 'PAXAKOS_INVALID'),
        );
        if (!(await clock.run(isRight))) changed.push(`${way}: ${name}`);
      }
    t.deepEqual(changed, []);
    const frozen = await cluster.node('a').read((state) => state.freeze(), { consistency: 'stale' });
    t.notThrows(() => jsonCodec.encode(frozen));
  });

test('the map of a recipe names the path of a refused value, and leaves out an undefined property', async (t) => {
  const cluster = await startedCluster();
  const { map } = dataOf(cluster.node('a') as User);
  await t.throwsAsync(map.set('k', { jobs: [new Map()] }), {
    message: /^value\.jobs\[0\] is an object: .*plain objects, and no Map$/,
  });
  await t.throwsAsync(map.set('k', { at: new Date(0) }), { message: /^value\.at .*no Date$/ });
  await t.throwsAsync(map.set('k', undefined), { code: 'PAXAKOS_INVALID' });
  await cluster.clock.run(map.set('k', { a: 1, b: undefined }));
  t.deepEqual((await cluster.clock.run(map.get('k')))?.value, { a: 1 });
});
