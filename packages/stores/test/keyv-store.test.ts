// Goal: the store passes the suite of Keyv, and keeps namespaces apart in the cases that this suite lacks.
import { createRequire } from 'node:module';
import keyvTestSuite, { keyvIteratorTests } from '@keyv/test-suite';
import { isVerifying } from '@paxakos/testing';
import test, { type ExecutionContext } from 'ava';
import { Keyv } from 'keyv-5';
import { keyvStore, type StoreMap } from '../src/index.ts';
import { patient, startMaps, wallClock } from './store-cluster.ts';

/** The suite is written for Vitest. These are the assertions that it uses. */
function expectOf(t: ExecutionContext) {
  const expect = (value: unknown) => ({
    toBe: (other: unknown) => t.is(value, other),
    // As in Vitest, the class of an object does not count.
    toEqual: (other: unknown) => t.deepEqual(structuredClone(value), structuredClone(other)),
    toBeUndefined: () => t.is(value, undefined),
    toBeDefined: () => t.not(value, undefined),
    toBeNull: () => t.is(value, null),
    toBeTruthy: () => t.truthy(value),
    toBeFalsy: () => t.falsy(value),
    not: { toBe: (other: unknown) => t.not(value, other) },
  });
  return Object.assign(expect, { assertions: (count: number) => t.plan(count) });
}

let current: StoreMap;
const vitest = {
  // Each test has a new map, so nothing needs to be cleared.
  beforeEach: () => {},
  afterEach: () => {},
  it: (title: string, body: (context: object) => unknown) =>
    test.serial(`suite: ${title}`, async (t) => {
      current = (await startMaps(t)).map;
      await body({ expect: expectOf(t) });
    }),
};
// The types of the suite ask for Vitest itself, and for the newest Keyv.
for (const suite of [keyvTestSuite, keyvIteratorTests])
  Reflect.apply(suite, undefined, [vitest, Keyv, () => keyvStore(current, patient)]);

async function listOf(keyv: Keyv): Promise<unknown[]> {
  const all = [];
  for await (const entry of keyv.iterator?.(undefined) ?? []) all.push(entry);
  return all;
}

test.serial('keyvStore: clear and iterator stay in their namespace, with any key and any options', async (t) => {
  const { map } = await startMaps(t);
  const all = [
    { namespace: 'a' },
    { namespace: 'ab' },
    { namespace: 'c', useKeyPrefix: false },
    { namespace: '', useKeyPrefix: false },
  ];
  const keys = ['', 'b:k', `https://${'x'.repeat(5_000)}`, ...Array.from({ length: 300 }, (_, at) => `k${at}`)].sort();
  const keyvs = all.map((options) => new Keyv({ store: keyvStore(map, patient), throwOnErrors: true, ...options }));
  const nested = new Keyv({ store: keyvStore(map, patient), namespace: 'a:b' });
  await nested.set('k', 'nested');
  await Promise.all(keyvs.flatMap((keyv, at) => keys.map((key) => keyv.set(key, at))));
  for (const [at, keyv] of keyvs.entries()) {
    t.deepEqual(
      await listOf(keyv),
      keys.map((key) => [key, at]),
    );
    await keyv.clear();
    t.deepEqual(await listOf(keyv), []);
  }
  t.is(await nested.get('k'), 'nested');
});

test.serial(
  'keyvStore: exactly one delete returns true, a value ends at its date, and the stored form stays',
  async (t) => {
    const [{ map }, clock] = [await startMaps(t), wallClock(t)];
    const keyv = new Keyv({ store: keyvStore(map, patient), throwOnErrors: true });
    await keyv.set('k', 1, 60_000);
    const value = { value: '{"value":1,"expires":1800000060000}', expiresAt: 1_800_000_060_000 };
    t.deepEqual(await map.entries(), [{ key: 'keyv "keyv":k', value, version: 1 }]);
    t.is((await Promise.all([1, 2, 3].map(() => keyv.delete('k')))).filter(Boolean).length, 1);
    const ttls = [-1, 60_000.5, 1e15, Number.POSITIVE_INFINITY];
    await Promise.all(ttls.map((ttl) => keyv.set(`${ttl}`, 1, ttl)));
    clock.ms += 60_001;
    t.deepEqual(await keyv.getMany(ttls.map(String)), [undefined, undefined, 1, 1]);
    t.false(await keyv.delete('60000.5'));
  },
);

test.serial('keyvStore: two namespaces on one store keep their values, because clear is refused', async (t) => {
  const store = keyvStore((await startMaps(t)).map, patient);
  const one = new Keyv({ store, namespace: 'one' });
  await one.set('k', 1);
  const other = new Keyv({ store, namespace: 'other' });
  await other.set('k', 2);
  const refusal = { code: 'PAXAKOS_INVALID', message: /call keyvStore\(map\) for each Keyv/ };
  await t.throwsAsync(store.clear(), refusal);
  t.deepEqual([await one.get('k'), await other.get('k')], [1, 2]);
});

test.serial('keyvStore: Keyv 5 keeps its own has, setMany and deleteMany, which call its hooks', async (t) => {
  const { map, node } = await startMaps(t);
  const keyv = new Keyv({ store: keyvStore(map, patient) }).on('error', () => {});
  const hooked: unknown[] = [];
  for (const hook of ['postSet', 'postDelete']) keyv.hooks.addHandler(hook, () => hooked.push(hook));
  t.deepEqual([await keyv.setMany([{ key: 'a', value: 1 }]), await keyv.deleteMany(['a', 'b'])], [[true], false]);
  t.deepEqual(hooked, ['postSet', 'postDelete']);
  await node.stop();
  t.false(await keyv.has('a'));
});

if (isVerifying)
  test.serial('keyvStore: the oldest Keyv sets, lists, deletes and clears within its namespace', async (t) => {
    const { map } = await startMaps(t);
    const OldestKeyv: typeof Keyv = createRequire(import.meta.url)('oldest-keyv');
    const [one, other] = ['one', 'other'].map(
      (namespace) => new OldestKeyv({ store: keyvStore(map, patient), namespace }),
    ) as [Keyv, Keyv];
    await Promise.all([one.set('a', 1), one.set('b', 2, 3_600_000), other.set('a', 3)]);
    t.deepEqual([await one.delete('a'), await one.has('b'), await listOf(one)], [true, true, [['b', 2]]]);
    await one.clear();
    t.deepEqual([await one.get('b'), await other.get(['a', 'b'])], [undefined, [3, undefined]]);
  });
