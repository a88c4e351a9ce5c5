// Goal: no call of a store needs a right that it did not need in paxakos 0.6. Method: a client whose member allows only those, call by call.
import { promisify } from 'node:util';
import { coordinated, locks, maps } from '@paxakos/coordination';
import { connectCoordinated } from '@paxakos/coordination/internal';
import { createNode } from '@paxakos/core';
import { memoryNetwork, volatileStorage } from '@paxakos/core/memory';
import { clients } from '@paxakos/link';
import test, { type ExecutionContext } from 'ava';
import session from 'express-session';
import { Keyv } from 'keyv-5';
import { keyvStore, rateLimitStore, type StoreMap, sessionStore } from '../src/index.ts';
import { patient, replacing, wallClock, warningsOf } from './store-cluster.ts';

/** `list` and `clear` are `read` and `delete` of a prefix. */
type Right = 'read' | 'set' | 'delete' | 'list' | 'clear';

async function startClient(t: ExecutionContext) {
  const [network, members] = [memoryNetwork(), [{ id: 'a' }]];
  let granted: readonly string[] = [];
  const rightOf = (operation: string, isPrefix?: boolean): string =>
    (isPrefix && { read: 'list', delete: 'clear' }[operation]) || operation;
  const parts = { state: coordinated(), transport: network.transport('a'), storage: volatileStorage() };
  const node = await createNode({ id: 'a', members, ...parts })
    .with(
      clients({
        authorize: ({ name, operation, isPrefix, within }) =>
          name !== 'one' || within !== undefined || granted.includes(rightOf(operation, isPrefix)),
      }),
    )
    .with(locks())
    .with(maps({ one: true }))
    .start();
  const options = { id: 'x', members, transport: network.transport('x'), maps: { one: true } as const };
  const client = await connectCoordinated(options, []);
  t.teardown(async () => {
    await client.stop();
    await node.stop();
  });
  const only = <Result>(rights: readonly Right[], call: () => Promise<Result>): Promise<Result> => {
    granted = rights;
    return call();
  };
  return { map: client.maps.one, unrestricted: node.maps.one, only };
}

/** Does what Keyv 6 does with a new store, so that a test can call the store itself. */
function storeOfKeyv6(map: StoreMap) {
  const store = keyvStore(map, patient);
  Reflect.get(store, 'capabilities');
  store.namespace = 'n';
  return store;
}

test.serial('rateLimitStore: counts without the right to delete, and sees the reset of another process', async (t) => {
  const { map, unrestricted, only } = await startClient(t);
  const [store, other] = [rateLimitStore(map, patient), rateLimitStore(unrestricted, patient)];
  for (const each of [store, other]) each.init({ windowMs: 3_600_000 });
  const count = async (): Promise<number> => (await only(['read', 'set'], () => store.increment('k'))).totalHits;
  t.deepEqual([await count(), await count(), await count()], [1, 2, 3]);
  await only(['read', 'set'], () => store.decrement('k'));
  t.like(await only(['read'], () => store.get('k')), { totalHits: 2 });
  for (const reset of [
    () => other.resetKey('k'),
    () => only(['delete'], () => store.resetKey('k')),
    () => only(['clear'], () => store.resetAll()),
  ]) {
    await reset();
    t.deepEqual([await count(), await count()], [1, 2]);
  }
});

test.serial('sessionStore: only destroy and clear need the right to delete', async (t) => {
  const [{ map, only }, clock] = [await startClient(t), wallClock(t)];
  for (const store of [sessionStore(map, { session, ...patient }), sessionStore(map, patient)]) {
    const [set, touch] = [store.set.bind(store), store.touch.bind(store)].map((call) =>
      promisify<string, object, unknown>(call),
    );
    await only(['set'], async () => set?.('s', { user: 'ada' }));
    const read = await only(['read'], () => promisify(store.get.bind(store))('s'));
    await only(['read', 'set'], async () => set?.('s', Object.assign(read, { cart: 1 })));
    clock.ms += 5_000;
    await only(['read', 'set'], async () => touch?.('s', read));
    await only(['read', 'set'], () =>
      promisify<string, string, object, unknown>(store.compareAndSet.bind(store))(
        's',
        's',
        Object.assign(read, { cart: 2 }),
      ),
    );
    t.like(await only(['list'], promisify(store.all.bind(store))), { s: { user: 'ada', cart: 2 } });
    await only(['delete'], () => promisify(store.destroy.bind(store))('s'));
    await only(['clear'], promisify(store.clear.bind(store)));
    t.is(await only(['list'], promisify(store.length.bind(store))), 0);
  }
});

