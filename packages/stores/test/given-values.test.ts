// Goal: a store keeps the value that it was given, or refuses it. Method: direct calls, as Keyv makes them without its serializer.
import test from 'ava';
import { keyvStore, rateLimitStore, sessionStore } from '../src/index.ts';
import { patient, startMaps, warningsOf } from './store-cluster.ts';

test.serial('H136: keyvStore: each set stores the value of its moment', async (t) => {
  const store = keyvStore((await startMaps(t)).map, patient);
  const value = { bytes: new Uint8Array(1), list: [0] };
  const calls = [1, 2, 3].map((number) => {
    value.bytes[0] = number;
    value.list[0] = number;
    return store.set(`${number}`, value, 60_000);
  });
  await Promise.all(calls);
  t.deepEqual(
    await store.getMany(['1', '2', '3']),
    [1, 2, 3].map((number) => ({ bytes: Uint8Array.of(number), list: [number] })),
  );
});

test.serial('H136: the stores refuse raw JSON, and keyvStore a circular value', async (t) => {
  const { map } = await startMaps(t);
  warningsOf(t);
  const value = { id: JSON.rawJSON('1234567890123456789') };
  const circular: Record<string, unknown> = {};
  Object.assign(circular, { left: circular, right: circular });
  await t.throwsAsync(new Promise((_, reject) => sessionStore(map, patient).set('k', value, reject)), {
    code: 'PAXAKOS_INVALID',
  });
  for (const each of [value, circular])
    await t.throwsAsync(keyvStore(map, patient).set('k', each), { code: 'PAXAKOS_INVALID' });
});

test.serial('the stores refuse options that are no plain object', async (t) => {
  const { map } = await startMaps(t);
  for (const store of [keyvStore, rateLimitStore, sessionStore] as ((of: typeof map, options: object) => object)[]) {
    t.throws(() => store(map, Temporal.Duration.from({ hours: 1 })), { code: 'PAXAKOS_INVALID' });
    t.notThrows(() => store(map, Object.create(null)));
  }
});
