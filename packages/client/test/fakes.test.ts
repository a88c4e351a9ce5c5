// Goal: hand-written fakes of `Client` from each release compile, and so do the calls of each release. Method: the compiler checks this file.
import type { ClusterMap, ClusterMaps, Maps, VersionedMap } from '@paxakos/coordination';
import test from 'ava';
import type { Client, ConnectedClient } from '../src/index.ts';

type Values = { config: number };
const unused = (): never => {
  throw new Error('not faked');
};

const fakeWith = (config: Client<Values>['maps']['config']): Client<Values> => ({
  id: 'fake',
  clusterId: 'test',
  member: 'a',
  locks: { take: unused, using: unused, holdersOf: unused },
  elections: { run: unused, leaderOf: unused, watch: unused },
  maps: { config, transaction: unused },
  append: unused,
  async stop() {},
  async [Symbol.asyncDispose]() {},
});

test('Client: a fake of e08190f3 needs neither increment nor the deletion of a prefix', async (t) => {
  const values = new Map([['a', 1]]);
  const fake = fakeWith({
    get: async (key) => ({ key, value: values.get(key) ?? 0, version: 1 }),
    set: async (key, value) => ({ version: values.set(key, value).size }),
    async delete(key) {
      values.delete(key);
    },
    entries: async () => [],
    watch: unused,
  });
  fakeWith satisfies (config: VersionedMap<number> | ClusterMap<number>) => unknown;
  ((maps: Maps<Values> | ClusterMaps<Values>) => ({ ...fake, maps })) satisfies (maps: never) => Client<Values>;
  await fake.maps.config.delete('a');
  t.is(values.size, 0);
});

test('Client: a program of a4d013c6 calls increment and deletes a prefix without a check', async (t) => {
  const rest = { get: unused, set: unused, entries: unused, watch: unused, delete: unused };
  const { config } = fakeWith({ ...rest, increment: async (_key, by = 1) => by }).maps;
  t.is((await config.increment('a', 2)).toFixed(), '2');
  // @ts-expect-error The arguments keep their types.
  await config.increment(1);
  (async () => (await config.delete({ prefix: 'a' })) + 1) satisfies () => Promise<number>;
  ((client: ConnectedClient<Values>) => client.maps) satisfies (client: never) => ClusterMaps<Values>;
  config satisfies VersionedMap<number>;
});