test.serial('keyvStore: under Keyv 5, each call needs only its own right', async (t) => {
  const { map, only } = await startClient(t);
  const keyv = new Keyv({ store: keyvStore(map, patient), throwOnErrors: true });
  t.true(await only(['set'], () => keyv.set('k', 1, 3_600_000)));
  t.deepEqual(await only(['read'], () => keyv.getMany(['k', 'other'])), [1, undefined]);
  t.deepEqual((await only(['list'], async () => keyv.iterator?.(undefined).next()))?.value, ['k', 1]);
  t.true(await only(['read', 'delete'], () => keyv.delete('k')));
  await t.notThrowsAsync(only(['clear'], () => keyv.clear()));
});

for (const rights of [['set'], ['set', 'read'], ['set', 'read', 'list']] as const)
  test.serial(
    `keyvStore: under Keyv 6, a value that is set with only ${rights.join()} ends the one of 0.6`,
    async (t) => {
      const [{ map, unrestricted, only }, clock, warnings] = [await startClient(t), wallClock(t), warningsOf(t)];
      await unrestricted.set('keyv "":\nn::k', { value: 'old', key: 'n::k' });
      const store = storeOfKeyv6(map);
      t.true(await only(rights, () => store.set('k', 'new', 3_600_000)));
      t.is(await only(['read'], () => store.get('k')), 'new');
      clock.ms += 3_600_000;
      t.is(await storeOfKeyv6(unrestricted).get('k'), undefined);
      // The new key takes the last place.
      await unrestricted.delete({ prefix: '' });
      await unrestricted.setLimits({ keysMax: 1 });
      t.true(await only(rights, () => store.set('last', 1)));
      t.deepEqual(warnings, []);
    },
  );

test.serial('keyvStore: under Keyv 6, get, delete and clear reach the values of 0.6 without a listing', async (t) => {
  const [{ map, unrestricted, only }, warnings] = [await startClient(t), warningsOf(t)];
  for (const key of ['n::a', 'n::b', 'm::a']) await unrestricted.set(`keyv "":\n${key}`, { value: 'old', key });
  const store = storeOfKeyv6(map);
  t.deepEqual(await only(['read'], () => store.getMany(['a', 'other'])), ['old', undefined]);
  t.true(await only(['read', 'delete'], () => store.delete('a')));
  await only(['clear'], () => store.clear());
  t.deepEqual([(await unrestricted.entries()).map(({ key }) => key), warnings], [['keyv "":\nm::a'], []]);
});

test.serial('keyvStore: without the right to read the limits, it evicts for each value that fits', async (t) => {
  const { unrestricted } = await startClient(t);
  await unrestricted.setLimits({ bytesMax: 20_000 });
  const forbidden = () => Promise.reject(Object.assign(new Error('forbidden'), { code: 'PAXAKOS_FORBIDDEN' }));
  const map = replacing(unrestricted, { getLimits: forbidden, getSharedLimits: forbidden });
  const store = keyvStore(map, { ...patient, whenFull: 'evict' });
  for (let at = 0; at < 50; at += 1) await store.set(`${at}`, 'x'.repeat(100));
  // This value is larger than all others together.
  t.true(await store.set('large', 'x'.repeat(18_000)));
  await t.throwsAsync(store.set('too large', 'x'.repeat(30_000)), { code: 'PAXAKOS_MAP_FULL' });
});
